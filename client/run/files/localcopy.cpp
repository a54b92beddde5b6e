// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/localcopy.h"
#include "base/output.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

/// The values that one template has accepted may not suit the template of another program.
std::vector<std::string> cacheKeysOf(const Nodes &nodes, const RunOptions::Application &application,
                                     const RunOptions &options)
{
    std::vector<std::string> keys = nodes.cacheKeys();
    for (const RunOptions::Rendering &rendering : options.renderings) {
        std::error_code error;
        if (application.isOnlyInTemplates && rendering.source.applications.contains(application.name))
            keys.push_back(std::filesystem::absolute(rendering.output.file, error));
    }
    return keys;
}

/// Returns a document without a version for a local copy, which may become the proven version.
std::string documentOf(const SharedOffer &offer)
{
    if (offer->source != Offer::Source::File)
        return offer->document;
    const Configuration &content = offer->configuration;
    if (content.format == ConfigFormat::Folder) // Its `config` would not tell which files have a secret.
        return printCompact(jsonObject({{"folder", jsonString(content.bytes)}}));
    const ConfigFile file = fileOfBytes(content.bytes, content.format);
    return printCompact(jsonObject({{"config", content.values}, {"config_file", file.toMember(content.values)}}));
}

/// Returns 0 unless the value is a plausible number of seconds.
std::chrono::seconds secondsIn(const ConfigValue &value)
{
    const std::chrono::seconds time(std::strtoll(value.text.c_str(), nullptr, 10));
    return time.count() > 0 && time <= std::chrono::days(1) ? time : std::chrono::seconds();
}

} // namespace

LocalCopy::LocalCopy(DeliveredFile &file, const Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options)
    : m_file(file)
    , m_application(application)
    , m_options(options)
    , m_cache(application.name, cacheKeysOf(nodes, application, options))
    , m_cachedPosition("version", {m_cache.path()})
{
}

SharedOffer LocalCopy::read() const
{
    if (m_file.isRegular()) {
        m_file.dropLeftover();
        std::optional<Configuration> last = m_file.readLast();
        return last ? std::make_shared<const Offer>(Offer{*std::move(last), Offer::Source::File}) : nullptr;
    }
    return offerIn(m_cache.read().value_or(""), Offer::Source::Cache);
}

SharedOffer LocalCopy::offerIn(const std::string &document, Offer::Source source) const
{
    std::optional<Configuration> kept = keptConfigurationFor(m_options.instance, document, !m_file.path().empty());
    if (!kept)
        kept = parseLastFile(parseResponse(document).at("folder").text, ConfigFormat::Folder);
    if (kept && source == Offer::Source::Cache)
        kept->version.clear(); // The program may never have had this version.
    return kept ? std::make_shared<const Offer>(Offer{*std::move(kept), source, document}) : nullptr;
}

std::string LocalCopy::position() const
{
    const std::string position = m_file.isRegular() ? m_file.position() : m_cachedPosition.read().value_or("");
    // Without the last configuration, an older one is better than none.
    return !position.empty() && (m_file.hasLeftover() || read()) ? position : std::string();
}

Ledger::Memory LocalCopy::readMemory()
{
    memoryFile(!m_options.keepsVersions()).remove(); // It would be outdated when the other options are used again.
    const std::string text = memoryFile(m_options.keepsVersions()).read().value_or("");
    const ConfigValue stored = parseResponse(text);
    if (!text.empty() && !stored.find("application"))
        log("Warning: What the last run has remembered of /app/" + m_application.name
            + " is damaged. The program cannot fall back until it has had a version again.");
    if (stored.at("application").text != m_application.name)
        return {};
    for (const ConfigValue &document : stored.at("earlier").children)
        m_memory.versions.push_back(offerIn(document.text));
    m_memory.versions.push_back(offerIn(stored.at("current").text));
    std::erase(m_memory.versions, nullptr);
    m_memory.refused = offerIn(stored.at("refused_document").text);
    if (const ConfigValue *refusal = stored.find("refused"))
        m_memory.refusal = RefusedVersion::parse(*refusal);
    if (const ConfigValue *refusal = stored.find("refused_candidate"))
        m_memory.candidateRefusal = RefusedVersion::parse(*refusal);
    m_memory.healthyVersion = stored.at("healthy").text;
    if (const ConfigValue *waited = stored.find("comparison_seconds"))
        m_memory.comparison = secondsIn(*waited);
    m_memory.stoppedVersion = stored.at("stopped").text;
    m_memory.retriedVersion = stored.at("retried").text;
    m_memory.restoredVersion = stored.at("restored").text;
    m_memory.habits = {{secondsIn(stored.at("start_seconds")), secondsIn(stored.at("extended_start_seconds"))},
                       secondsIn(stored.at("run_seconds"))};
    return m_memory;
}

