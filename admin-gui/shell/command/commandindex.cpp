// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/command/commandindex.h"

#include "shell/command/fuzzyquery.h"

#include <QHash>

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi
{

namespace
{

/// Added for the latest command, less for earlier ones. Usually too small to outweigh a better kind of match.
constexpr int recentBonus = 150;

QHash<QString, int> bonusesFor(const QStringList &recent)
{
    QHash<QString, int> bonuses;
    for (qsizetype i = 0; i < recent.size(); ++i)
        bonuses.insert(recent[i], recentBonus - static_cast<int>(std::min<qsizetype>(i, recentBonus - 1)));
    return bonuses;
}

/// Returns the score of a command whose id is this path, begins with it, or is above it. Otherwise returns 0.
int scoreOfPath(QStringView path, QStringView id)
{
    constexpr int perCharacter = recentBonus + 1; // The nearest path wins, even against a recent one.
    constexpr int exact = 1000 * perCharacter;
    const int distance = static_cast<int>(std::min<qsizetype>(std::abs(id.size() - path.size()), 499)) * perCharacter;
    if (id.startsWith(path, Qt::CaseInsensitive))
        return exact - distance;
    return path.startsWith(id) && path[id.size()] == u'/' ? exact / 2 - distance : 0;
}

} // namespace

CommandIndex::CommandIndex(const QList<CommandSource *> &sources)
    : m_sources(sources)
{
    size_t count = 0;
    qsizetype letters = 0;
    for (const CommandSource *source : sources) {
        m_lists.push_back(source->commands());
        count += static_cast<size_t>(m_lists.back().size());
        for (const Command &command : std::as_const(m_lists.back()))
            letters += command.title.size() + command.subtitle.size();
    }
    m_entries.reserve(count);
    m_text.reserve(letters);
    for (size_t source = 0; source < m_lists.size(); ++source) {
        for (const Command &command : std::as_const(m_lists[source])) {
            m_entries.push_back({&command, static_cast<qsizetype>(source), m_text.size(), 0});
            m_text += command.title;
            m_text += command.subtitle;
        }
    }
    m_text = FuzzyQuery::folded(std::move(m_text));
    for (Entry &entry : m_entries)
        entry.letters = FuzzyQuery::letters(title(entry)) | FuzzyQuery::letters(subtitle(entry));
}

QStringView CommandIndex::title(const Entry &entry) const
{
    return QStringView(m_text).mid(entry.textAt, entry.command->title.size());
}

QStringView CommandIndex::subtitle(const Entry &entry) const
{
    return QStringView(m_text).mid(entry.textAt + entry.command->title.size(), entry.command->subtitle.size());
}

void CommandIndex::run(qsizetype entry) const
{
    const Entry &one = m_entries[static_cast<size_t>(entry)];
    const QString id = one.command->id; // A copy, because running the command may change the source's list.
    m_sources[one.source]->run(id);
}

QList<CommandIndex::Hit> CommandIndex::find(const QString &query, const QStringList &recent, qsizetype maxCount) const
{
    const FuzzyQuery wanted(query);
    const QString path = query.trimmed();
    const bool isPath = path.startsWith(u'/');
    const QHash<QString, int> bonuses = bonusesFor(recent);
    std::vector<Hit> hits;
    hits.reserve(m_entries.size());
    for (size_t i = 0; i < m_entries.size(); ++i) {
        const Entry &entry = m_entries[i];
        if (!isPath && (entry.letters & wanted.letters()) != wanted.letters())
            continue;
        int score = isPath ? scoreOfPath(path, entry.command->id) : wanted.score(title(entry), subtitle(entry));
        if (score == 0)
            continue;
        if (!bonuses.isEmpty())
            score += bonuses.value(entry.command->id);
        hits.push_back({static_cast<qsizetype>(i), score});
    }
    const auto isBetter = [](const Hit &one, const Hit &other) {
        return one.score != other.score ? one.score > other.score : one.entry < other.entry;
    };
    const auto shown = std::min(static_cast<qsizetype>(hits.size()), maxCount);
    std::partial_sort(hits.begin(), hits.begin() + shown, hits.end(), isBetter);
    return {hits.begin(), hits.begin() + shown};
}

} // namespace nesoi
