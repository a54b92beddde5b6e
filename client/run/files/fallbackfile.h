// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/offline.h"
#include "rules/fallbackrule.h"
#include "run/files/deliveredfile.h"
#include "run/run.h"

#include <string>

namespace nesoi
{

/// Keeps the state of a FallbackRule for the next start: beside the application's regular file, or else in the cache.
class FallbackFile
{
public:
    FallbackFile(const DeliveredFile &file, const RunOptions::Application &application, const RunOptions &options);

    /// Returns an empty state if the file is missing or damaged.
    [[nodiscard]] FallbackRule::State read();
    /// Does nothing unless the state has changed.
    void write(const FallbackRule::State &state);
    void remove() const { m_file.remove(); }

private:
    [[nodiscard]] SharedOffer offerIn(const ConfigValue &document) const;

    std::string m_name;
    const Instance &m_instance;
    bool m_needsFile;
    SideFile m_file;
    FallbackRule::State m_written;
    bool m_hasWarned = false;
};

} // namespace nesoi