void LocalCopy::keep(const Ledger &ledger)
{
    Ledger::Memory memory = ledger.memory();
    if (ledger.good() && !(m_options.reloads() && memory.versions.empty()))
        cache(m_options.reloads() ? memory.versions.back() : ledger.good());
    if (!m_options.keepsVersions() && !memory.refusal)
        memory.versions.clear();
    if (memory == m_memory || (memory == m_unwritten && Clock::now() < m_retryAt))
        return;
    if (writeMemory(memory)) {
        m_memory = std::move(memory);
        m_unwritten.reset();
        return;
    }
    m_unwritten = memory;
    m_retryAt = Clock::now() + std::chrono::seconds(10);
    if (!memory.versions.empty())
        warnOnce("The last good version of /app/" + m_application.name
                 + " cannot be kept, so it may be lost when nesoi is restarted. Set XDG_CACHE_HOME to a folder of this "
                   "user with free space.");
}

void LocalCopy::cache(const SharedOffer &offer)
{
    if (offer == m_cached)
        return;
    m_cached = offer;
    if (m_file.isRegular() || offer->source != Offer::Source::Application)
        return;
    if (m_cache.write(offer->document))
        std::ignore = offer->position.empty() || m_cachedPosition.write(offer->position);
    else if (!m_application.isOnlyInTemplates) // The rendered file suffices for a start.
        warnOnce("No copy of /app/" + m_application.name
                 + " can be kept for a start while no node is reachable. To keep one, set XDG_CACHE_HOME to a folder "
                   "of this user with free space, or use --app NAME=FILE.");
}

/// If this fails, the old file stays, because it has a proven version.
bool LocalCopy::writeMemory(const Ledger::Memory &memory) const
{
    const SideFile file = memoryFile(m_options.keepsVersions());
    if (memory == Ledger::Memory()) {
        file.remove();
        return true;
    }
    JsonMembers members{{"application", jsonString(m_application.name)}};
    if (!memory.versions.empty()) {
        std::vector<std::string> earlier;
        for (const SharedOffer &offer : std::span(memory.versions).first(memory.versions.size() - 1))
            earlier.push_back(documentOf(offer));
        members["earlier"] = jsonArray(earlier);
        members["current"] = jsonString(documentOf(memory.versions.back()));
    }
    if (memory.refusal)
        members["refused"] = refusalEntry(*memory.refusal);
    if (memory.refused)
        members["refused_document"] = jsonString(documentOf(memory.refused));
    if (memory.candidateRefusal)
        members["refused_candidate"] = refusalEntry(*memory.candidateRefusal);
    if (!memory.healthyVersion.empty())
        members["healthy"] = jsonString(memory.healthyVersion);
    if (memory.comparison)
        members["comparison_seconds"] = jsonNumber(memory.comparison->count());
    if (!memory.stoppedVersion.empty())
        members["stopped"] = jsonString(memory.stoppedVersion);
    if (!memory.retriedVersion.empty())
        members["retried"] = jsonString(memory.retriedVersion);
    if (!memory.restoredVersion.empty())
        members["restored"] = jsonString(memory.restoredVersion);
    if (const auto seconds = memory.habits.starts.lastStart.count(); seconds > 0)
        members["start_seconds"] = jsonNumber(seconds);
    if (const auto seconds = memory.habits.starts.extendedLimit.count(); seconds > 0)
        members["extended_start_seconds"] = jsonNumber(seconds);
    if (const auto seconds = memory.habits.lastRun.count(); seconds > 0)
        members["run_seconds"] = jsonNumber(seconds);
    const std::string text = printCompact(jsonObject(members));
    if (memory.versions.empty()) // A failed rollout should leave nothing in the program's folder.
        return !file.writeOutsideFolder(text).empty();
    // An outdated refusal could keep the program down, which is worse than the risk of a partial write.
    return file.write(text) || (m_memory.refusal && memory.refusal != m_memory.refusal && file.overwrite(text));
}

/// hasAllVersions: otherwise the file has them only while a rollout has left a refusal.
SideFile LocalCopy::memoryFile(bool hasAllVersions) const
{
    const std::string kind = hasAllVersions ? "fallback" : "refusal";
    if (m_file.isRegular())
        return {m_file.anchor(), kind};
    for (const auto &[source, output] : m_options.renderings) {
        std::error_code error;
        const bool isStream = std::filesystem::is_other(output.file, error) || output.file.starts_with("/dev/");
        if (source.applications.contains(m_application.name) && !isStream)
            return {output.file, kind + '-' + m_application.name};
    }
    // Several programs on one machine may use the same application.
    const std::string &name = m_options.hasProgram() ? m_options.command.front() : m_application.file;
    return SideFile(CacheEntry(kind, {"/app/" + m_application.name, m_options.host ? m_options.host->path() : name}));
}

void LocalCopy::warnOnce(const std::string &text)
{
    if (m_warnings.insert(text).second)
        log(text);
}

} // namespace nesoi::client
