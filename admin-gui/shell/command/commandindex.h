// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/command/command.h"

#include <QStringList>

#include <vector>

namespace nesoi
{

/// Finds commands by the text that the user types, among 100,000 commands in a few milliseconds. It contains the
/// commands that the sources had when it was created. The sources must outlive it.
class CommandIndex
{
public:
    struct Hit {
        qsizetype entry = 0;
        int score = 0;
    };

    CommandIndex() = default;
    explicit CommandIndex(const QList<CommandSource *> &sources);

    /// Returns the best matches, the best one first. An empty query matches all commands. recent: ids of recently used
    /// commands, the latest first; they are ranked higher than equally good matches. A query that begins with "/" is
    /// compared with the ids.
    [[nodiscard]] QList<Hit> find(const QString &query, const QStringList &recent, qsizetype maxCount) const;

    [[nodiscard]] qsizetype size() const { return static_cast<qsizetype>(m_entries.size()); }
    [[nodiscard]] const Command &command(qsizetype entry) const
    {
        return *m_entries[static_cast<size_t>(entry)].command;
    }
    [[nodiscard]] QStringView foldedTitle(qsizetype entry) const
    {
        return title(m_entries[static_cast<size_t>(entry)]);
    }
    void run(qsizetype entry) const;

private:
    struct Entry {
        const Command *command;
        qsizetype source;
        qsizetype textAt; ///< Position in m_text, which contains the title followed by the subtitle.
        quint64 letters;
    };

    [[nodiscard]] QStringView title(const Entry &entry) const;
    [[nodiscard]] QStringView subtitle(const Entry &entry) const;

    QList<CommandSource *> m_sources{};
    std::vector<QList<Command>> m_lists{}; ///< The commands of each source. The entries point to them.
    std::vector<Entry> m_entries{};
    QString m_text{}; ///< The folded texts of all commands. One string, because each key press searches all of it.
};

} // namespace nesoi
