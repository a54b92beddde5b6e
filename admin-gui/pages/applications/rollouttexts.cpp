// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rollouttexts.h"

#include "models/agetext.h"
#include "models/hostmodel.h"

#include <QLocale>

#include <map>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Converts "/srv/shop/web1" to "shop/web1".
QString instanceName(const QByteArray &path)
{
    return QString::fromUtf8(path).section(u'/', 2);
}

QString firstInstanceNames(const QStringList &names)
{
    constexpr int maxNamed = 6;
    const QString named = names.mid(0, maxNamed).join(u", "_s);
    const int more = static_cast<int>(names.size()) - maxNamed;
    //: %1: names of hosts.
    return more > 0 ? RolloutTexts::tr("%1 and %Ln more", nullptr, more).arg(named) : named;
}

QStringList skippedHostTexts(const Rollout &rollout)
{
    //: %1: names of hosts.
    const QHash<QByteArray, QString> texts{{"dead", RolloutTexts::tr("Skipped because not alive: %1")},
                                           {"old-client", RolloutTexts::tr("Skipped because nesoi is too old: %1")},
                                           {"no-reload", RolloutTexts::tr("Skipped because it does not reload: %1")}};
    std::map<QByteArray, QStringList> namesByCause;
    for (const RolloutHost &host : rollout.skipped)
        namesByCause[host.cause] << instanceName(host.path);
    QStringList lines;
    for (const auto &[cause, names] : namesByCause)
        lines << texts.value(cause, RolloutTexts::tr("Skipped: %1")).arg(firstInstanceNames(names));
    return lines;
}

QString takeBackText(const Rollout &rollout, const SortedTable<HostRow> &hosts)
{
    RolloutHost failure = rollout.failure.value_or(RolloutHost());
    // The leader may have seen only that the host was gone. The host knows why.
    const QByteArrayList parts = failure.path.split('/');
    const qsizetype row = hosts.find({parts.value(2), parts.value(3)});
    const ApplicationUse *use = row < 0 ? nullptr : hosts.at(row).useOf(rollout.candidate.path.name());
    if (use && use->refusedVersion == rollout.startedAt)
        failure = {failure.path, use->cause, use->detail};
    //: %1: name of a host; %2: a sentence about it, such as "Its check fails since the change."
    return RolloutTexts::tr("%1 has failed. %2")
        .arg(instanceName(failure.path), instanceFailureText(failure.cause, failure.detail));
}

RolloutTexts rolloutStateTexts(const Rollout &rollout, const SortedTable<HostRow> &hosts)
{
    const QString step = QLocale().toString(rollout.step);
    const QString steps = QLocale().toString(qsizetype(rollout.steps.size()));
    const QString unchanged = RolloutTexts::tr("The rollout has not changed the application.");
    QStringList names;
    for (const ResourcePath &host : rollout.steps.at(size_t(rollout.step - 1)))
        names << instanceName(host.text());
    switch (rollout.state) {
    case RolloutState::Running:
        return {.state = RolloutTexts::tr("Rollout in step %1 of %2").arg(step, steps),
                //: %1: names of hosts; %2: a duration, such as "30 s".
                .details = {RolloutTexts::tr("In this step: %1. Bake time: %2.")
                                .arg(firstInstanceNames(names), durationText(double(rollout.bake) / 1e6))}};
    case RolloutState::Promoting:
        //: State of a rollout: its change is about to be stored for all instances.
        return {RolloutTexts::tr("Being promoted")};
    case RolloutState::Promoted:
        //: State of a rollout: its change was stored for all instances.
        return {.state = RolloutTexts::tr("Promoted"), .details = {RolloutTexts::tr("The change was stored.")}};
    case RolloutState::TakenBack:
        //: State of a rollout: an instance has failed, so the change was withdrawn.
        return {RolloutTexts::tr("Taken back in step %1 of %2").arg(step, steps),
                takeBackText(rollout, hosts),
                {unchanged}};
    case RolloutState::Aborted:
        return {.state = RolloutTexts::tr("Aborted in step %1 of %2").arg(step, steps), .details = {unchanged}};
    case RolloutState::Superseded:
        break;
    }
    return {.state = RolloutTexts::tr("Superseded in step %1 of %2").arg(step, steps),
            .details = {RolloutTexts::tr("Another change of the application has ended the rollout.")}};
}

} // namespace

RolloutTexts RolloutTexts::of(const RolloutWatch::Reading &reading, const SortedTable<HostRow> &hosts)
{
    using enum RolloutWatch::Status;
    if (reading.status == Unread)
        return {tr("Reading the rollout…")};
    if (reading.status == Unsupported)
        return {.state = tr("This node is too old for rollouts and schemas"),
                .details = {tr("Upgrade all members to use them.")}};
    if (reading.status != Read)
        return {tr("The rollout cannot be read"),
                reading.status == Failed ? reading.failure : tr("Your token may not read it.")};
    if (!reading.rollout)
        return {.state = tr("No rollout yet"),
                .details = {tr("To try a change on a few instances first, edit the configuration and choose "
                               "“Roll Out…” instead of “Save…”.")}};
    const Rollout &rollout = *reading.rollout;
    RolloutTexts texts = rolloutStateTexts(rollout, hosts);
    //: About a rollout. %1: name of a token, or an address; %2: date and time.
    texts.details << tr("Started by %1, %2.").arg(QString::fromUtf8(rollout.client), timeText(rollout.startedAt));
    if (!rollout.reason.isEmpty())
        texts.details << tr("Reason: %1").arg(QString::fromUtf8(rollout.reason));
    texts.details << skippedHostTexts(rollout);
    return texts;
}

} // namespace nesoi
