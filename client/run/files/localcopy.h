// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "net/offline.h"
#include "rules/ledger/ledger.h"
#include "run/files/deliveredfile.h"
#include "run/run.h"

#include <set>
#include <string>

namespace nesoi::client
{

/// What one run leaves of an application for the next one: the memory of its ledger, and for a start without nodes the
/// file of the program, or else a copy in the cache.
class LocalCopy
{
public:
    LocalCopy(DeliveredFile &file, const Nodes &nodes, const RunOptions::Application &application,
              const RunOptions &options);

    /// Returns the configuration of the last run without its version, or null. The file loses a leftover candidate.
    [[nodiscard]] SharedOffer read() const;
    /// Returns where read() looks.
    [[nodiscard]] const std::string &source() const { return m_file.isRegular() ? m_file.path() : m_cache.path(); }
    /// Returns the position of what read() returns, or an empty string.
    [[nodiscard]] std::string position() const;
    /// Returns an empty memory if its file is missing or damaged.
    [[nodiscard]] Ledger::Memory readMemory();

    /// Writes what has changed since the last call.
    void keep(const Ledger &ledger);

private:
    void cache(const SharedOffer &offer);
    [[nodiscard]] bool writeMemory(const Ledger::Memory &memory) const;
    [[nodiscard]] SideFile memoryFile(bool hasAllVersions) const;
    [[nodiscard]] SharedOffer offerIn(const std::string &document, Offer::Source source = {}) const;
    void warnOnce(const std::string &text);

    DeliveredFile &m_file;
    const RunOptions::Application &m_application;
    const RunOptions &m_options;
    CacheEntry m_cache; ///< Has the document if no regular file has the configuration
    CacheEntry m_cachedPosition; ///< Of the document in m_cache
    SharedOffer m_cached;
    Ledger::Memory m_memory; ///< As it is stored
    std::optional<Ledger::Memory> m_unwritten; ///< Its write has failed, and is not repeated before m_retryAt.
    Clock::time_point m_retryAt;
    std::set<std::string> m_warnings;
};

} // namespace nesoi::client
