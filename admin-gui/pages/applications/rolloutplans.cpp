// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutplans.h"

#include "client/catalog/catalogrows.h"
#include "client/jobs/applicationfile.h"
#include "store/entitytag.h"

namespace nesoi
{

namespace
{

bool triesCandidate(const HostRow &host, const Rollout &rollout)
{
    const ApplicationUse *use = host.useOf(rollout.candidate.path.name());
    return use && use->version == rollout.startedAt;
}

/// action: the last part of the route. condition: the parameter that names the rollout or the proposal.
Plan rolloutActionPlan(const ResourcePath &application, const char *action, const ApiRequest::Query &condition,
                       const QByteArray &text, const ResourceSnapshot &seen)
{
    Plan plan = writePlan(application, text, seen);
    plan.isIndivisible = true;
    plan.request = [action, condition](const PlanItem &item) {
        if (item.policy) // A policy allows no early promotion, but an emergency may write the candidate.
            return makeWriteRequest(item.path, item.text, item.before.etag, item.before.text);
        return ApiRequest{.method = ApiRequest::Method::Post,
                          .path = item.path.part(ResourceKind::Rollout).text() + '/' + action,
                          .query = condition};
    };
    plan.doneText = [](int) { return QString(); }; // The tab says what becomes of it.
    return plan;
}

} // namespace

Plan RolloutPlans::judge(const RolloutProposal &proposal, bool approves, const QByteArray &candidate,
                         const ResourceSnapshot &now)
{
    const ResourcePath &path = proposal.candidate.path;
    Plan plan = rolloutActionPlan(path, approves ? "approve" : "reject", {{"proposal", proposal.id}}, candidate, now);
    //: %1: path of an application.
    plan.title = (approves ? tr("Approve the change of %1") : tr("Reject the change of %1"))
                     .arg(QString::fromLatin1(path.text()));
    plan.button = approves ? tr("Approve") : tr("Reject");
    plan.verdict = approves ? tr("The rollout starts as soon as the change has all its approvals.")
                            : tr("The proposal ends, and its author sees your reason.");
    plan.needsReason = plan.hidesTexts = !approves;
    return plan;
}

Plan RolloutPlans::promote(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now)
{
    Plan plan = rolloutActionPlan(rollout.candidate.path, "promote", {{"version", rollout.version()}}, candidate, now);
    plan.isPromotion = true;
    plan.title = tr("Promote the rollout of %1").arg(QString::fromLatin1(rollout.candidate.path.name()));
    //: Ends a rollout early and gives its change to all instances.
    plan.button = tr("Promote");
    plan.reaches = [rollout](const HostRow &host) { return !triesCandidate(host, rollout); };
    plan.notes << tr("All instances get the change at once. It will no longer be rolled back if one of them fails.");
    return plan;
}

Plan RolloutPlans::abort(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now)
{
    // The instances go from the candidate to the application.
    Plan plan = rolloutActionPlan(rollout.candidate.path, "abort", {{"version", rollout.version()}}, now.text,
                                  {candidate, now.etag});
    plan.title = tr("Abort the rollout of %1").arg(QString::fromLatin1(rollout.candidate.path.name()));
    plan.button = tr("Abort Rollout");
    plan.reaches = [rollout](const HostRow &host) { return triesCandidate(host, rollout); };
    plan.verdict = tr("Only the instances that are trying the change are rolled back. The application stays as it is.");
    if (rollout.maxUnavailable) // Compat(0.2.0): without it, all instances return at once.
        plan.notes << tr("Healthy instances are rolled back in batches, so that the service stays available.");
    return plan;
}

Plan RolloutPlans::hurry(const ResourcePath &application, const ResourceSnapshot &seen, const QStringList &risks)
{
    //: %1: path of an application.
    Plan plan{.title = tr("Hurry the change of %1").arg(QString::fromLatin1(application.text())),
              .paths = {application}};
    plan.button = tr("Give It to All Now");
    plan.verdict = tr("All instances get the stored version at once, so the service may be interrupted. This is an "
                      "emergency write.");
    plan.needsReason = plan.hidesTexts = plan.isIndivisible = true;
    plan.doneText = [](int) { return QString(); }; // The tab says what becomes of it.
    plan.decide = [seen, risks](const PlanStep &step) {
        if (!isSameEtag(step.now().etag, seen.etag))
            return step.refuse(tr("This resource has been changed in the meantime."));
        for (const QString &risk : risks)
            step.warn(risk);
        step.write(step.now().text);
    };
    plan.request = [](const PlanItem &item) {
        ApiRequest request = makeWriteRequest(item.path, item.text, item.before.etag, item.before.text);
        request.isEmergency = true;
        return request;
    };
    return plan;
}

} // namespace nesoi
