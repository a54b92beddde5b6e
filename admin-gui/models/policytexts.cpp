// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/policytexts.h"

#include <QLocale>

#include <set>

namespace nesoi
{

namespace
{

QString clientsText(const QByteArrayList &clients)
{
    return QString::fromUtf8(clients.join(", "));
}

} // namespace

QStringList PolicyTexts::rulesBeyond(const Policy &policy, const Policy &other)
{
    QByteArrayList lost;
    for (const PolicyField &field : policyFields()) {
        if (field.findLoss(policy, other))
            lost << field.name;
    }
    const bool changesBypasses = lost.removeOne("emergency") || lost.contains("covers");
    QStringList rules;
    const auto add = [&rules, &lost](const char *field, const QString &text) {
        if (lost.removeOne(field))
            rules << text;
    };
    const auto limit = [&add](const char *field, std::optional<InstanceShare> share, const QString &text) {
        add(field, text.arg(QString::fromStdString(share.value_or(InstanceShare()).toText())));
    };
    add("covers", tr("Each change needs a rollout."));
    //: %1: paths of services, such as /srv/prod-*.
    add("services",
        tr("Only the instances in %1 count for rollouts and reverts.")
            .arg(QString::fromUtf8(policy.services.join(", "))));
    add("approvals", tr("Each change needs %Ln approval(s).", nullptr, policy.approvals));
    //: %1: names of tokens or people.
    add("approvers", tr("Only %1 may approve.").arg(clientsText(policy.approvers)));
    add("min_bake", tr("The bake time is at least %L1 s.").arg(double(policy.minBake) / 1e6));
    //: Here and in the next two texts, %1 is a number of instances or a percentage.
    limit("max_first_step", policy.maxFirstStep, tr("The first step is limited to %1."));
    limit("max_unavailable", policy.maxUnavailable, tr("Unavailable instances are limited to %1."));
    limit("max_tolerate", policy.maxTolerate, tr("Tolerated failures are limited to %1."));
    const QByteArray groups = policy.waveSteps.isEmpty() ? QByteArray() : QByteArray(" (" + policy.waveSteps + ')');
    add("waves",
        //: %1: labels of sites, such as "eu,us".
        tr("Rollouts have the waves %1.").arg(QString::fromUtf8(QByteArray(policy.waves + groups))));
    const MetricGate metric = policy.metric.value_or(MetricGate());
    add("metric",
        tr("The metric “%1” must not exceed %2.")
            .arg(QString::fromUtf8(metric.name), QLocale().toString(metric.limit)));
    add("forbid_untested", tr("Untested changes are forbidden."));
    add("auto_revert", tr("A version that most instances refuse is reverted."));
    //: The floor is the share of a service's hosts that discovery keeps listing, even if they have expired.
    add("floor", tr("The floor is %1 percent.").arg(policy.floor));
    //: %1: a number of instances or a percentage.
    limit("restart_budget", policy.restartBudget, tr("The restart budget is %1."));
    for (const QByteArray &field : std::as_const(lost)) // It has no sentence above.
        rules << QString::fromLatin1(field);
    if (changesBypasses)
        rules << (policy.emergency.isEmpty()
                      ? tr("Only administrators may bypass the policy.")
                      : tr("Only administrators and %1 may bypass the policy.").arg(clientsText(policy.emergency)));
    return rules;
}

QString PolicyTexts::describe(const Policy &policy)
{
    return tr("The policy “%1” protects this application.").arg(QString::fromUtf8(policy.name)) + u'\n'
        + rulesBeyond(policy, {}).join(u'\n');
}

QString PolicyTexts::mainRule(const Policy &policy)
{
    if (policy.restartBudget) {
        const QString budget = QString::fromStdString(policy.restartBudget->toText());
        //: What a policy requires, in very few words. The restart budget is a number of instances or a percentage.
        return policy.floor == 0 ? tr("Budget %1").arg(budget)
                                 : tr("%1% floor, budget %2").arg(QString::number(policy.floor), budget);
    }
    if (policy.coversServices())
        //: Here and in the next two texts: what a policy requires, in very few words.
        return tr("%1% floor").arg(policy.floor);
    return policy.approvals > 0 ? tr("%Ln approval(s)", nullptr, policy.approvals) : tr("Rollouts");
}

QStringList PolicyTexts::losses(const std::optional<PolicySet> &stored, const PolicySet::Texts &changes)
{
    if (!stored)
        return {tr("The other policies have not been read, so it is not known whether protection is lost.")};
    const PolicySet changed = stored->with(changes);
    const QByteArrayList scopes = stored->scopes() + changed.scopes();
    QStringList losses;
    for (const QByteArray &scope : std::set(scopes.begin(), scopes.end())) {
        const Policy *before = stored->find(scope);
        const Policy *after = changed.find(scope);
        if (!before)
            continue;
        const QString path = QString::fromUtf8(scope);
        if (const QStringList rules = rulesBeyond(*before, after ? *after : Policy()); !rules.isEmpty())
            //: %1: a path such as /app/prod-*. %3: sentences such as "Each change needs 2 approvals."
            losses << tr("%1 loses these rules of the policy “%2”: %3")
                          .arg(path, QString::fromUtf8(before->name), rules.join(u' '));
        if (const QString dropped = after ? clientsText(clientsBeyond(before->emergency, after->emergency)) : QString();
            !dropped.isEmpty())
            //: %1: names of tokens or people. %2: a path such as /app/prod-*.
            losses << tr("%1 may no longer change %2 in an emergency.").arg(dropped, path);
    }
    return losses;
}

} // namespace nesoi
