// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "run/files/deliveredfile.h"
#include "run/run.h"

#include <string>

namespace nesoi
{

/// What a start without nodes has of an application: the file of the program, or else a copy in the cache.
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

    /// Keeps an accepted version of the application in the cache, unless a regular file will have it.
    void cache(const Offer &application);

private:
    DeliveredFile &m_file;
    std::string m_name;
    const Instance &m_instance;
    CacheEntry m_cache; ///< Has the document if no regular file has the configuration
    CacheEntry m_cachedPosition; ///< Of the document in m_cache
    bool m_hasWarned = false; ///< That the cache cannot be written, or no warning is needed
};

} // namespace nesoi
