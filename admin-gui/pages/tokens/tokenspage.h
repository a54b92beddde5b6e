// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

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
    void enableRotation();
    void rotate();

    QAction *m_rotate;
};

} // namespace nesoi
