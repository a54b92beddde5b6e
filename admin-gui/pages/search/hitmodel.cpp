// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/hitmodel.h"

#include "editor/text/linediff.h"
#include "editor/text/masking.h"

#include <algorithm>
#include <ranges>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxBytesAround = 600; ///< More does not fit on a screen.

} // namespace

void HitModel::add(const QList<TextMatch> &matches)
{
    QList<Row> rows;
    for (const TextMatch &match : matches) {
        const qsizetype index = m_matches.size();
        m_matches << match;
        for (qsizetype i = 0; i < match.hits.size(); ++i) {
            const SearchHit &hit = match.hits.at(i);
            if (i == 0 || hit.file != match.hits.at(i - 1).file)
                rows.append({index, i});
            const auto isSameText = [&](qsizetype other) {
                return other >= 0 && other < match.hits.size() && match.hits.at(other).isInFile == hit.isInFile
                    && match.hits.at(other).file == hit.file;
            };
            if (hit.line - 1 > (isSameText(i - 1) ? rows.last().line : 0))
                rows.append({index, i, hit.line - 1});
            rows.append({index, i, hit.line});
            if (isSameText(i + 1) ? hit.line + 1 < match.hits.at(i + 1).line
                                  : !hit.isInFile || hit.line < std::ssize(splitLines(match.textOf(hit))))
                rows.append({index, i, hit.line + 1});
        }
    }
    if (rows.isEmpty())
        return;
    beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(rows.size()) - 1);
    m_rows += rows;
    endInsertRows();
}

void HitModel::clear()
{
    beginResetModel();
    m_matches.clear();
    m_rows.clear();
    m_lines.clear();
    endResetModel();
}

void HitModel::setShowsSecrets(bool showsSecrets)
{
    m_showsSecrets = showsSecrets;
    m_lines.clear();
    reportChange();
}

void HitModel::reportChange()
{
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
}

// ---- Texts

const SearchHit &HitModel::hitAt(int row) const
{
    return matchAt(row).hits.at(m_rows.at(row).hit);
}

const QByteArrayList &HitModel::shownLines(int row) const
{
    const TextMatch &match = matchAt(row);
    const SearchHit &hit = hitAt(row);
    QByteArrayList &lines = m_lines[{m_rows.at(row).match, hit.isInFile, hit.file}];
    if (lines.isEmpty() && m_showsSecrets)
        lines = match.textOf(hit).split('\n');
    else if (lines.isEmpty() && hit.isInFile)
        lines = maskedFileOf(match.path, match.document, match.schema, hit.file.toStdString()).split('\n');
    else if (lines.isEmpty())
        lines = maskedDocument(match.path, match.document, match.schema).split('\n');
    return lines;
}

HitModel::Line HitModel::lineAt(int row) const
{
    const TextMatch &match = matchAt(row);
    const int number = m_rows.at(row).line;
    if (const QByteArray &file = hitAt(row).file; number == 0)
        return {.after = QString::fromUtf8(match.path.text() + (file.isEmpty() ? "" : "/files/") + file)};
    const QByteArray line = shownLines(row).value(number - 1);
    const auto part = [&line](qsizetype begin, qsizetype size) {
        return QString::fromUtf8(line.mid(begin, size)).remove(u'\r').replace(u'\t', u"    "_s);
    };
    const auto [begin, size] = hitAt(row).range;
    const QByteArray content = match.textOf(hitAt(row));
    const QByteArrayView text = content;
    const QByteArrayView head = text.first(begin + size).sliced(text.first(begin).lastIndexOf('\n') + 1);
    // A mask before the hit moves it, and a mask over the hit hides it.
    const qsizetype column = line.startsWith(head) ? head.size() - size : line.lastIndexOf(head.last(size));
    if (!isHit(row) || column < 0)
        return {.number = number, .after = part(0, maxBytesAround)};
    return {number, part(column - maxBytesAround, maxBytesAround), part(column, size),
            part(column + size, maxBytesAround)};
}

int HitModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant HitModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const int row = index.row();
    if (role == Qt::CheckStateRole)
        return checkState(row);
    if (role == Qt::ToolTipRole && isHit(row) && !hitAt(row).isReplaceable)
        return tr("Names, tokens and the values that come from a file are not replaced here.");
    if (role != Qt::DisplayRole)
        return {};
    const Line line = lineAt(row);
    return line.number == 0 ? line.after
                            : u"%1: %2"_s.arg(line.number).arg((line.before + line.hit + line.after).trimmed());
}

// ---- Boxes

int HitModel::count(bool SearchHit::*property) const
{
    qsizetype count = 0;
    for (const TextMatch &match : m_matches)
        count += property ? std::ranges::count_if(match.hits, property) : match.hits.size();
    return static_cast<int>(count);
}

QVariant HitModel::checkState(int row) const
{
    if (m_rows.at(row).line > 0)
        return isHit(row) && hitAt(row).isReplaceable ? QVariant(hitAt(row).isChosen ? Qt::Checked : Qt::Unchecked)
                                                      : QVariant();
    auto hits
        = matchAt(row).hits | std::views::filter([&](const SearchHit &hit) { return hit.file == hitAt(row).file; });
    const auto replaceable = std::ranges::count_if(hits, &SearchHit::isReplaceable);
    const auto chosen = std::ranges::count_if(hits, &SearchHit::isChosen);
    if (replaceable == 0)
        return {};
    return chosen == 0 ? Qt::Unchecked : chosen < replaceable ? Qt::PartiallyChecked : Qt::Checked;
}

Qt::ItemFlags HitModel::flags(const QModelIndex &index) const
{
    const bool isUsable = index.isValid() && (m_rows.at(index.row()).line == 0 || isHit(index.row()));
    return isUsable ? Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable : Qt::NoItemFlags;
}

bool HitModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!index.isValid() || role != Qt::CheckStateRole)
        return false;
    const Row &row = m_rows.at(index.row());
    QList<SearchHit> &hits = m_matches[row.match].hits;
    for (qsizetype i = 0; i < hits.size(); ++i) {
        if (row.line == 0 ? hits[i].file == hits[row.hit].file : i == row.hit)
            hits[i].isChosen = hits[i].isReplaceable && value.toInt() == Qt::Checked;
    }
    reportChange();
    return true;
}

void HitModel::chooseAll(bool isChosen)
{
    for (TextMatch &match : m_matches) {
        for (SearchHit &hit : match.hits)
            hit.isChosen = hit.isReplaceable && isChosen;
    }
    reportChange();
}

} // namespace nesoi
