// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/importjob.h"

#include <QAbstractTableModel>

namespace nesoi
{

/// Shows for each resource what an import would do, and later the result.
class ImportModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column : quint8 { Path, Action, Outcome, ColumnCount };

    explicit ImportModel(const ImportJob &job, QObject *parent = nullptr); ///< job: must outlive this object.

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void retranslate();

private:
    void planned();
    [[nodiscard]] static QString actionText(const ImportJob::Item &item);
    [[nodiscard]] static QString resultText(const ImportJob::Item &item);

    const ImportJob &m_job;
    int m_rows = 0; ///< Number of rows that the views know.
};

} // namespace nesoi
