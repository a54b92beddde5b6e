// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogpart.h"
#include "client/catalog/catalogrows.h"

namespace nesoi
{

/// The names of all applications, sorted. Their configuration is read only when it is shown.
///
/// Threads: one, with Qt's event loop.
class ApplicationCatalog : public CatalogPart
{
    Q_OBJECT

public:
    explicit ApplicationCatalog(ClusterClient &client, QObject *parent = nullptr);

    [[nodiscard]] const SortedTable<ApplicationRow> &table() const { return m_table; }

    void reload() override;
    void apply(const ChangeEvent &event) override;
    void clear() override;

private:
    void merge(const CollectionPage &page);

    CollectionReader m_reader;
    SortedTable<ApplicationRow> m_table;
    QSet<QByteArray> m_changedMeanwhile;
};

} // namespace nesoi
