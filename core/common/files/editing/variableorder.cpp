// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/variableorder.h"

#include "common/files/editing/splices.h"
#include "common/files/formats/readers.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace nesoi
{

namespace
{

using EntryIndexes = std::vector<std::size_t>;

/// Sorts the entries of a merged file topologically. The file and the values must outlive it.
class VariableSorter
{
public:
    VariableSorter(const EditedFile &merged, const ConfigValue &base, const ConfigValue &patch)
        : m_text(merged.file.text)
        , m_entries(merged.source.outline.children)
    {
        for (std::size_t i = 0; i < m_entries.size(); ++i)
            m_variables[m_entries[i].key].entries.push_back(i);
        for (const ConfigValue &value : base.children)
            m_variables[value.key].isInBase = true;
        for (const ConfigValue &value : patch.children)
            m_variables[value.key].lineInPatch = value.line;
    }

    /// This search has its own stack, because a chain of variables can be as long as the file.
    [[nodiscard]] Result<EntryIndexes, EditError> sort() const
    {
        enum class State : std::uint8_t { New, Waiting, Placed };
        std::vector<State> states(m_entries.size(), State::New);
        EntryIndexes order;
        EntryIndexes stack;
        for (std::size_t i = m_entries.size(); i > 0; --i)
            stack.push_back(i - 1);
        while (!stack.empty()) {
            const std::size_t entry = stack.back();
            if (states[entry] != State::New) {
                if (states[entry] == State::Waiting)
                    order.push_back(entry);
                states[entry] = State::Placed;
                stack.pop_back();
                continue;
            }
            states[entry] = State::Waiting;
            for (const std::size_t needed : findDefinitionsFor(entry)) {
                if (states[needed] == State::Placed)
                    continue;
                if (states[needed] == State::Waiting || m_variables.at(m_entries[needed].key).entries.size() > 1)
                    return refuseToMove(abbreviate(m_entries[needed].key));
                stack.push_back(needed);
            }
        }
        return order;
    }

private:
    struct Variable {
        EntryIndexes entries;
        bool isInBase = false;
        std::size_t lineInPatch = 0; ///< 0 if the patch does not have it.
    };

    static EditError refuseToMove(const std::string &key)
    {
        return {.key = key,
                .detail = '`' + key
                    + "` would be used before it is defined. It cannot move up, because it occurs several times, or "
                      "because variables use each other. Define it once, above its first use in the earlier file."};
    }

    /// Returns the entries that must precede this one, the last one first.
    [[nodiscard]] EntryIndexes findDefinitionsFor(std::size_t entry) const
    {
        const Variable &user = m_variables.at(m_entries[entry].key);
        const bool isOfPatch = user.lineInPatch > 0 && user.entries.back() == entry;
        EntryIndexes needed;
        for (const std::string_view name : variablesUsedIn(m_entries[entry].valueIn(m_text))) {
            const auto found = m_variables.find(name);
            if (found == m_variables.end() || &found->second == &user || found->second.entries.empty())
                continue;
            const Variable &used = found->second;
            if (isOfPatch ? used.isInBase || used.lineInPatch <= user.lineInPatch : !used.isInBase)
                needed.push_back(used.entries.back());
            else if (const auto later = std::ranges::lower_bound(used.entries, entry); later != used.entries.begin())
                needed.push_back(*(later - 1));
        }
        std::ranges::sort(needed, std::greater());
        return needed;
    }

    std::string_view m_text;
    const std::vector<SourceEntry> &m_entries;
    std::map<std::string_view, Variable> m_variables;
};

} // namespace

Result<ConfigFile, EditError> withVariablesInOrder(const EditedFile &merged, const ConfigValue &base,
                                                   const ConfigValue &patch)
{
    const Result<EntryIndexes, EditError> order = VariableSorter(merged, base, patch).sort();
    if (!order)
        return order.error();
    if (std::ranges::is_sorted(*order))
        return merged.file;
    std::string text = merged.file.text;
    if (!text.ends_with('\n') && !text.ends_with('\r'))
        text += text.contains("\r\n") ? "\r\n" : "\n";
    const Splices lines(text);
    const std::vector<SourceEntry> &entries = merged.source.outline.children;
    const auto beginOf = [&](std::size_t entry) { // The comments at the top belong to the file.
        return entry == 0 ? lines.blanksBefore(entries.front().begin) : lines.nextLine(entries[entry - 1].end);
    };
    ConfigFile sorted{merged.file.format, merged.file.encoding, text.substr(0, beginOf(0))};
    for (const std::size_t entry : *order)
        sorted.text.append(text, beginOf(entry), beginOf(entry + 1) - beginOf(entry));
    sorted.text.append(text, beginOf(entries.size()));
    return sorted;
}

} // namespace nesoi
