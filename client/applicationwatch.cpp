// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationwatch.h"
#include "output.h"

#include <utility>

namespace nesoi
{

namespace
{

/// A node that is behind the others has their versions after this time. A node that was restored from a backup has not.
constexpr std::chrono::seconds olderVersionDelay{10};

} // namespace

ApplicationWatch::ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                                   const RunOptions &options, std::function<void()> changed)
    : m_path("/app/" + application.name)
    , m_file(application.file)
    , m_options(options)
    , m_changed(std::move(changed))
    , m_watch(loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); })
    , m_writer(loop, m_file)
    , m_cache(application.name, nodes.urls)
    , m_confirmationTimer(loop, [this] { confirmOlderVersion(); })
    , m_confirmation(loop, nodes)
{
}

void ApplicationWatch::receive(const HttpResponse &response)
{
    if (response.status == 200)
        receiveDocument(response.body, {});
    else if (response.status == 404 && m_isAvailable)
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else if (response.status == 404)
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
    else if (m_isAvailable)
        log("Changes of " + m_path + " are not noticed at the moment: " + problemOf(response));
    else
        useLastConfiguration(problemOf(response));
}

void ApplicationWatch::receiveDocument(const std::string &text, const std::string &acceptedOlderVersion)
{
    Result<Configuration, Problem> configuration = configurationFor(m_options.instance, text);
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return;
    }
    m_confirmation.cancel();
    // Versions are times, whose texts have their order.
    const std::string &version = configuration->version;
    if (version < m_newest.version && (version.empty() || version != acceptedOlderVersion)) {
        if (version != std::exchange(m_olderVersion, version))
            log("The node has an older version of " + m_path + ", of " + version + ". It is used if it stays for "
                + std::to_string(olderVersionDelay.count()) + " s.");
        m_confirmationTimer.start(olderVersionDelay);
        return;
    }
    m_confirmationTimer.stop();
    m_olderVersion.clear();
    if (!configuration->warning.empty() && version != m_newest.version)
        log(m_path + ": " + configuration->warning);
    if (needsCache() && !m_cache.write(text) && !std::exchange(m_hasWarned, true))
        log("No copy of " + m_path
            + " is kept for a start without nodes. For that, set XDG_CACHE_HOME to a folder of "
              "this user with free space, or use --app NAME=FILE.");
    m_newest = *std::move(configuration);
    m_isAvailable = true;
    m_isFromFile = false;
    m_changed();
}

void ApplicationWatch::confirmOlderVersion()
{
    HttpRequest request;
    request.url = m_path;
    m_confirmation.send(std::move(request), [this, version = m_olderVersion](const HttpResponse &response) {
        if (response.status == 200)
            receiveDocument(response.body, version);
        else if (response.status != 404)
            m_confirmationTimer.start(olderVersionDelay);
    });
}

void ApplicationWatch::useLastConfiguration(const std::string &problem)
{
    std::optional<Configuration> last;
    m_isFromFile = !needsCache();
    if (m_isFromFile)
        last = readLastFile(m_file);
    else if (auto cached = configurationFor(m_options.instance, m_cache.read().value_or("")))
        last = *std::move(cached);
    if (!last) {
        log("The program starts when the configuration " + m_path + " can be read: " + problem);
        return;
    }
    log("The program uses " + (m_isFromFile ? m_file : m_cache.path()) + " as it is, because " + m_path
        + " cannot be read: " + problem);
    if (!last->warning.empty() && m_options.environmentPrefix)
        log(last->warning);
    m_newest = *std::move(last);
    m_newest.version.clear(); // Every version of a node replaces it at once.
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
        if (!isStream)
            recordFormat(m_file, m_newest.format);
    }
    m_current = m_newest;
    return std::nullopt;
}

} // namespace nesoi
