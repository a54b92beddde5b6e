// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/templatefile.h"
#include "base/output.h"
#include "template/templatehosts.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

bool areMostHostsGone(const TemplateValues &before, const TemplateValues &after)
{
    return std::ranges::any_of(before, [&after](const auto &list) {
        const auto found = after.find(list.first);
        return found == after.end() || areMostGone(list.second, found->second);
    });
}

bool hasEmptiedList(const TemplateValues &before, const TemplateValues &after)
{
    return std::ranges::any_of(before, [&after](const auto &list) {
        const auto found = after.find(list.first);
        return found != after.end() && hasBecomeEmpty(list.second, found->second);
    });
}

} // namespace

TemplateFile::TemplateFile(EventLoop &loop, TemplateSources &sources, const RunOptions::Rendering &rendering,
                           const RunOptions &options)
    : m_sources(sources)
    , m_rendering(rendering)
    , m_options(options)
    , m_file(loop, rendering.output.file, options)
{
}

void TemplateFile::start()
{
    const auto hasReference = [](const Template::Token &token) { return !findSecretReferences(token.text).empty(); };
    if (std::ranges::any_of(m_rendering.source.tokens, hasReference))
        log("Warning: nesoi-secret(…) in " + m_rendering.source.path
            + " is ordinary text. Put the reference into an application, and print it as {{app/NAME/KEY}}.");
    m_file.start();
    if (m_options.fallback <= 0)
        hostsFile().remove();
    m_mayHoldBack = !m_file.owesReload() && !m_file.hasLeftover();
    m_sources.follow(m_rendering.source, m_rendering.output.file);
    updateHosts(); // A template may have no services.
}

void TemplateFile::updateHosts()
{
    if (!m_sources.hasValuesFor(m_rendering.source))
        return;
    TemplateValues hosts = m_sources.hostsFor(m_rendering.source);
    const auto isSame = [](const auto &a, const auto &b) { return printCompact(a.second) == printCompact(b.second); };
    if (!m_latestHosts || !std::ranges::equal(hosts, *m_latestHosts, isSame))
        m_latestHosts = std::make_shared<const TemplateValues>(std::move(hosts));
}

/// Returns the versions of the template's applications.
Offers TemplateFile::ownOf(const Offers &offers) const
{
    Offers own = offers;
    std::erase_if(own, [this](const auto &offer) { return !m_rendering.source.applications.contains(offer.first); });
    return own;
}

bool TemplateFile::needsOriginal(const Offers &offers) const
{
    return std::ranges::any_of(ownOf(offers), [](const auto &offer) { return offer.second->isOriginal(); });
}

bool TemplateFile::canRender(const Offers &offers, const SharedHosts &hosts) const
{
    return hosts && ownOf(offers).size() == m_rendering.source.applications.size() && !needsOriginal(offers);
}

Result<std::string, Error> TemplateFile::render(const Offers &offers, const TemplateValues &hosts) const
{
    TemplateValues values = hosts;
    for (const auto &[name, offer] : ownOf(offers))
        values["app/" + name] = templateValueOf(offer->configuration);
    return renderTemplate(m_rendering.source, values);
}

void TemplateFile::accept(SharedHosts hosts)
{
    m_hasRefusedHosts &= hosts == m_hosts;
    m_hosts = std::move(hosts);
}

bool TemplateFile::isFailing() const
{
    return m_hasRefusedHosts || m_sources.failureOf(m_rendering.source) == Failure;
}

std::optional<MissingInput> TemplateFile::findMissing() const
{
    if (m_chosen)
        return std::nullopt;
    if (!m_latestHosts)
        return MissingInput{"The hosts for " + m_rendering.source.path + " cannot be read.",
                            isFailing() ? Failure : NoNode};
    if (!isFailing())
        return std::nullopt;
    return MissingInput{m_rendering.source.path + " cannot be rendered, or its result fails the verification."};
}

