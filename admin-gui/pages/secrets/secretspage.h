// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/listpage.h"
#include "pages/secrets/secretinfo.h"

#include <QTimer>

namespace nesoi
{

class SecretDetail;
class StoreDialog;

/// Lists the secrets of the cluster, and stores and rotates them.
///
/// Nodes send no events for secrets. So the page reads them again after a change of an application, and while a rollout
/// uses the selected one.
class SecretsPage final : public ListPage
{
    Q_OBJECT

public:
    explicit SecretsPage(const PageContext &context);

private:
    [[nodiscard]] Texts texts() const override;
    bool addRows(QTreeWidget &list, const QByteArray &collection) override;
    std::optional<ResourcePath> showCurrent() override;
    void openCreateDialog(const QString &application) override;
    void readSoon();
    /// Returns why a new version could not reach all applications. Empty: nothing is known to prevent it.
    [[nodiscard]] QString obstacleTo(const SecretInfo &secret) const;
    void rotate();
    void store(StoreDialog &dialog, const ResourcePath &secret, bool rollsOut);
    void reportRepetition(const ResourcePath &secret, const QString &version, const SecretInfo &known);
    void rollOut(const QString &name, const QString &version, const QString &reason);

    SecretInfos m_secrets;
    QTimer m_nextRead;
    QAction *m_rotate;
    QAction *m_reload;
    SecretDetail *m_detail;
};

} // namespace nesoi
