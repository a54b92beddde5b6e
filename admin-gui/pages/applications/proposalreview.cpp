// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/proposalreview.h"

#include "client/transport/clusterclient.h"
#include "common/text/names.h"
#include "editing/plan/planeffects.h"
#include "editor/errortext.h"
#include "models/agetext.h"
#include "rollout/requests/reviews.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString proposedShareText(const InstanceShare &share)
{
    return QString::fromStdString(share.toText());
}

QString proposedTimeText(qint64 microseconds)
{
    return durationText(double(microseconds) / 1e6);
}

} // namespace

QStringList ProposalReview::steps(const RolloutOptions &options, const Policy &policy)
{
    QStringList sizes;
    if (!options.label.isEmpty())
        sizes << QString::fromUtf8(options.label);
    for (const InstanceShare &size : options.sizes)
        sizes << proposedShareText(size);
    if (!sizes.endsWith(u"100%"_s))
        sizes << u"100%"_s;
    const qint64 bake = options.given.bake || options.isUrgent ? options.bake : std::max(options.bake, policy.minBake);
    //: %1: such as "1 → 25% → 100%"; %2: a duration, such as "30 s".
    QStringList lines{
        tr("Steps: %1 of the instances. Bake time: %2.").arg(sizes.join(u" → "_s), proposedTimeText(bake))};
    if (options.timeout)
        //: %1: a duration, such as "60 s".
        lines.last() += u' ' + tr("An instance has %1 to become healthy.").arg(proposedTimeText(*options.timeout));
    const auto sequence = [](const QByteArray &list) { return QString::fromUtf8(list).replace(u',', u" → "_s); };
    if (const QByteArray waves = options.given.waves.value_or(policy.waves); !waves.isEmpty())
        //: %1: names of sites, such as "eu → us".
        lines << tr("The sites take these steps in waves: %1.").arg(sequence(waves));
    if (const QByteArray groups = options.given.waveSteps.value_or(policy.waveSteps); !groups.isEmpty())
        //: %1: such as "1 → 10% → 100%".
        lines.last() += u' ' + tr("The waves reach %1 of the sites.").arg(sequence(groups));
    for (const auto &metric : {options.metric, options.isUrgent ? std::nullopt : policy.metric}) {
        if (metric)
            //: %1: a number; %2: a query for Prometheus.
            lines << tr("This metric must not exceed %L1: %2").arg(metric->limit).arg(QString::fromUtf8(metric->query));
    }
    if (options.retries)
        lines << tr("Instances that have refused this version try it again.");
    return lines;
}

QStringList ProposalReview::risks(const RolloutOptions &options, const Policy &policy)
{
    QStringList risks;
    if (options.isUrgent)
        risks << urgencyText();
    ConfigValue given{ConfigValue::Type::Object};
    for (const auto &[name, member] : RolloutOptions::names) {
        if (const std::optional<QByteArray> &value = options.given.*member)
            given.set(name, ConfigValue::string(value->toStdString()));
    }
    for (const OptionRisk &risk : findOptionRisks(given.children))
        risks << describe(risk, !options.waves.isEmpty() || !policy.waves.isEmpty());
    return risks;
}

QString ProposalReview::describe(const OptionRisk &risk, bool hasWaves)
{
    const QString value = QString::fromStdString(risk.value);
    switch (risk.kind) {
    case OptionRisk::Kind::Label:
        return tr("The first step changes all instances with the label %1, instead of one canary.").arg(value);
    case OptionRisk::Kind::FirstStep:
        if (value == "100%"_L1 && !hasWaves)
            return tr("All instances get the change in one step, without a canary.");
        //: %1: a number or a percentage.
        return tr("The first step changes %1 of the instances, instead of one canary.").arg(value);
    case OptionRisk::Kind::ShortBake:
        if (value.toDouble() == 0)
            return tr("There is no bake time, so a failure that takes a moment is not rolled back.");
        //: %1: a duration, such as "5 s".
        return tr("Each step is watched for only %1.").arg(durationText(value.toDouble()));
    case OptionRisk::Kind::Unavailable:
        //: %1: a number or a percentage.
        return tr("In each service, %1 of the instances may be unavailable at the same time.").arg(value);
    case OptionRisk::Kind::Failures:
        //: %1: a number or a percentage.
        return tr("After the first step, %1 of the instances may fail without a rollback.").arg(value);
    case OptionRisk::Kind::LostSites:
        //: %1: a number or a percentage.
        return tr("The rollout may leave out %1 of the sites if they cannot be reached.").arg(value);
    case OptionRisk::Kind::Untested:
        break;
    }
    return tr("If no instance can try the change, it is stored untested, like a direct write.");
}

QString ProposalReview::describe(const ApiWarning &warning)
{
    const std::vector<std::string> first = elementTexts(warning.fields.at("names"));
    const bool hasMore = countMember(warning.fields, "count") > first.size();
    const QString names = QString::fromStdString(listOf(first) + (hasMore ? ", …" : ""));
    if (warning.is("unproven-reload"))
        return tr("These instances may pass without loading the file: %1.").arg(names);
    if (warning.is("empty-sites"))
        return tr("These sites have no live instance: %1.").arg(names);
    if (warning.is("skipped-services"))
        return tr("These services get the change untested: %1.").arg(names);
    if (warning.is("untested-patches"))
        return tr("No instance can try these patches: %1.").arg(names);
    if (warning.is("last-instances"))
        return tr("A restart of these instances interrupts their services: %1.").arg(names);
    if (warning.is("disabled-hosts"))
        return tr("These instances are out of service, and get the change without trying it: %1.").arg(names);
    if (warning.is("new-pins"))
        return tr("The change pins values that %1 has stored for these secrets: %2.")
            .arg(QString::fromStdString(warning.fields.at("by").text), names);
    if (warning.is("no-instances") && flagMember(warning.fields, "fails"))
        return tr("No instance can try the change now, so it fails if it is approved. Wait until one is back.");
    if (warning.is("no-instances"))
        return tr("No instance could try the change when it was proposed.");
    return warning.is("refused-base") ? PlanEffects::refusedBaseText() : warningText(warning);
}

QString ProposalReview::urgencyText()
{
    return tr("Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.");
}

bool ProposalReview::mayReject(const ClusterClient &client, const RolloutProposal &proposal, const Policy &policy)
{
    const ResourcePath &path = proposal.candidate.path;
    const std::optional<Token> &token = client.ownToken();
    return (client.mayWrite(path) && client.mayWrite(path.part(ResourceKind::Rollout)))
        || (!client.isReadOnly() && token && namesClient(policy.approvers, token->client(), token->person));
}

QString ProposalReview::obstacle(const ClusterClient &client, const RolloutProposal &proposal, const Policy &policy)
{
    const std::optional<Token> &token = client.ownToken();
    if (client.isReadOnly())
        return tr("You cannot approve on a read-only connection.");
    if (!token)
        return {};
    if (isAuthorOf(proposal, token->client(), token->person))
        return tr("Another person must approve your change.");
    if (proposal.approvedBy.contains(token->client()))
        return tr("You have approved this change.");
    if (token->name == anonymousToken)
        return tr("Sign in to approve this change.");
    if (!policy.approvers.isEmpty() && !namesClient(policy.approvers, token->client(), token->person))
        //: %1: names of tokens or persons.
        return tr("You are not an approver. Ask one of these: %1").arg(QString::fromUtf8(policy.approvers.join(", ")));
    return mayReject(client, proposal, policy) ? QString()
                                               : tr("To approve, you need write permission on the application.");
}

} // namespace nesoi
