// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "configuration.h"
#include "filewriter.h"
#include "nodes.h"
#include "offline.h"
#include "orderedwatch.h"
#include "run.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi
{

/// Follows the configuration of an application for `nesoi run`, and keeps its file equal to it.
class ApplicationWatch
{
public:
    /// changed: called when apply() has something to do.
    ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options, std::function<void()> changed);

    void start();

    /// Returns whether apply() changes something for the program.
    [[nodiscard]] bool hasChanged() const;

    /// Makes the newest configuration the current one, and writes the file. Returns why this failed.
    /// isStart: the program starts next, so it also needs a configuration that has not changed.
    std::optional<Problem> apply(bool isStart);

    [[nodiscard]] bool isAvailable() const { return m_isAvailable; }
    [[nodiscard]] const Configuration &current() const { return m_current; }
    [[nodiscard]] const std::string &path() const { return m_path; }

private:
    void receive(const HttpResponse &response);
    void receiveDocument(const std::string &text);
    [[nodiscard]] std::optional<Configuration> lastConfiguration() const;
    void useLastConfiguration(const std::string &problem);
    [[nodiscard]] bool needsCache() const { return m_file.empty() || m_writer.isStream(); }

    std::string m_path; ///< "/app/NAME"
    std::string m_file; ///< Empty if there is none
    const RunOptions &m_options;
    std::function<void()> m_changed;
    OrderedWatch m_watch;
    FileWriter m_writer;
    CacheEntry m_cache; ///< Has the document if no regular file has the configuration
    CacheEntry m_cachedPosition; ///< Of the document in m_cache
    std::string m_position; ///< Of m_newest
    Configuration m_newest;
    Configuration m_current;
    bool m_isAvailable = false; ///< Whether m_newest is set
    bool m_isFromFile = false; ///< Whether m_newest was read from m_file
    bool m_hasWarned = false; ///< That the cache cannot be written
};

} // namespace nesoi
