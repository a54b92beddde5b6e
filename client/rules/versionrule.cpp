// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/versionrule.h"

#include <utility>

namespace nesoi
{

VersionRule::VersionRule(Options options)
    : m_options(options)
{
}

void VersionRule::setApplication(SharedOffer application)
{
    if (application != m_application)
        m_restoredVersion.reset();
    m_isDeferred = false;
    m_deferredTrial.reset();
    m_application = m_unverified = std::move(application);
    if (!m_application->failure.empty())
        refuseApplication({m_application->failureCause, m_application->failure, m_application->version()});
}

void VersionRule::deferApplication(SharedOffer application)
{
    const bool isKnown
        = m_application && m_application->version() == application->version() && m_application->failure.empty();
    if (isKnown && m_isDeferred)
        return;
    setApplication(std::move(application));
    m_isDeferred = !isKnown && m_unverified && m_current && differ(*m_application, *m_chosen);
    if (m_isDeferred)
        m_unverified.reset();
}

void VersionRule::tryDeferred(SharedOffer trial)
{
    m_candidateRefusal.reset(); // That of a later candidate would hide the result.
    m_deferredTrial = std::move(trial);
}

void VersionRule::setRollout(std::string base, SharedOffer candidate)
{
    m_base = std::move(base);
    m_candidate = std::move(candidate);
    if (m_deferredTrial && m_candidate && m_base == m_deferredTrial->version() && !isRefused(*m_candidate))
        m_deferredTrial.reset();
}

void VersionRule::setLocalCopy(SharedOffer copy)
{
    m_good = std::move(copy);
}

void VersionRule::keepAfterRecovery(SharedOffer kept, std::string restoredVersion)
{
    m_good = std::move(kept);
    m_restoredVersion = std::move(restoredVersion);
    if (!m_application)
        m_application = m_good;
}

VersionRule::Choice VersionRule::choose()
{
    Choice choice;
    if (m_unverified && !needsVerification(*m_unverified))
        accept(choice.accepted.emplace_back(m_unverified));
    const SharedOffer candidate = usableCandidate();
    if (candidate && candidate != m_acceptedCandidate && !needsVerification(*candidate))
        accept(choice.accepted.emplace_back(candidate));
    const bool isAccepted = candidate && candidate == m_acceptedCandidate;

    // The next version of the application may be the promoted candidate. The good one must not come in between.
    const bool awaitsApplication = m_unverified || (m_application && m_base > m_application->version())
        || (m_isDeferred && m_chosen->version() < m_application->version());
    if (isAccepted)
        m_chosen = candidate;
    else if (!awaitsApplication || !m_chosen || !m_chosen->isCandidate())
        m_chosen = m_good;
    return choice;
}

SharedOffer VersionRule::toVerify() const
{
    const SharedOffer candidate = usableCandidate();
    return m_unverified ? m_unverified : candidate == m_acceptedCandidate ? nullptr : candidate;
}

SharedOffer VersionRule::unaccepted() const
{
    if (SharedOffer offer = toVerify())
        return offer;
    const bool isRefused
        = m_applicationRefusal && m_good != m_application && !hasFallenBack() && m_application->failure.empty();
    return isRefused && !m_isDeferred && !usableCandidate() ? m_application : nullptr;
}

SharedOffer VersionRule::usableCandidate() const
{
    if (m_deferredTrial)
        return isRefused(*m_deferredTrial) ? nullptr : m_deferredTrial;
    if (!m_candidate || !m_good || !m_application || m_unverified || isRefused(*m_candidate))
        return nullptr;
    // A rollout from before a recovery may have had the restored version as its base, too.
    const bool followsRecovery = m_base == m_restoredVersion && m_candidate->version() > m_application->version();
    return followsRecovery || m_base == m_application->version() ? m_candidate : nullptr;
}

bool VersionRule::needsVerification(const Offer &offer) const
{
    return m_options.verifies && (!m_good || differ(offer, *m_good)) && (!m_chosen || differ(offer, *m_chosen));
}

bool VersionRule::isRefused(const Offer &candidate) const
{
    return m_candidateRefusal && m_candidateRefusal->version == candidate.version();
}

void VersionRule::accept(SharedOffer offer)
{
    if (m_candidateRefusal && m_candidateRefusal->version < offer->version())
        m_candidateRefusal.reset();
    if (offer->isCandidate()) {
        m_acceptedCandidate = std::move(offer);
        return;
    }
    m_unverified.reset();
    m_applicationRefusal.reset();
    m_good = std::move(offer);
}

bool VersionRule::refuseApplication(RefusedVersion refusal)
{
    const bool isRepeated = m_applicationRefusal && m_applicationRefusal->version == refusal.version;
    m_unverified.reset();
    m_applicationRefusal = std::move(refusal);
    return !isRepeated;
}

bool VersionRule::refuseCandidate(RefusedVersion refusal)
{
    if (m_chosen && m_chosen->isCandidate() && m_chosen->version() == refusal.version)
        m_chosen = m_good;
    if (m_candidateRefusal && m_candidateRefusal->version >= refusal.version)
        return false;
    m_candidateRefusal = std::move(refusal);
    m_isCandidateAcquitted = false;
    return true;
}

void VersionRule::fallBack(SharedOffer earlier, RefusedVersion refusal)
{
    if (m_unverified && m_unverified->version() == refusal.version)
        m_unverified.reset();
    if (m_good && m_good->version() > refusal.version)
        return;
    if (!m_chosen || !m_chosen->isCandidate())
        m_chosen = earlier;
    m_good = std::move(earlier);
    if (!m_applicationRefusal || m_applicationRefusal->version <= refusal.version)
        m_applicationRefusal = std::move(refusal);
}

void VersionRule::cancelFallback()
{
    if (!hasFallenBack())
        return;
    m_applicationRefusal.reset();
    if (m_application)
        setApplication(m_application);
}

bool VersionRule::hasFallenBack() const
{
    return m_applicationRefusal
        && (m_applicationRefusal->cause == HostCause::Exit || m_applicationRefusal->cause == HostCause::Check
            || m_applicationRefusal->cause == HostCause::Reload);
}

void VersionRule::prepareStart()
{
    m_trialEnd = {}; // If the good version cannot be written now, the next exit of the program is final.
}

void VersionRule::confirmDelivery(bool isStart, Time now)
{
    if (m_chosen == m_application)
        m_applicationRefusal.reset();
    if (m_chosen->isCandidate()) {
        m_triedVersion = m_chosen->version();
        m_trialEnd = Time::max();
    } else if (!isStart && m_current
               && m_current->isCandidate()) { // A program does not say when it has reloaded its file.
        m_trialEnd = hasChanged() ? now + m_options.reloadTime : Time();
    }
    m_current = m_chosen;
}

void VersionRule::failDelivery(RefusedVersion refusal)
{
    if (m_chosen == m_application)
        m_applicationRefusal = std::move(refusal);
}

bool VersionRule::differ(const Offer &a, const Offer &b) const
{
    if (&a == &b)
        return false;
    if (a.isOriginal() != b.isOriginal() || (m_options.usesFile && a.configuration.bytes != b.configuration.bytes))
        return true;
    return m_options.usesValues
        && (a.configuration.storedFormat != b.configuration.storedFormat
            || !areSameForPrograms(a.configuration.values, b.configuration.values));
}

bool VersionRule::isTrying() const
{
    return m_current && m_current->isCandidate() && !isRefused(*m_current);
}

std::optional<std::string> VersionRule::versionToBlame(Time now) const
{
    return now < m_trialEnd ? std::optional(m_triedVersion) : std::nullopt;
}

bool VersionRule::needsRetry() const
{
    // The cause may lie outside the configuration, and go away.
    return m_applicationRefusal && (!m_good || m_applicationRefusal->cause == HostCause::Write);
}

std::optional<RefusedVersion> VersionRule::refusal() const
{
    const bool isWithdrawn = m_isCandidateAcquitted && !(m_candidate && isRefused(*m_candidate));
    if (m_candidateRefusal && !isWithdrawn
        && (!m_applicationRefusal || m_applicationRefusal->version < m_candidateRefusal->version))
        return m_candidateRefusal;
    const bool isOvertaken = m_applicationRefusal && isTrying() && m_applicationRefusal->version < m_current->version();
    return isOvertaken ? std::nullopt : m_applicationRefusal;
}

} // namespace nesoi