void TemplateFile::logFailure(const std::string &message)
{
    m_hasRefusedHosts = unaccepted() != nullptr;
    if (message != std::exchange(m_message, message))
        log(m_file.path() + " is not replaced: " + message);
}

void TemplateFile::choose(const Offers &chosen, const Offers &good)
{
    if (needsOriginal(chosen)) {
        m_chosen = Content{.bytes = m_file.original().value_or(""), .offers = ownOf(chosen)};
        std::erase_if(m_chosen->offers, [](const auto &offer) { return !offer.second->isOriginal(); });
        m_heldBytes.reset();
    }
    Content content{.bytes = {}, .offers = ownOf(chosen), .hosts = m_hosts};
    if (!canRender(chosen, m_hosts) || (m_chosen && m_chosen->offers == content.offers && m_chosen->hosts == m_hosts))
        return;
    Result<std::string, Error> bytes = render(chosen, *m_hosts);
    if (!bytes) { // The good values may need an attribute that a host lacks, which has come during a rollout.
        logFailure(bytes.error().text);
        if (!m_chosen || !m_chosen->goodBytes || content.offers != ownOf(good))
            return;
        bytes = *m_chosen->goodBytes;
    }
    if (m_heldBytes != *bytes)
        m_heldBytes.reset();
    content.bytes = m_heldBytes ? m_chosen->bytes : *bytes;
    if (needsOriginal(good)) {
        content.goodBytes = m_file.original().value_or("");
    } else if (content.offers != ownOf(good)) {
        const Result<std::string, Error> goodBytes = render(good, *m_hosts);
        content.goodBytes = goodBytes ? *goodBytes : m_chosen ? m_chosen->goodBytes.value_or(m_chosen->bytes) : *bytes;
    }
    content.change = changeTo(chosen);
    if (!m_chosen || m_chosen->offers != content.offers)
        m_message.clear();
    m_chosen = std::move(content);
}

Controller::Files TemplateFile::changeTo(const Offers &chosen) const
{
    using enum Controller::Files;
    if (!hasOnlyNewHosts(chosen))
        return Changed;
    return hasEmptiedList(*m_current->hosts, *m_hosts) ? NoHosts : NewHosts;
}

/// Returns whether the file would stay as it is without the new hosts, and can do with the old ones for a while.
bool TemplateFile::hasOnlyNewHosts(const Offers &chosen) const
{
    if (!m_current || !m_current->hosts || m_current->hosts == m_hosts || areMostHostsGone(*m_current->hosts, *m_hosts))
        return false;
    if (m_current->offers == ownOf(chosen))
        return true;
    const Result<std::string, Error> bytes = render(chosen, *m_current->hosts);
    return bytes && *bytes == m_current->bytes;
}

void TemplateFile::useLastFile(const Offers &chosen)
{
    if (m_chosen)
        return;
    m_file.dropLeftover();
    std::optional<Configuration> last = m_file.readLast();
    if (!last) {
        log((m_options.hasProgram() ? "The program starts when " : "Waiting until ") + m_file.path() + " is rendered.");
        return;
    }
    log("The program uses " + m_file.path() + " as it is.");
    m_chosen = Content{.bytes = std::move(last->bytes)};
    recallHosts(chosen);
}

/// With the hosts from which the last file was rendered, it can fall back before a node responds.
void TemplateFile::recallHosts(const Offers &chosen)
{
    const ConfigValue kept = parseResponse(hostsFile().read().value_or(""));
    const auto hosts = std::make_shared<TemplateValues>();
    for (const ConfigValue &list : kept.children)
        hosts->emplace(list.key, list);
    const auto isKept = [&hosts](const auto &list) { return hosts->contains(list.first); };
    if (m_latestHosts || !std::ranges::all_of(m_rendering.source.selections, isKept)
        || !std::ranges::all_of(m_rendering.source.serviceLists, isKept) || !canRender(chosen, hosts))
        return;
    if (const Result<std::string, Error> bytes = render(chosen, *hosts); bytes && isChosen(*bytes))
        accept(hosts);
}

