// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/eventbuffer.h"
#include "rest/handlers/collectionhandler.h"

#include <algorithm>

namespace nesoi
{

/// The limits of a node's caches in bytes. Together they take at most 13/256 of its memory.
struct CacheSizes {
    /// memory: MemoryUse::limit at the start of the node.
    explicit CacheSizes(qint64 memory)
        : events(std::min(memory / 128, EventBuffer::usualMaxBytes))
        , representations(std::min<qint64>(memory / 64, RepresentationCache::usualMaxBytes))
        , hostLists(std::min<qint64>(memory / 128, 256 << 20))
        , consul(std::min<qint64>(memory / 128, 64 << 20))
    {
    }

    qint64 events; ///< For changes, and again for refreshes.
    qsizetype representations;
    qsizetype hostLists;
    qsizetype consul; ///< For responses, and half as much again for digests.
};

} // namespace nesoi
