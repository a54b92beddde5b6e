// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/sortedtable.h"

#include <QAbstractTableModel>
#include <QByteArrayView>
#include <QTimer>

#include <chrono>

namespace nesoi
{

/// Base class of the console's models. Rows are sorted by their first column. A filter or a search calls matches() for
/// each row.
///
/// Texts are created in data(), in the current language.
class TableModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Role : quint16 {
        SortRole = Qt::UserRole, ///< A number or a QString by which the column is sorted.
        /// The path of the resource as a QByteArray, such as "/app/dm". Some models have an id instead.
        PathRole,
        StateRole, ///< An int for the colour or icon of the row, usually a value of the model's enum State.
    };
    static constexpr std::chrono::seconds ageInterval{5}; ///< Interval for updating texts such as "3 min ago".

    explicit TableModel(QObject *parent = nullptr);

    /// Returns whether the row contains the text, ignoring case. folded: lower case, UTF-8, not empty.
    /// Only models whose rows can be filtered need to override it.
    [[nodiscard]] virtual bool matches(int /*row*/, QByteArrayView /*folded*/) const { return true; }

    void retranslate(); ///< Updates all texts after a change of the language.

protected:
    /// Makes the rows of this model follow those of the table. table: must outlive the model.
    void follow(const TableSignals &table);

    QList<int> m_ageColumns; ///< Their texts are updated as time passes.

private:
    void updateAges();

    QTimer m_ageTimer;
};

/// Returns whether text contains folded (lower case). Ignores the case of ASCII letters only.
[[nodiscard]] bool containsFolded(QByteArrayView text, QByteArrayView folded);

} // namespace nesoi