void TemplateFile::keepHosts() const
{
    const bool canFallBack = m_options.fallback > 0 && !m_chosen->offers.empty() && m_file.isRegular();
    if (canFallBack && m_chosen->hosts && !m_chosen->hosts->empty() && m_latestHosts)
        std::ignore = hostsFile().writeOutsideFolder(printCompact(jsonObject(*m_chosen->hosts)));
}

std::optional<Error> TemplateFile::apply(bool isStart)
{
    Configuration content{m_chosen->bytes, ConfigFormat::Text};
    for (const auto &[name, offer] : m_chosen->offers)
        content.version += offer->version();
    const bool isNeeded = m_file.needsWrite(isStart, hasChanged());
    if (std::ranges::any_of(m_chosen->offers, [](const auto &one) { return !one.second->configuration.pins.empty(); }))
        m_file.warnIfPublic();
    std::optional<Error> problem;
    if (m_chosen->goodBytes)
        problem = m_file.writeCandidate(content, {*m_chosen->goodBytes, ConfigFormat::Text}, isNeeded);
    else if (isOriginal() || m_heldBytes)
        problem = m_file.writeBack(m_heldBytes ? m_file.loaded() : m_file.original(), isNeeded);
    else if (m_chosen->hosts)
        problem = m_file.write(content, isNeeded, {},
                               isReturning() ? Overwrite::AlsoIfDiskIsFull : Overwrite::IfIrreplaceable);
    if (m_current && m_current->offers != m_chosen->offers)
        m_mayHoldBack = false;
    if (!problem && isNeeded)
        keepHosts();
    if (!problem)
        m_current = m_chosen;
    else if (m_chosen->goodBytes && m_current && !m_current->goodBytes) // A part of the file may be overwritten.
        m_file.restoreGoodFile();
    if (!m_current && m_file.allowsStartWithLastFile()) {
        if (std::optional<Configuration> last = m_file.readLast())
            m_current = Content{.bytes = std::move(last->bytes)};
    }
    return problem;
}

/// Returns whether the file gets an earlier version of an application back.
bool TemplateFile::isReturning() const
{
    return m_current && std::ranges::any_of(m_chosen->offers, [this](const auto &chosen) {
               const auto current = m_current->offers.find(chosen.first);
               return current != m_current->offers.end() && chosen.second->version() < current->second->version();
           });
}

bool TemplateFile::holdBack(const RefusedVersion &failure)
{
    if (!m_mayHoldBack || !m_file.owesReload() || !m_file.isRegular() || hasChanged())
        return false;
    log(failure.detail + ' ' + m_file.path() + " gets its old content until the command succeeds with the new one.");
    m_heldBytes = std::exchange(m_chosen->bytes, m_file.loaded().value_or(""));
    return true;
}

void TemplateFile::release()
{
    if (m_heldBytes)
        m_chosen->bytes = *std::exchange(m_heldBytes, std::nullopt);
}

bool TemplateFile::withdrawSuspicion()
{
    if (!m_heldBytes || !m_file.owesReload())
        return false;
    log("The command also fails with the old content of " + m_file.path() + ", so the file gets the new one.");
    m_mayHoldBack = false;
    release();
    return true;
}

Controller::Files TemplateFile::state() const
{
    using enum Controller::Files;
    if (!m_current)
        return m_chosen ? Unwritten : Unavailable;
    if (hasChanged())
        return m_chosen->change;
    if (m_current->offers != m_chosen->offers)
        return Renamed;
    return m_heldBytes ? HeldBack : Current;
}

bool TemplateFile::contains(const std::optional<Content> &content, const SharedOffer &offer)
{
    return content && std::ranges::count(content->offers, offer, &Offers::value_type::second) > 0;
}

void TemplateFile::limitVersions(Versions &versions) const
{
    for (const auto &[name, offer] : m_current ? m_current->offers : Offers()) {
        if (const auto used = versions.find("/app/" + name); used != versions.end() && !offer->version().empty())
            used->second = std::min(used->second, offer->version());
    }
}

} // namespace nesoi::client
