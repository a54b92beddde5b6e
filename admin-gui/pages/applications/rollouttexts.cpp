// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rollouttexts.h"

#include "editing/plan/planeffects.h"
#include "models/agetext.h"
#include "models/hostmodel.h"
#include "models/statustexts.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/proposalreview.h"
#include "pages/applications/rolloutview.h"

#include <QLocale>

#include <algorithm>
#include <map>
#include <vector>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxNamedHosts = 6;

/// Converts "/srv/shop/web1" to "shop/web1".
QString nameOfHostPath(QByteArrayView path)
{
    return QString::fromUtf8(path).section(u'/', 2);
}

QStringList skippedHostTexts(const Rollout &rollout)
{
    //: %1: names of hosts.
    const QHash<HostCause::Kind, QString> texts{
        {HostCause::Dead, RolloutView::tr("Skipped because not alive: %1")},
        {HostCause::CutOff, RolloutView::tr("Skipped because the site cannot be reached: %1")},
        {HostCause::Stopped, RolloutView::tr("Skipped because stopped: %1")},
        {HostCause::Maintenance, RolloutView::tr("Skipped because out of service: %1")},
        {HostCause::NoPermission, RolloutView::tr("Skipped because its token may not read the application: %1")},
        {HostCause::OtherService, RolloutView::tr("Skipped because the policy does not name its service: %1")},
        {HostCause::OldClient, RolloutView::tr("Skipped because nesoi is too old: %1")},
        {HostCause::NoReload, RolloutView::tr("Skipped because it does not reload: %1")}};
    std::map<std::string, QStringList> namesByCause;
    for (const RolloutHost &host : rollout.skipped)
        namesByCause[host.cause.name()] << nameOfHostPath(host.path);
    QStringList lines;
    for (const auto &[cause, names] : namesByCause)
        lines << texts.value(HostCause(cause).row().kind, RolloutView::tr("Skipped: %1"))
                     .arg(joinFirst(names, u", "_s, maxNamedHosts));
    return lines;
}

/// Returns what else the user should know about the instances of a rollout.
QStringList rolloutInstanceTexts(const Rollout &rollout, const InstanceModel &instances)
{
    QStringList lines;
    const auto add = [&lines](const QString &text, const auto &paths) {
        QStringList names;
        for (const auto &path : paths)
            names << nameOfHostPath(path);
        if (!names.isEmpty())
            lines << text.arg(joinFirst(names, u", "_s, maxNamedHosts));
    };
    std::vector<QByteArray> waiting;
    for (const InstanceRow &row : instances.rows()) {
        if (rollout.isRolledBack() && row.serves() && row.version == rollout.startedAt)
            waiting.push_back("/srv/" + row.name.toLatin1());
    }
    std::vector<std::string> tolerated(rollout.tolerated.size());
    std::ranges::transform(rollout.tolerated, tolerated.begin(), &RolloutHost::path);
    //: %1: names of hosts.
    add(RolloutView::tr("Not rolled back yet: %1"), waiting);
    //: %1: names of hosts. The rollout has continued in spite of their failure.
    add(RolloutView::tr("Failed, but tolerated: %1"), tolerated);
    //: %1: names of hosts.
    add(RolloutView::tr("Cannot show that the file was loaded: %1"), rollout.unproven);
    // Compat(0.2.0): its instances take no turns, and its nodes give none.
    //: %1: names of hosts.
    add(RolloutView::tr("Not in batches because nesoi is too old: %1"), rollout.oldClients);
    if (!rollout.maxUnavailable && !rollout.hasEnded())
        lines << RolloutView::tr("A node is too old for batches, so all instances of a step change at once.");
    return lines;
}

QString takeBackText(const Rollout &rollout, const InstanceModel &instances)
{
    const RolloutHost failure = rollout.failure.value_or(RolloutHost());
    if (failure.cause == HostCause::SiteLost)
        //: %1: name of a site, such as a data centre.
        return RolloutView::tr("The site %1 could not be reached in time. Check its connection, and roll out again.")
            .arg(QString::fromStdString(SiteIndex(rollout.waves).of(failure.path).label));
    if (failure.cause.isOfChange())
        return instanceFailureText(failure);
    // The leader may have seen only that the host was gone. The host knows why.
    const InstanceRow *instance = instances.find(failure.path);
    const bool hasRefused = instance && instance->refusedVersion == rollout.startedAt;
    const RolloutHost &reason = hasRefused ? instance->refusal : failure;
    const QString advice = reason.cause.mayBeSlowStart() ? QString(u' ' + StatusTexts::slowStartAdvice()) : QString();
    //: %1: name of a host; %2: a sentence about it, such as "Its check fails since the change."
    return RolloutView::tr("%1 has failed. %2").arg(nameOfHostPath(failure.path), instanceFailureText(reason)) + advice;
}

RolloutTexts rolloutStateTexts(const Rollout &rollout, const InstanceModel &instances)
{
    const QString step = QLocale().toString(rollout.step);
    const QString steps = QLocale().toString(qsizetype(rollout.steps.size()));
    const QString unchanged = RolloutView::tr("The rollout has not changed the application.");
    switch (rollout.state) {
    case RolloutState::Running:
        return {RolloutView::tr("Rollout in step %1 of %2").arg(step, steps)};
    case RolloutState::Promoting:
        //: State of a rollout: its change is about to be stored for all instances.
        return {RolloutView::tr("Being promoted")};
    case RolloutState::Promoted:
        //: State of a rollout: its change was stored for all instances.
        return {.state = RolloutView::tr("Promoted"), .details = {RolloutView::tr("The change was stored.")}};
    case RolloutState::TakenBack:
        //: State of a rollout: an instance has failed, so the change was withdrawn.
        return {RolloutView::tr("Rolled back in step %1 of %2").arg(step, steps),
                takeBackText(rollout, instances),
                {unchanged}};
    case RolloutState::Aborted:
        return {.state = RolloutView::tr("Aborted in step %1 of %2").arg(step, steps), .details = {unchanged}};
    case RolloutState::Superseded:
        break;
    }
    return {.state = RolloutView::tr("Superseded in step %1 of %2").arg(step, steps),
            .details = {RolloutView::tr("Another change to the application has ended the rollout.")}};
}

