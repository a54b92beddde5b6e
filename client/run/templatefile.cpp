// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/templatefile.h"
#include "base/exitcode.h"
#include "base/output.h"

#include <chrono>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

/// Returns an empty string if the application has no version.
std::string versionIn(const Versions &versions, const std::string &path)
{
    const auto version = versions.find(path);
    return version != versions.end() ? version->second : std::string();
}

} // namespace

TemplateFile::TemplateFile(EventLoop &loop, TemplateSources &sources, const RunOptions::Rendering &rendering,
                           const RunOptions &options, Variables variables, std::function<void()> changed)
    : m_sources(sources)
    , m_rendering(rendering)
    , m_options(options)
    , m_variables(std::move(variables))
    , m_changed(std::move(changed))
    , m_writer(loop, rendering.output.file)
    , m_updateAgain(loop, [this] {
        m_refusedBytes.reset();
        update();
    })
{
    if (!rendering.output.verifyCommand.empty())
        m_verifier.emplace(loop, rendering.output, options.verifyTimeout,
                           [this](std::optional<RefusedVersion> refusal) { processVerification(std::move(refusal)); });
}

void TemplateFile::start()
{
    m_sources.follow(m_rendering.source, m_rendering.output.file);
    m_updateAgain.start(0s); // A template may have no sources.
}

void TemplateFile::update()
{
    const Template &source = m_rendering.source;
    if (m_inVerification) // Hosts may change faster than the command runs, so it is not overtaken.
        return;
    if (!m_sources.hasValuesFor(source)) {
        if (m_sources.failureOf(source) != Success)
            useLastFile();
        return;
    }
    Versions versions = m_sources.versionsFor(source);
    Result<std::string, Error> bytes = m_sources.render(source);
    if (!bytes)
        refuse({"template", "The template cannot be rendered."}, bytes.error().text, std::move(versions));
    else if (!m_verifier || (m_chosen && m_chosen->bytes == *bytes))
        accept({*std::move(bytes), std::move(versions)});
    else if (m_refusedBytes != *bytes)
        verify({*std::move(bytes), std::move(versions)});
}

void TemplateFile::verify(Content content)
{
    std::optional<std::vector<std::string>> variables = m_variables();
    if (!variables) {
        m_updateAgain.start(500ms);
        return;
    }
    m_verifier->start(content.bytes, *std::move(variables));
    m_inVerification = std::move(content);
}

void TemplateFile::collectVerification()
{
    if (m_verifier)
        m_verifier->collectResult();
}

void TemplateFile::processVerification(std::optional<RefusedVersion> refusal)
{
    Content content = *std::exchange(m_inVerification, std::nullopt);
    if (refusal) {
        m_refusedBytes = std::move(content.bytes);
        m_updateAgain.start(10s); // The cause may go away, as a name that did not resolve.
        refuse(*refusal, refusal->detail, std::move(content.versions));
    } else {
        accept(std::move(content));
    }
    update();
}

void TemplateFile::accept(Content content)
{
    m_chosen = std::move(content);
    m_refusedBytes.reset();
    m_refusedVersions.clear();
    m_message.clear();
    m_changed();
}

void TemplateFile::refuse(RefusedVersion refusal, const std::string &message, Versions versions)
{
    if (message != std::exchange(m_message, message))
        log(m_rendering.output.file + " is not replaced: " + message);
    m_refusal = std::move(refusal);
    m_refusedVersions = std::move(versions);
    useLastFile();
    m_changed();
}

void TemplateFile::useLastFile()
{
    if (m_chosen || std::exchange(m_hasLookedForLastFile, true))
        return;
    const std::string &file = m_rendering.output.file;
    std::optional<Configuration> last = m_writer.isStream() ? std::nullopt : readLastFile(file);
    if (!last) {
        log("The program starts when " + file + " is rendered.");
        return;
    }
    log("The program uses " + file + " as it is.");
    m_chosen = Content{.bytes = std::move(last->bytes), .isFromLastRun = true};
    m_changed();
}

std::optional<Error> TemplateFile::apply(bool isStart)
{
    // A stream is read once, so it is not written for a program that is about to be stopped.
    const bool waitsForStart = m_writer.isStream() && m_options.onChange == RunOptions::OnChange::Restart;
    if (!m_chosen->isFromLastRun && (isStart || (hasChanged() && !waitsForStart))) {
        if (std::optional<Error> problem = m_writer.write(m_chosen->bytes)) {
            m_refusal = {"write", "The file cannot be written."};
            m_refusedVersions = m_chosen->versions;
            return problem;
        }
        if (!m_writer.isStream())
            recordFormat(m_rendering.output.file, ConfigFormat::Text);
    }
    m_current = m_chosen;
    return std::nullopt;
}

void TemplateFile::addVersions(Versions &versions) const
{
    for (const auto &[path, version] : m_current->versions) {
        if (!versions.contains(path) || version < versions[path])
            versions[path] = version;
    }
}

void TemplateFile::addRefusals(Refusals &refusals) const
{
    for (const auto &[path, version] : m_refusedVersions) {
        if (!m_current || version != versionIn(m_current->versions, path))
            refusals[path] = {m_refusal.cause, m_refusal.detail, version};
    }
}

} // namespace nesoi
