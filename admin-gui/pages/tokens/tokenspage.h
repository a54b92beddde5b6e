// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"
#include "editing/collection/documentspage.h"

namespace nesoi
{

/// Lists the tokens of the cluster. An administrator creates, changes, rotates and deletes them here.
class TokensPage final : public DocumentsPage
{
    Q_OBJECT

public:
    explicit TokensPage(const PageContext &context);

private:
    [[nodiscard]] Texts texts() const override;
    void addRow(QTreeWidget &list, const QByteArray &document) const override;
    std::optional<ResourcePath> showCurrent() override;
    void openCreateDialog(const QString &application) override;
    void followStatus();
    void enableRotation();
    void rotate();

    QAction *m_rotate;
    QList<AttentionEntry> m_problems; ///< The entries of the status that are about tokens
};

} // namespace nesoi
