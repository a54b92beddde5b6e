// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "run/filewriter.h"
#include "run/run.h"

#include <optional>
#include <string>

namespace nesoi
{

/// What this machine has of an application: the file of the program, and what a start without nodes needs.
///
/// A candidate never outlasts this process: see keepGoodFile().
class LocalCopy
{
public:
    LocalCopy(EventLoop &loop, const Nodes &nodes, const RunOptions::Application &application,
              const RunOptions &options);

    /// Returns the configuration of the last run without its version, or null.
    [[nodiscard]] SharedOffer read() const;
    /// Returns where read() looks.
    [[nodiscard]] const std::string &source() const { return needsCache() ? m_cache.path() : m_file; }
    /// Returns the position of what read() returns, or an empty string.
    [[nodiscard]] std::string position() const;

    /// Keeps an accepted version of the application in the cache, unless a regular file will have it.
    void cache(const Offer &application);

    /// Writes a version that is no candidate to the file. isNeeded: false if the program has these bytes.
    std::optional<Error> write(const Offer &offer, bool isNeeded);
    /// Like write(), but keeps the good version first.
    std::optional<Error> writeCandidate(const Offer &candidate, const Offer &good, bool isNeeded);
    /// Puts the good version back if the file may have a candidate.
    void restoreGoodFile();

    [[nodiscard]] bool isStream() const { return m_writer.isStream(); }

private:
    [[nodiscard]] std::optional<Error> writeGood(const std::string &bytes);
    [[nodiscard]] bool needsCache() const { return m_file.empty() || isStream(); }

    std::string m_name;
    std::string m_file; ///< Empty if there is none
    const Instance &m_instance;
    FileWriter m_writer;
    CacheEntry m_cache; ///< Has the document if no regular file has the configuration
    CacheEntry m_cachedPosition; ///< Of the document in m_cache
    bool m_hasWarned = false; ///< That the cache cannot be written
};

} // namespace nesoi
