// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/scripts/script.h"

#include <QByteArrayList>

#include <algorithm>
#include <cmath>

namespace nesoi::simulation
{

namespace
{

QByteArray describeProgram(const Script &script)
{
    QByteArray text = "start " + inSeconds(script.startTime);
    if (script.stopTime > 0)
        text += ", stop " + inSeconds(script.stopTime);
    if (script.program == Script::Program::Worker)
        text += ", recycles every " + inSeconds(script.period);
    if (script.isJob())
        text += ", a job of " + inSeconds(script.workTime) + " every " + inSeconds(script.period);
    if (script.isJob() && script.restartsOnChange)
        text += " that restarts on a change";
    if (script.exitsWithoutDatabase)
        text += ", exits without its database";
    if (!script.hasHealthCheck)
        text += ", no health check";
    return text;
}

QByteArray describeConfig(const Script::Config &config)
{
    constexpr std::array flaws{"is good", "cannot start", "stalls", "causes errors", "crashes", "fails"};
    QByteArray text = config.application == Script::Shop ? " of shop" : " of flags";
    if (config.address > 0)
        text += " with address " + QByteArray::number(config.address);
    if (config.newestCode > 0)
        text += " for code " + QByteArray::number(config.oldestCode) + ".." + QByteArray::number(config.newestCode);
    text += QByteArray(", which ") + flaws.at(size_t(config.flaw));
    return config.flaw < Script::Flaw::Crashes ? text : text + " after " + inSeconds(config.flawDelay);
}

} // namespace

QByteArray inSeconds(VirtualTime time)
{
    return QByteArray::number(std::trunc(double(time) / (100 * millisecond)) / 10) + " s";
}

VirtualTime Script::restartTime(VirtualTime start) const
{
    return isJob() ? period : ttl + drain + std::min(stopTime, maxStopTime) + start;
}

QByteArray Script::describe() const
{
    QByteArray text = QByteArray::number(instances) + " instances in " + QByteArray::number(sites) + " sites, "
        + describeProgram(*this) + ", ttl " + inSeconds(ttl) + ", probation " + inSeconds(probation) + ", budget "
        + QByteArray::number(budget) + "%, load " + QByteArray::number(load) + ", database share "
        + QByteArray::number(databaseShare);
    if (masterShare > 0)
        text += ", a master";
    if (probeTime > 0)
        text += ", liveness probe after " + inSeconds(probeTime);
    return text;
}

QByteArray Script::describe(const Event &event) const
{
    constexpr std::array actions{"write",
                                 "emergency write",
                                 "undo to",
                                 "rollout",
                                 "rotation",
                                 "database failure in sites",
                                 "maintenance of",
                                 "kill",
                                 "replace",
                                 "mute",
                                 "lose the node of site",
                                 "cut off site",
                                 "stop",
                                 "scale out beside",
                                 "scale in",
                                 "full disk on",
                                 "deploy",
                                 "deploy of new code",
                                 "new hosts in the template",
                                 "starts last",
                                 "the new address opens",
                                 "the old address closes"};
    QByteArray text = actions.at(size_t(event.action));
    for (const size_t target : event.targets)
        text += ' ' + QByteArray::number(target);
    if (event.isChange())
        return text + describeConfig(configs.at(event.targets.front()));
    return event.length > 0 ? text + " for " + inSeconds(event.length) : text;
}

QByteArray Script::describe(const Episode &episode) const
{
    constexpr qsizetype maxEvents = 6;
    QByteArrayList texts;
    for (const Event &event : events) {
        if (event.time >= episode.begin && event.time < episode.end)
            texts.append("at " + inSeconds(event.time) + ' ' + describe(event));
    }
    return episode.kind + " (" + texts.mid(0, maxEvents).join("; ") + (texts.size() > maxEvents ? "; ...)" : ")");
}

} // namespace nesoi::simulation
