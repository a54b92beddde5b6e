// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/documentspage.h"

namespace nesoi
{

/// Lists the policies of the cluster. An administrator creates, changes and deletes them here.
class PoliciesPage final : public DocumentsPage
{
    Q_OBJECT

public:
    explicit PoliciesPage(const PageContext &context);

private:
    [[nodiscard]] Texts texts() const override;
    void addRow(QTreeWidget &list, const QByteArray &document) const override;
    void openCreateDialog(const QString &application) override;
};

} // namespace nesoi
