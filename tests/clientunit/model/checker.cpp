// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "model/checker.h"

#include <algorithm>
#include <utility>

namespace nesoi::client::model
{

using namespace std::chrono_literals;

Checker::Checker(World &world, const Application &application)
    : m_world(world)
    , m_application(application)
{
}

void Checker::require(bool condition, const char *violation) const
{
    if (!condition)
        throw Violation{m_application.name + ": " + violation};
}

SharedOffer Checker::track(SharedOffer offer)
{
    constexpr std::size_t maxOffers = 12;
    std::erase_if(m_offers, [](const auto &one) { return one.expired(); });
    require(m_offers.size() <= maxOffers, "The ledger keeps too many versions.");
    m_offers.push_back(offer);
    m_texts[offer->version()] = textOf(offer);
    return offer;
}

void Checker::received(const Version &version, const Version &last)
{
    if (version.patches != last.patches && version.text == last.text && m_refusals.contains(last.name))
        m_inherited[version.name] = m_refusals[last.name];
    if (version.name < m_received) { // An instance need not remember its verdict on a version that was replaced.
        m_refusals.erase(version.name);
        m_undo.clear();
    }
    if (isKept(version.text)
        && (version.text != textOf(m_application.file) || version.text != textOf(m_application.given)))
        m_receivedUndo = version.name;
    m_received = std::max(m_received, version.name);
}

void Checker::offered(const SharedOffer &offer, bool isTogether)
{
    const std::string &name = offer->version();
    if (isTogether && wasStored(name))
        m_refusals.erase(name);
    const auto refusal = m_refusals.find(name.empty() ? m_received : name);
    const bool isRefused = refusal != m_refusals.end() && refusal->second.text == textOf(offer);
    require(!isRefused, "The program gets a refused version.");
    require(!textOf(offer).starts_with("invalid"), "The program gets a file that fails its verification.");
    require(name.empty() || name >= m_undo || textOf(offer) == m_proven, "The program gets an undone version.");
}

void Checker::loaded(const SharedOffer &offer, bool isStart)
{
    const SharedOffer &last = m_application.given;
    if (isStart || !m_loadedAt || textOf(offer) != textOf(last) || isOfRollout(offer) != isOfRollout(last)) {
        m_loadedAt = m_world.now;
        m_loadedName = offer->isCandidate() ? "" : offer->version();
        m_isHealthy = !m_world.options.ttl;
        m_storedLoads += isOfRollout(offer) ? 0 : 1;
    }
    if (last && last->isCandidate() && !isStart) {
        m_candidate = textOf(last);
        m_replacedAt = m_world.now;
    }
    m_isStarting |= isStart;
    if (m_isFailing) {
        m_failedTexts.insert(textOf(offer));
        m_excusableTexts.insert(textOf(offer));
    }
    if (m_hasExited) // A write that skips its queue after an exit may meet the same outage.
        m_excusableTexts.insert(textOf(offer));
    if (!offer->isCandidate() && textOf(offer) == m_proven)
        m_undo = std::max(m_undo, offer->version());
}

void Checker::checked(bool isHealthy)
{
    followProbation();
    m_isHealthy = isHealthy;
    m_isFailing = !isHealthy;
    m_hasExited = false;
    if (!isHealthy)
        return failed(HostCause::Check);
    m_isStarting = false;
    m_excusableTexts.insert(textOf(m_application.given));
    m_textsInOutage.clear();
    for (auto &[name, refusal] : m_refusals) {
        if (refusal.text != textOf(m_application.given))
            refusal = {.text = refusal.text, .hasEarlierWorked = true};
    }
}

/// The instance may withdraw the refusal of a stored version if the earlier version turns out to be no better.
void Checker::failed(HostCause::Kind cause)
{
    followProbation();
    m_hasExited |= cause == HostCause::Exit && m_world.options.ttl;
    m_failedTexts.insert({textOf(m_application.given), textOf(m_application.file)});
    const bool startsWithEachVersion = m_world.restartsOnChange && m_application.given == m_application.file;
    if (m_isStarting && cause == HostCause::Check && !startsWithEachVersion) // The program may only be slow.
        m_excusableTexts.insert({textOf(m_application.given), textOf(m_application.file)});
    for (const std::string &text : m_textsInOutage) {
        if (text != textOf(m_application.given))
            m_excusableTexts.insert(text);
    }
    if (m_world.options.ttl)
        m_textsInOutage.insert(textOf(m_application.given));
    if (cause == HostCause::Exit && m_world.now < m_replacedAt + 30s)
        m_failedTexts.insert(m_candidate);
    const Duration patience = m_world.hasFallback() ? m_world.options.fallback : 60s;
    const bool isEarlyExit = cause == HostCause::Exit && m_loadedAt && m_world.now < *m_loadedAt + patience;
    const bool isLastResort = m_isFailing || !m_world.options.hasHealthCheck;
    for (auto &[name, refusal] : m_refusals) {
        if (wasStored(name) && cause != HostCause::Reload && name != m_application.given->version())
            refusal.mayBeWithdrawn
                |= isEarlyExit || !refusal.hasEarlierWorked || (isLastResort && refusal.text == m_texts[m_received]);
    }
}

void Checker::runEnded()
{
    stopped();
    m_proven = m_rememberedProven;
    m_inherited.clear();
}

bool Checker::wasStored(const std::string &name) const
{
    return std::ranges::count(m_application.history, name, &Version::name) > 0;
}

bool Checker::isOfRollout(const SharedOffer &offer) const
{
    return offer->isCandidate() && !wasStored(offer->version());
}

bool Checker::isKept(const std::string &text) const
{
    return std::ranges::count(m_application.memory.versions, text, textOf) > 0;
}

void Checker::followProbation()
{
    const SharedOffer &given = m_application.given;
    if (!m_loadedAt || textOf(given) == m_proven || isOfRollout(given))
        return;
    // The probation may last longer, or never end, for a version that is late, unnamed or undone, or has failed.
    const bool isInDoubt = given->isCandidate()
        || (m_world.keepsVersions() && (m_loadedName.empty() || m_loadedName < m_receivedUndo))
        || (m_world.hasFallback() && m_failedTexts.contains(textOf(given)));

    // The first version has no probation, unless the service can return to its own files.
    const bool isFirst = m_storedLoads == 1 && (m_world.options.hasChild || !m_world.hasCommand());
    if (isFirst || !m_world.hasFallback() || (m_isHealthy && m_world.now >= *m_loadedAt + m_world.options.fallback))
        (isInDoubt ? m_mayBeProven : m_proven) = textOf(given);
}

void Checker::remembered(const std::optional<RefusedVersion> &refusal)
{
    const std::string name = refusal ? refusal->version : "";
    if (name != m_reported)
        m_world.log("   ", m_application.name, "refuses", refusal ? name + ' ' + refusal->cause.name() : "nothing");
    m_reported = name;
    m_refusals.merge(std::exchange(m_inherited, {}));
    std::erase_if(m_refusals, [&](const auto &one) {
        const bool mayBeRetried = wasStored(one.first) && m_excusableTexts.contains(one.second.text);
        return (one.second.mayBeWithdrawn || mayBeRetried) && one.first != name;
    });
    // With other causes, the program has not had the version, and the instance keeps trying.
    if (refusal
        && (refusal->cause == HostCause::Exit || refusal->cause == HostCause::Check
            || refusal->cause == HostCause::Reload)) {
        const bool isEarlierFailing = m_isFailing && wasStored(name) && m_texts[name] != textOf(m_application.given);
        m_refusals.try_emplace(name, Refusal{m_texts[name], false, isEarlierFailing});
        const bool isNew = m_everRefused.insert(name).second;
        require(!isNew || name != m_received || m_texts[name] != m_proven || !m_world.keepsVersions()
                    || m_world.hasBudget,
                "The proven content is refused.");
    }
    followProbation();
    const std::vector<SharedOffer> &kept = m_application.memory.versions;
    if (!kept.empty() && textOf(kept.front()) == m_mayBeProven)
        m_proven = m_mayBeProven;
    m_mayBeProven.clear();
    m_rememberedProven = m_proven;
    if (m_world.keepsVersions() && !m_proven.empty())
        require(isKept(m_proven), "The last proven version is lost.");
}

void Checker::reported(const std::string &usedVersion) const
{
    const SharedOffer &given = m_application.given;
    require(usedVersion.empty() ? given->version().empty() : m_texts.at(usedVersion) == textOf(given),
            "The host reports a version that the program has not got.");
}

bool Checker::canRecover() const
{
    const std::string &text = m_application.history.back().text;

    const bool hasChild = m_world.options.hasChild;
    const bool isKeptOut = (text.starts_with("invalid") || text.starts_with("unloadable")) && m_world.isProgramUp
        && m_application.running.starts_with("good");
    const bool isNoticed = m_world.options.hasHealthCheck || (hasChild && !text.starts_with("sick"));
    return m_proven.starts_with("good")
        && (text.starts_with("good") || isKeptOut || (m_world.hasFallback() && isNoticed));
}

void Checker::checkOutcome(const std::string &usedVersion) const
{
    const Version &stored = m_application.history.back();
    const bool isRefused = m_reported >= stored.name; // The host has room for one refusal, which may be of a candidate.
    // An unrelated fault during its trial refuses a version that works, until a retry.
    if (stored.text.starts_with("good") && !(isRefused && m_failedTexts.contains(stored.text)))
        return require(usedVersion == stored.name && m_application.running == stored.text,
                       "The stored version is not reached.");
    require(isRefused
                && (m_proven.empty() || m_application.running == m_proven || m_application.given->version().empty()),
            "The last proven version is not reached.");
}

} // namespace nesoi::client::model
