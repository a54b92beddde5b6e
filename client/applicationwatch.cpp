// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationwatch.h"
#include "output.h"

#include <tuple>
#include <utility>

namespace nesoi
{

ApplicationWatch::ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                                   const RunOptions &options, std::function<void()> changed)
    : m_path("/app/" + application.name)
    , m_file(application.file)
    , m_options(options)
    , m_changed(std::move(changed))
    , m_watch(
          loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); },
          [this] {
              if (!m_isAvailable)
                  useLastConfiguration("The nodes that respond have an older version.");
          })
    , m_writer(loop, m_file)
    , m_cache(application.name, nodes.urls)
    , m_cachedPosition("version", {m_cache.path()})
{
}

void ApplicationWatch::start()
{
    const std::string position = needsCache() ? m_cachedPosition.read().value_or("") : recordedPosition(m_file);
    // Without the last configuration, an older one is better than none.
    m_watch.start(!position.empty() && lastConfiguration() ? position : std::string());
}

void ApplicationWatch::receive(const HttpResponse &response)
{
    if (response.status == 200)
        receiveDocument(response.body);
    else if (response.status == 404 && m_isAvailable)
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else if (response.status == 404)
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
    else if (m_isAvailable)
        log("Changes of " + m_path + " are not noticed at the moment: " + problemOf(response));
    else
        useLastConfiguration(problemOf(response));
}

void ApplicationWatch::receiveDocument(const std::string &text)
{
    Result<Configuration, Problem> configuration = configurationFor(m_options.instance, text);
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return;
    }
    if (!configuration->warning.empty() && configuration->version != m_newest.version)
        log(m_path + ": " + configuration->warning);
    m_position = m_watch.position();
    if (needsCache() && m_cache.write(text))
        std::ignore = m_cachedPosition.write(m_position);
    else if (needsCache() && !std::exchange(m_hasWarned, true))
        log("No copy of " + m_path
            + " is kept for a start without nodes. For that, set XDG_CACHE_HOME to a folder of "
              "this user with free space, or use --app NAME=FILE.");
    m_newest = *std::move(configuration);
    m_isAvailable = true;
    m_isFromFile = false;
    m_changed();
}

std::optional<Configuration> ApplicationWatch::lastConfiguration() const
{
    if (!needsCache())
        return readLastFile(m_file);
    Result<Configuration, Problem> cached = configurationFor(m_options.instance, m_cache.read().value_or(""));
    return cached ? std::optional(*std::move(cached)) : std::nullopt;
}

void ApplicationWatch::useLastConfiguration(const std::string &problem)
{
    std::optional<Configuration> last = lastConfiguration();
    m_isFromFile = !needsCache();
    if (!last) {
        log("The program starts when the configuration " + m_path + " can be read: " + problem);
        return;
    }
    log("The program uses " + (m_isFromFile ? m_file : m_cache.path()) + " as it is, because " + m_path
        + " cannot be read: " + problem);
    if (!last->warning.empty() && m_options.environmentPrefix)
        log(last->warning);
    m_newest = *std::move(last);
    m_newest.version.clear(); // The attribute `using` names only versions that a node has sent.
    m_isAvailable = true;
    m_changed();
}

bool ApplicationWatch::hasChanged() const
{
    if (!m_file.empty() && m_newest.bytes != m_current.bytes)
        return true;
    const bool usesValues = m_file.empty() || m_options.environmentPrefix;
    return usesValues
        && (m_newest.storedFormat != m_current.storedFormat
            || printCompact(m_newest.values) != printCompact(m_current.values));
}

std::optional<Problem> ApplicationWatch::apply(bool isStart)
{
    if (!m_file.empty() && !m_isFromFile) {
        const bool isStream = m_writer.isStream();
        // A stream is read once, so it is not written for a program that is about to be stopped.
        const bool waitsForStart = isStream && m_options.onChange == RunOptions::OnChange::Restart;
        if (isStart || (hasChanged() && !waitsForStart)) {
            if (std::optional<Problem> problem = m_writer.write(m_newest.bytes))
                return problem;
        }
        if (!isStream) {
            recordFormat(m_file, m_newest.format);
            recordPosition(m_file, m_position);
        }
    }
    m_current = m_newest;
    return std::nullopt;
}

} // namespace nesoi
