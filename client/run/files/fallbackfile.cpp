// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/fallbackfile.h"
#include "base/output.h"
#include "run/host/registration.h"

#include <filesystem>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

SideFile fallbackFileOf(const DeliveredFile &file, const RunOptions::Application &application,
                        const RunOptions &options)
{
    if (file.isRegular())
        return {file.path(), "fallback"};
    for (const auto &[source, output] : options.renderings) {
        std::error_code error;
        const bool isStream = std::filesystem::is_other(output.file, error) || output.file.starts_with("/dev/");
        if (source.applications.contains(application.name) && !isStream)
            return {output.file, "fallback-" + application.name};
    }
    // Several programs on one machine may use the same application.
    const std::string &name = options.hasProgram() ? options.command.front() : application.file;
    const std::string program = options.host ? options.host->path() : name;
    return SideFile(CacheEntry("fallback", {"/app/" + application.name, program}));
}

} // namespace

FallbackFile::FallbackFile(const DeliveredFile &file, const RunOptions::Application &application,
                           const RunOptions &options)
    : m_name(application.name)
    , m_instance(options.instance)
    , m_needsFile(!application.file.empty())
    , m_file(fallbackFileOf(file, application, options))
{
}

FallbackRule::State FallbackFile::read()
{
    const ConfigValue stored = parseResponse(m_file.read().value_or(""));
    FallbackRule::State state{.current = offerIn(stored.at("current"))};
    if (!state.current || stored.at("application").text != m_name)
        return {};
    for (const ConfigValue &document : stored.at("earlier").children) {
        if (SharedOffer offer = offerIn(document))
            state.earlier.push_back(std::move(offer));
    }
    if (const ConfigValue *refusal = stored.find("refused"))
        state.refusal = RefusedVersion::parse(*refusal);
    return m_written = state;
}

SharedOffer FallbackFile::offerIn(const ConfigValue &document) const
{
    std::optional<Configuration> configuration = keptConfigurationFor(m_instance, document.text, m_needsFile);
    if (!configuration)
        return nullptr;
    return std::make_shared<const Offer>(Offer{.configuration = *std::move(configuration), .document = document.text});
}

void FallbackFile::write(const FallbackRule::State &state)
{
    if (std::exchange(m_written, state) == state || !state.current)
        return;
    std::vector<std::string> earlier;
    earlier.reserve(state.earlier.size());
    for (const SharedOffer &offer : state.earlier)
        earlier.push_back(offer->document);
    JsonMembers members{{"application", jsonString(m_name)},
                        {"current", jsonString(state.current->document)},
                        {"earlier", jsonArray(earlier)}};
    if (state.refusal)
        members["refused"] = refusalEntry(*state.refusal);
    if (m_file.write(printCompact(jsonObject(members))))
        return;
    m_file.remove(); // An outdated state could bring a refused version back.
    if (!std::exchange(m_hasWarned, true))
        log("The last good version of /app/" + m_name
            + " cannot be kept, so it is lost when nesoi is restarted. Set XDG_CACHE_HOME to a folder of this "
              "user with free space.");
}

} // namespace nesoi
