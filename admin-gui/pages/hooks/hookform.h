// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace nesoi
{

/// The secret of a web-hook. Nodes never return it, so the field only shows whether there is one.
class SecretField : public QWidget
{
    Q_OBJECT

public:
    explicit SecretField(QWidget *parent = nullptr);

    /// Shows the member `secret`: true, a new text, or null.
    void setJson(const QByteArray &secret);
    [[nodiscard]] QByteArray json() const;

Q_SIGNALS:
    void edited();

private:
    void showState();

    bool m_isStored = false; ///< The node has a secret. It stays unless the user enters a new one.
    QLineEdit *m_text;
    QPushButton *m_create;
    QPushButton *m_remove;
};

/// The form for a web-hook: where it sends notifications, and which.
class HookForm : public ResourceForm
{
    Q_OBJECT

public:
    explicit HookForm(JsonEditor &json);

    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void showMembers() override;
    void retranslate() override;

private:
    void changeFormat();
    void setEndpoint();

    QLineEdit *m_endpoint;
    QComboBox *m_format; ///< A program, then each ChatService. The data is the beginning of the endpoint.
    SecretField *m_secret;
    QCheckBox *m_refreshes;
    QCheckBox *m_links;
    FormField *m_endpointField;
    FormField *m_secretField;
    FormField *m_refreshesField;
    FormField *m_linksField;
};

} // namespace nesoi
