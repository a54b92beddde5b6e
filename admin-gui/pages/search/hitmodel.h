// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "pages/search/texthits.h"

#include <QAbstractListModel>
#include <QByteArrayList>

#include <map>
#include <tuple>

namespace nesoi
{

/// The result of a search as one list: each resource, followed by its hits and the lines around them. Resources and
/// hits that can be replaced have a box.
class HitModel : public QAbstractListModel
{
    Q_OBJECT

public:
    /// The text of a row. Of a long line, it has only the part around the hit.
    struct Line {
        int number = 0; ///< 0: the row is that of a resource.
        QString before{};
        QString hit{}; ///< Empty if the row has none, or if it is masked.
        QString after{};
    };

    using QAbstractListModel::QAbstractListModel;

    void add(const QList<TextMatch> &matches);
    void clear();
    void setShowsSecrets(bool showsSecrets);
    void chooseAll(bool isChosen);

    [[nodiscard]] const QList<TextMatch> &matches() const { return m_matches; }
    [[nodiscard]] int count(bool SearchHit::*property = nullptr) const; ///< Counts all hits, or those with a property.
    [[nodiscard]] const TextMatch &matchAt(int row) const { return m_matches.at(m_rows.at(row).match); }
    [[nodiscard]] const SearchHit &hitAt(int row) const; ///< For the row of a resource, returns its first hit.
    [[nodiscard]] Line lineAt(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

private:
    struct Row {
        qsizetype match;
        qsizetype hit = 0;
        int line = 0; ///< 0: the row of the resource or of its file. Otherwise the line of the hit, or one next to it.
    };

    [[nodiscard]] bool isHit(int row) const { return m_rows.at(row).line == hitAt(row).line; }
    [[nodiscard]] QVariant checkState(int row) const;
    [[nodiscard]] const QByteArrayList &shownLines(int row) const;
    void reportChange();

    QList<TextMatch> m_matches;
    QList<Row> m_rows;
    bool m_showsSecrets = false;
    /// By the index of the match, SearchHit::isInFile and its file. Only texts that come into view are masked.
    mutable std::map<std::tuple<qsizetype, bool, QByteArray>, QByteArrayList> m_lines;
};

} // namespace nesoi
