// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "editing/pagecontext.h"
#include "pages/secrets/secretinfo.h"

#include <QWidget>

class QPushButton;
class QTreeWidget;

namespace nesoi
{

class Label;

/// Shows the versions of a secret and who uses them. It reads a value only if the user asks for it.
class SecretDetail : public QWidget
{
    Q_OBJECT

public:
    explicit SecretDetail(const PageContext &context); ///< context: must outlive this object.

    void setSecret(const QString &name, const SecretInfo &secret);

Q_SIGNALS:
    void rolloutRequested(const QString &name, const QString &version);

private:
    [[nodiscard]] QString version() const; ///< Returns the selected one, or an empty text.
    [[nodiscard]] QList<SecretInfo::Use> shownUses() const { return m_secret.instanceUses + m_secret.uses; }
    [[nodiscard]] QString stateOf(const SecretInfo::Use &use) const;
    void retranslate();
    void enableButtons();
    void showValue(const QString &path, const ApiResponse &response);

    const PageContext &m_context;
    QString m_name;
    SecretInfo m_secret;
    RequestHandle m_request;
    Label *m_versionsTitle;
    QPushButton *m_show;
    QPushButton *m_rollOut;
    QTreeWidget *m_versions;
    Label *m_usesTitle;
    QTreeWidget *m_uses;
    Label *m_hidden;
    Label *m_reference;
};

} // namespace nesoi
