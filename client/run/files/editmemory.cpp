// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/editmemory.h"
#include "base/output.h"

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxEarlierEdits = 3; ///< A ledger keeps no more versions to fall back to.

} // namespace

EditMemory::EditMemory(std::string path)
    : m_path(std::move(path))
{
}

void EditMemory::load()
{
    std::istringstream text(sideFile().read().value_or(""));
    Base base;
    std::string formatText;
    if (!(text >> std::quoted(formatText) >> std::quoted(base.version) >> std::quoted(base.position)
          >> std::quoted(base.bytes)))
        return;
    m_isNew = false;
    if (const std::optional<ConfigFormat> format = parseFormat(formatText)) {
        base.format = *format;
        m_base = std::move(base);
    }
    for (Edit edit; text >> std::quoted(edit.baseChecksum) >> std::quoted(edit.version) >> std::quoted(edit.bytes);)
        m_earlierEdits.push_back(edit);
}

/// An empty format stands for a missing base.
bool EditMemory::save()
{
    m_isNew = false;
    const Base base = m_base.value_or(Base());
    std::ostringstream text;
    text << std::quoted(m_base ? formatName(base.format) : "") << ' ' << std::quoted(base.version) << ' '
         << std::quoted(base.position) << ' ' << std::quoted(base.bytes);
    for (const Edit &edit : m_earlierEdits)
        text << '\n'
             << std::quoted(edit.baseChecksum) << ' ' << std::quoted(edit.version) << ' ' << std::quoted(edit.bytes);
    return sideFile().write(text.str());
}

void EditMemory::leaveBase(const std::optional<std::string> &edit, const std::string &nextVersion)
{
    if (!m_base)
        return;
    // If only the hosts of a template change, no fallback follows. The same hosts must not bring an old edit back.
    if (edit && m_base->version != nextVersion)
        m_earlierEdits.push_back({stableHashOf(m_base->bytes), m_base->version, *edit});
    if (m_earlierEdits.size() > maxEarlierEdits)
        m_earlierEdits.erase(m_earlierEdits.begin());
    m_base.reset();
    std::ignore = save(); // setBase() follows, and deals with a failure.
}

std::optional<std::string> EditMemory::earlierEditOf(const Configuration &content) const
{
    const auto edit = std::ranges::find(m_earlierEdits, stableHashOf(content.bytes), &Edit::baseChecksum);
    if (edit == m_earlierEdits.end() || (!content.version.empty() && content.version != edit->version))
        return std::nullopt;
    return edit->bytes;
}

void EditMemory::setBase(Base base)
{
    const auto edit = std::ranges::find(m_earlierEdits, stableHashOf(base.bytes), &Edit::baseChecksum);
    if (edit != m_earlierEdits.end()) {
        if (base.version.empty())
            base.version = edit->version;
        m_earlierEdits.erase(edit);
    } else if (base.version.empty() && m_base && m_base->bytes == base.bytes) {
        return;
    }
    if (base == m_base)
        return;
    m_base = std::move(base);
    if (save())
        return;
    remove(); // With an outdated base, the next run would take the file for an edit of that.
    if (!std::exchange(m_hasWarned, true))
        log("Warning: An edit of " + m_path
            + " may be lost when nesoi is restarted. Make its folder writable, or set XDG_CACHE_HOME to a folder of "
              "this user with free space.");
}

} // namespace nesoi::client
