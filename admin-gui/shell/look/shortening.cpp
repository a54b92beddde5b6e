// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/shortening.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <set>

namespace nesoi
{

namespace
{

/// Returns the positions at which a text begins to differ from the others. There is at least one.
std::set<qsizetype> differingPositions(const QString &text, const QStringList &others)
{
    std::set<qsizetype> positions;
    for (const QString &other : others) {
        if (other == text || other.isEmpty())
            continue;
        positions.insert(std::min<qsizetype>(std::ranges::mismatch(text, other).in1 - text.begin(), text.size() - 1));
        if (others.size() == 1 && !other.endsWith(text)) // There is room for the end of the difference, too.
            positions.insert(text.rend() - std::mismatch(text.rbegin(), text.rend(), other.rbegin(), other.rend()).first
                             - 1);
    }
    if (positions.empty()) // In a path, the name says more than the collection.
        positions.insert(text.startsWith(u'/') ? text.indexOf(u'/', 1) + 1 : 0);
    return positions;
}

qsizetype endOfWordAt(const QString &text, qsizetype at)
{
    while (at < text.size() && text[at].isLetterOrNumber())
        ++at;
    while (at < text.size() && !text[at].isLetterOrNumber())
        ++at;
    return at;
}

/// Ranks the characters by their distance from the nearest position. Words without a position come last, and all their
/// characters have the same rank.
QList<qsizetype> rankCharacters(const QString &text, const std::set<qsizetype> &positions)
{
    QList<qsizetype> ranks;
    while (ranks.size() < text.size()) {
        const qsizetype begin = ranks.size();
        const qsizetype end = endOfWordAt(text, begin);
        for (qsizetype at = begin; at < end; ++at) {
            qsizetype rank = std::numeric_limits<qsizetype>::max();
            for (const qsizetype position : positions) {
                if (position >= end) // A shared beginning says least.
                    rank = std::min(rank, text.size() + 3 * (position - begin));
                else
                    rank = std::min(rank, position < begin ? text.size() + begin - position : std::abs(at - position));
            }
            ranks << (at > 0 && text[at].isLowSurrogate() ? ranks.last() : rank);
        }
    }
    return ranks;
}

QString keepUpToRank(const QString &text, const QList<qsizetype> &ranks, qsizetype maxRank)
{
    QString kept;
    for (qsizetype at = 0; at < text.size(); ++at) {
        // An ellipsis would be no shorter than a single character.
        if (ranks[at] <= maxRank || std::max(ranks.value(at - 1), ranks.value(at + 1)) <= maxRank)
            kept += text[at];
        else if (!kept.endsWith(u'…'))
            kept += u'…';
    }
    return kept;
}

} // namespace

QString shortened(const QString &text, const QStringList &others, const std::function<bool(const QString &)> &fits)
{
    if (text.isEmpty() || fits(text))
        return text;
    const QList<qsizetype> ranks = rankCharacters(text, differingPositions(text, others));
    QList<qsizetype> limits = ranks;
    std::sort(limits.begin(), limits.end());
    const auto tooLong = std::partition_point(limits.begin() + 1, limits.end(),
                                              [&](qsizetype limit) { return fits(keepUpToRank(text, ranks, limit)); });
    return keepUpToRank(text, ranks, *(tooLong - 1));
}

QStringList textsAround(const QModelIndex &index, int role)
{
    QStringList texts;
    const int last = index.model()->rowCount(index.parent()) - 1;
    for (int distance = 1; distance < 2 * last; distance *= 2) {
        for (const int row : {index.row() - distance, index.row() + distance})
            texts << index.siblingAtRow(std::clamp(row, 0, last)).data(role).toString();
    }
    return texts;
}

void ShorteningDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QStyle &style = *cell.widget->style();
    const QFontMetrics metrics(cell.font);
    const int width = metrics.horizontalAdvance(cell.text);
    const bool isTight = width + 4 * metrics.height() > cell.rect.width(); // Saves the layout of most cells.
    if (const QString name = isTight ? index.data().toString() : QString(); !name.isEmpty() && !name.contains(u' ')) {
        const int margins = 2 * (style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, cell.widget) + 1);
        const int room = style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).width() - margins;
        const int marks = width - metrics.horizontalAdvance(name); // Subclasses add them to the name.
        const auto fits = [&](const QString &text) { return metrics.horizontalAdvance(text) + marks < room; };
        if (width > room)
            cell.text.replace(name, shortened(name, textsAround(index), fits));
    }
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
}

} // namespace nesoi