RolloutTexts proposalStateTexts(const RolloutProposal &proposal)
{
    const QString detail = QString::fromUtf8(proposal.detail);
    switch (proposal.state) {
    case ProposalState::Waiting:
    case ProposalState::Started:
        break;
    case ProposalState::Superseded:
        return {RolloutView::tr("Another change has superseded the proposal")};
    case ProposalState::Failed:
        return {RolloutView::tr("The rollout could not start"), detail};
    case ProposalState::Rejected:
        return {RolloutView::tr("Rejected by %1").arg(QString::fromUtf8(proposal.rejectedBy)), detail};
    case ProposalState::Stored:
        return {RolloutView::tr("Stored untested, because no instance could try the change")};
    }
    if (proposal.approvedBy.size() >= proposal.approvals)
        return {RolloutView::tr("Waiting for the leader to start the rollout")};
    //: %1: how many approvals a change has; %2: how many it needs.
    return {
        RolloutView::tr("Waiting for approval (%L1 of %L2)").arg(proposal.approvedBy.size()).arg(proposal.approvals)};
}

/// Says who is behind a rollout or a proposal, and why. begun: a sentence with places for the author and the time.
template <typename Change>
QStringList rolloutOriginTexts(const Change &change, const QString &begun, qint64 time)
{
    QStringList lines{begun.arg(QString::fromUtf8(change.client), timeText(time))};
    if (!change.approvedBy.isEmpty())
        lines.first() += u' ' + RolloutView::tr("Approved by %1.").arg(QString::fromUtf8(change.approvedBy.join(", ")));
    if (!change.reason.isEmpty())
        lines << RolloutView::tr("Reason for the change: %1").arg(QString::fromUtf8(change.reason));
    return lines;
}

RolloutTexts proposalTexts(const RolloutProposal &proposal, const Policy &policy)
{
    RolloutTexts texts = proposalStateTexts(proposal);
    //: %1: name of a token, or an address; %2: date and time.
    texts.details = rolloutOriginTexts(proposal, RolloutView::tr("Proposed by %1, %2."), proposal.createdAt);
    const auto options = RolloutOptions::parse(proposal.options);
    if (options && proposal.state == ProposalState::Waiting) {
        texts.details << ProposalReview::steps(*options, policy);
        texts.risks = ProposalReview::risks(*options, policy);
        for (const ApiWarning &warning : proposal.warnings)
            texts.risks << ProposalReview::describe(warning);
    }
    return texts;
}

} // namespace

RolloutTexts rolloutTexts(const RolloutWatch::Reading &reading, const InstanceModel &instances)
{
    using enum RolloutWatch::Status;
    if (reading.status == Unread)
        return {};
    if (reading.status == Unsupported) // Compat(0.1.0): such nodes have neither.
        return {.state = RolloutView::tr("This node is too old for rollouts and schemas"),
                .details = {RolloutView::tr("Upgrade all nodes to use them.")}};
    if (reading.status != Read)
        return {RolloutView::tr("The rollout cannot be read"),
                reading.status == Failed ? reading.failure
                                         : RolloutView::tr("Your token does not have permission to read it.")};
    if (reading.proposal)
        return proposalTexts(*reading.proposal, reading.policy.value_or(Policy()));
    if (!reading.rollout)
        return {};
    const Rollout &rollout = *reading.rollout;
    RolloutTexts texts = rolloutStateTexts(rollout, instances);
    //: About a rollout. %1: name of a token, or an address; %2: date and time.
    texts.details << rolloutOriginTexts(rollout, RolloutView::tr("Started by %1, %2."), rollout.startedAt);
    texts.details << skippedHostTexts(rollout) << rolloutInstanceTexts(rollout, instances);
    if (rollout.isUrgent)
        texts.risks << ProposalReview::urgencyText();
    if (const std::set<QString> lost = lostSites(rollout, instances); !lost.empty() && texts.failure.isEmpty())
        //: %1: names of sites, such as data centres, that cannot be reached.
        texts.risks << RolloutView::tr("Lost sites: %1")
                           .arg(joinFirst(QStringList(lost.begin(), lost.end()), u", "_s, maxNamedHosts));
    return texts;
}

std::set<QString> lostSites(const Rollout &rollout, const InstanceModel &instances)
{
    const SiteIndex index(rollout.waves);
    std::set<QString> lost;
    for (const RolloutHost &host : rollout.skipped) {
        if (host.cause == HostCause::CutOff)
            lost.insert(QString::fromStdString(index.of(host.path).label));
    }
    if (rollout.failure && rollout.failure->cause == HostCause::SiteLost)
        lost.insert(QString::fromStdString(index.of(rollout.failure->path).label));
    const auto isSilent = [&instances](const std::string &path) {
        const InstanceRow *instance = instances.find(path);
        return instance && instance->state == InstanceState::Silent;
    };
    for (const RolloutSite &site : rollout.waves.sites) {
        if (!rollout.hasEnded() && !site.hosts.empty() && std::ranges::all_of(site.hosts, isSilent))
            lost.insert(QString::fromStdString(site.label));
    }
    lost.erase(QString());
    return lost;
}

} // namespace nesoi
