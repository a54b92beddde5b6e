// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/policyrules.h"

#include "common/files/formats/configfile.h"
#include "instances/countingservices.h"
#include "instances/instances.h"
#include "instances/watchedhost.h"
#include "resource/application.h"
#include "resource/folderchecks.h"
#include "store/batch.h"
#include "store/recordfields.h"
#include "store/schemacheck.h"
#include "store/version.h"
#include "turns/serviceturns.h"

#include <algorithm>
#include <map>
#include <utility>

namespace nesoi
{

namespace
{

constexpr char howToWriteInEmergency[]
    = "--emergency --reason TEXT (with curl, the headers `Nesoi-Emergency: true` and Nesoi-Reason).";

Problem protectedBy(const Policy &policy, const ResourcePath &application, const char *subtype, const QByteArray &rest)
{
    return {.status = 409,
            .type = "protected",
            .detail = application.text() + " is protected by the policy \"" + policy.name + "\", so " + rest,
            .subtype = subtype};
}

/// Returns the text of an application's `for` and of its spelling; empty if it has none.
QByteArray patchesIn(QByteArrayView application)
{
    if (topLevelMember(application, "for").isNull())
        return {};
    const auto object = parseCanonicalObject(application, maxStoredDepth);
    const JsonMember *patches = object ? object->find("for") : nullptr;
    const JsonMember *spelling = object ? object->find(spellingMember) : nullptr;
    return (patches ? patches->text : QByteArray()) + (spelling ? spelling->text : QByteArray());
}

/// text: the new one; empty for a deletion, or if it is not known.
Problem refuseDirectWrite(const Policy &policy, const Record &application, bool isDeletion, QByteArrayView text)
{
    const ResourcePath path = application.path();
    if (isDeletion)
        return protectedBy(policy, path, "needs-emergency",
                           "deleting it needs: nesoi delete " + path.text() + ' ' + howToWriteInEmergency);
    const bool isOfFolder = isFolderText(application.body());
    const QByteArray rollout = "nesoi rollout " + path.text() + (isOfFolder ? " FOLDER" : " FILE");
    if (!text.isEmpty() && differBesideConfiguration(application.body(), text))
        return protectedBy(policy, path, "needs-emergency",
                           "its file and its patches change only by a rollout: " + rollout
                               + ". This write changes another field, which needs " + howToWriteInEmergency);
    // Compat(0.3.0): Its clients take needs-rollout to mean that a rollout of the file makes the whole change.
    const bool changesPatches = !text.isEmpty() && patchesIn(application.body()) != patchesIn(text);
    const QByteArray advice = changesPatches ? QByteArray("its patches change only by a rollout: use nesoi ")
            + (isOfFolder ? "rollout --for, or" : "set --for, edit or") + " apply with --rollout"
                                             : "it changes only by a rollout: " + rollout;
    return protectedBy(policy, path, changesPatches ? "needs-emergency" : "needs-rollout",
                       advice
                           + ". If it cannot wait, roll it out with --urgent --reason TEXT. As a last resort, "
                             "write directly with "
                           + howToWriteInEmergency);
}

bool exceedsUnavailable(const Policy &policy, const Rollout &rollout)
{
    if (!policy.maxUnavailable)
        return false;
    std::map<std::pair<QByteArray, std::string>, size_t> services;
    for (const WatchedHost &host : WatchedHost::allOf(rollout))
        ++services[{host.service, host.site}];
    const InstanceShare limit = rollout.maxUnavailable.value_or(InstanceShare{100, true});
    return std::ranges::any_of(services, [&](const auto &service) {
        return std::min(limit.batchOf(service.second), service.second) > policy.maxUnavailable->batchOf(service.second);
    });
}

/// Returns how many hosts the first step of a wave has at most.
size_t largestFirstStep(const Rollout &rollout)
{
    const SiteIndex sites(rollout.waves);
    size_t largest = 0;
    size_t wave = 0;
    for (const std::vector<ResourcePath> &step : rollout.steps) {
        if (const size_t next = sites.of(asStd(step.front().text())).wave; std::exchange(wave, next) != next)
            largest = std::max(largest, step.size());
    }
    return largest;
}

std::optional<Problem> checkWavesOfPolicy(const Policy &policy, const RolloutWaves &waves)
{
    if (policy.waves.isEmpty() || (waves.labels == asStd(policy.waves) && waves.steps == asStd(policy.waveSteps)))
        return std::nullopt;
    return Problem{409, "policy-violation",
                   "The policy \"" + policy.name + "\" requires the waves " + policy.waves
                       + (policy.waveSteps.isEmpty() ? QByteArray() : " in the groups " + policy.waveSteps)
                       + ": leave out --waves, --wave-steps and --label."};
}

std::optional<Problem> checkPolicyLimits(const Policy &policy, const Rollout &rollout)
{
    const auto violation = [&policy](const QByteArray &rest) {
        return Problem{409, "policy-violation", "The policy \"" + policy.name + "\" " + rest + '.'};
    };
    const auto above = [&violation](const char *what, const InstanceShare &limit, const char *option) {
        const QByteArray text = toByteArray(limit.toText());
        return violation("limits " + QByteArray(what) + " to " + text + ": use " + option + ' ' + text + " or less");
    };
    const size_t hosts = rollout.hostCount();
    if (rollout.bake < policy.minBake && !rollout.isUrgent) {
        const QByteArray seconds = QByteArray::number(double(policy.minBake) / 1e6);
        return violation("needs a bake time of at least " + seconds + " s: use --bake " + seconds
                         + ", or leave it out");
    }
    if (policy.maxFirstStep && largestFirstStep(rollout) > policy.maxFirstStep->batchOf(hosts))
        return violation("limits the first step to " + QByteArray::number(policy.maxFirstStep->batchOf(hosts))
                         + " of these instances, but it has " + QByteArray::number(largestFirstStep(rollout))
                         + ": change --steps or --label");
    if (exceedsUnavailable(policy, rollout))
        return above("the instances that change together", *policy.maxUnavailable, "--max-unavailable");
    if (policy.maxTolerate && rollout.tolerate.of(hosts) > policy.maxTolerate->of(hosts))
        return above("the instances that may fail", *policy.maxTolerate, "--tolerate");
    return checkWavesOfPolicy(policy, rollout.waves);
}

/// A client may abort a rollout, and start one that needs no proposal.
std::optional<Problem> checkRolloutOfClient(const Policy &policy, const Document &document)
{
    const ResourcePath application = document.path.subject();
    const std::optional<RolloutState> state = rolloutStateOf(document.text);
    if (state == RolloutState::Aborted)
        return std::nullopt;
    if (state != RolloutState::Running)
        return protectedBy(policy, application, "needs-emergency",
                           "its rollout must pass all steps. If it cannot wait, abort it, and start it again with "
                           "--urgent. As a last resort, write the candidate directly: nesoi rollout "
                               + application.text() + " --promote --emergency --reason TEXT");
    const std::optional<Rollout> rollout = Rollout::parse(*unversionedRecord(document));
    // The policy may have changed since the rollout was planned.
    if (!rollout || (!rollout->isUrgent && (policy.approvals > 0 || policy.metric)))
        return protectedBy(policy, application, "needs-rollout", "this rollout must be proposed: start it again.");
    return checkPolicyLimits(policy, *rollout);
}

} // namespace

std::optional<Problem> checkEmergency(const Store &store, const Policy &policy, const QByteArray &client,
                                      const Person &person)
{
    // The clients of an open node have no tokens, and may do everything.
    const Account account = store.accountOf(client);
    if (!account.isOfToken || account.isOfAdministrator() || namesClient(policy.emergency, client, person))
        return std::nullopt;
    return Problem{.status = 403,
                   .type = "forbidden",
                   .detail = "The policy \"" + policy.name + "\" does not allow \"" + client
                       + "\" to write in an emergency: ask an administrator"
                       + (policy.emergency.isEmpty() ? "." : ", or one of those that the policy names.")
                       + explainUnprovenName(policy.emergency, client),
                   .subtype = "no-emergency"};
}

std::optional<Problem> enforcePolicy(const Store &store, WriteRequest &write, const Person &person)
{
    const ResourcePath &path = write.document.path;
    const bool isOfApplication = path.kind() == ResourceKind::Application;
    const PolicyPointer policy = isOfApplication ? store.policyOf(path)
        : path.kind() == ResourceKind::Rollout   ? store.policyOf(path.subject())
                                                 : nullptr;
    if (isEmergency(write.fields)) {
        if (policy && isOfApplication)
            return checkEmergency(store, *policy, write.client, person);
        write.fields = fieldsWithReason(reasonIn(write.fields));
        if (isOfApplication && !write.isDeletion())
            write.fields += printRecordField(RecordTag::NoTurns, "1");
    }
    if (!policy)
        return std::nullopt;
    if (!isOfApplication) {
        write.addGuard(
            [policy](const Document &document, const Batch &) { return checkRolloutOfClient(*policy, document); });
        return std::nullopt;
    }
    if (const RecordPointer application = store.find(path))
        return refuseDirectWrite(*policy, *application, write.isDeletion(), write.document.text);
    // The application seems to be new, but this node may only be behind.
    write.asksLeader = true;
    write.addGuard([policy, isDeletion = write.isDeletion()](const Document &document,
                                                             const Batch &batch) -> std::optional<Problem> {
        const RecordPointer application = batch.current(document.path);
        if (!application || application->isTombstone())
            return std::nullopt;
        return refuseDirectWrite(*policy, *application, isDeletion, document.text);
    });
    return std::nullopt;
}

std::optional<Problem> enforcePolicy(const Store &store, const Record &restored)
{
    if (restored.pathKind() != ResourceKind::Application)
        return std::nullopt;
    const ResourcePath path = restored.path();
    const PolicyPointer policy = store.policyOf(path);
    const RecordPointer current = policy ? store.find(path) : RecordPointer();
    if (!current || !supersedes(restored, *current)
        || textHashOf(path, restored.body()) == textHashOf(path, current->body()))
        return std::nullopt;
    return refuseDirectWrite(*policy, *current, restored.isTombstone(), restored.body());
}

PolicyPointer policyOfUntestedCreation(const Store &store, const IsHostAlive &isAlive, const ResourcePath &path)
{
    const PolicyPointer policy = path.kind() == ResourceKind::Application ? store.policyOf(path) : nullptr;
    if (!policy || store.holds(path))
        return nullptr;
    const CountingServices counting(store, path, CountingServices::Purpose::Rollouts);
    const auto getsIt = [&counting](const Instance &instance) {
        return instance.isAlive() && instance.isTrusted && counting.includesHost(instance.path);
    };
    return std::ranges::any_of(instancesOf(store, isAlive, path), getsIt) ? policy : nullptr;
}

Problem refuseUntestedCreation(const Policy &policy, const ResourcePath &application)
{
    return protectedBy(
        policy, application, "needs-emergency",
        QByteArray("the live instances that use its name must not get it untested. Stop them, or create it with ")
            + howToWriteInEmergency);
}

Result<RolloutOptions, Problem> withWavesOfPolicy(const Policy *policy, RolloutOptions options)
{
    const RolloutOptions::Parameters &given = options.given;
    if (policy && !given.label) {
        options.waves.labels = given.waves.value_or(policy->waves).toStdString();
        options.waves.steps = given.waveSteps.value_or(policy->waveSteps).toStdString();
    }
    if (auto problem = policy ? checkWavesOfPolicy(*policy, options.waves) : std::nullopt)
        return *std::move(problem);
    if (options.waves.isEmpty() && (given.waveSteps || given.tolerateSites))
        return badParameter(given.waveSteps ? "wave_steps" : "tolerate_sites", "left out of a rollout without waves");
    return options;
}

std::optional<Problem> adaptToPolicy(const Policy &policy, const RolloutOptions::Parameters &chosen, Rollout &rollout)
{
    if (policy.metric && !rollout.isUrgent && std::ranges::count(rollout.metrics, *policy.metric) == 0)
        rollout.metrics.insert(rollout.metrics.begin(), *policy.metric);
    if (!chosen.bake && !rollout.isUrgent)
        rollout.bake = std::max(rollout.bake, policy.minBake);
    if (!chosen.maxUnavailable && rollout.maxUnavailable && exceedsUnavailable(policy, rollout))
        rollout.maxUnavailable = policy.maxUnavailable;
    return checkPolicyLimits(policy, rollout);
}

bool hasRestartLimit(const Store &store, const ResourcePath &application)
{
    const CountingServices counting(store, application, CountingServices::Purpose::Rollouts);
    bool hasBudget = false;
    forEachServiceUsing(store, application, [&](const ResourcePath &service) {
        hasBudget = hasBudget || (counting.includes(service) && restartBudgetOf(store, service));
    });
    const PolicyPointer policy = store.policyOf(application);
    return (policy && policy->maxUnavailable) || hasBudget;
}

} // namespace nesoi
