// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/servicecatalog.h"
#include "models/tablemodel.h"

namespace nesoi
{

/// The hosts of one service, or the expired hosts of all services. The model has its own copy of these rows and updates
/// it when the table changes.
class HostModel : public TableModel
{
    Q_OBJECT

public:
    enum Column : quint8 { Name, Status, Endpoints, Master, Ttl, Configuration, Updated, Service, ColumnCount };
    enum class State : quint8 { Unknown, Alive, Expired };

    explicit HostModel(const SortedTable<HostRow> &table, QObject *parent = nullptr);

    void setService(const QByteArray &service); ///< Empty: no service, so the model has no rows.
    [[nodiscard]] const QByteArray &service() const { return m_service; }
    void showExpired(); ///< Shows the expired hosts of all services.
    [[nodiscard]] bool showsExpired() const { return m_showsExpired; }
    [[nodiscard]] const HostRow &host(int row) const { return m_rows.at(row); }
    /// Returns −1 if there is none.
    [[nodiscard]] int rowOf(QByteArrayView service, QByteArrayView name) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    void update();
    void updateRows(qsizetype first, qsizetype last); ///< Copies rows of the table that are new or have changed.
    void removeHosts(qsizetype first, qsizetype last);
    [[nodiscard]] bool isShown(const HostRow &row) const;
    [[nodiscard]] static State stateOf(const HostRow &row);
    [[nodiscard]] static QString textOf(const HostRow &row, int column);
    [[nodiscard]] static QVariant sortKeyOf(const HostRow &row, int column);
    [[nodiscard]] static QString toolTipOf(const HostRow &row, int column);

    const SortedTable<HostRow> &m_table;
    QByteArray m_service;
    bool m_showsExpired = false;
    SortedTable<HostRow> m_rows;
};

/// Converts {"http": "http://h:1/"} to "http: http://h:1/". Returns one text per endpoint.
[[nodiscard]] QStringList endpointTexts(const QByteArray &endpoints);

} // namespace nesoi
