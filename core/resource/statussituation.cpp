// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/statussituation.h"

namespace nesoi
{

std::optional<StatusSituation> situationOfEntry(const QJsonObject &entry)
{
    if (const QJsonValue name = entry[u"situation"]; name.isString())
        return parseStatusSituation(name.toString().toStdString());

    // Compat(0.5.0): Such nodes name no situation. Their details show those that the console and other nodes need.
    using enum StatusSituation;
    const QJsonObject details = entry[u"details"].toObject();
    if (details.contains(u"application") && !details.contains(u"wait_cause"))
        return AfterChange;
    if (details.contains(u"application") && !details.contains(u"deleted_at"))
        return details[u"wait_cause"].toString() == u"missing" ? ApplicationMissing : ApplicationUnusable;
    if (details.contains(u"obstacle"))
        return situationOfObstacle(details[u"obstacle"].toString().toStdString());
    if (details.contains(u"approvals") && details[u"approved"].toInt() >= details[u"approvals"].toInt())
        return Approved;
    const bool isOfWrite = details[u"cause"].toString() == u"write" && !details.contains(u"suspected");
    if (isOfWrite && details.contains(u"restart_budget"))
        return HeldWriteFailing;
    if (isOfWrite)
        return details.contains(u"count") ? WriteFailing : WriteFailed;
    const std::initializer_list<std::pair<QStringView, StatusSituation>> signs{{u"deleted_at", ApplicationGone},
                                                                               {u"restart_budget", Held},
                                                                               {u"suspected", SecondTrial},
                                                                               {u"rollout_state", Urgent},
                                                                               {u"upgraded", Upgraded},
                                                                               {u"voters", VotersUnreachable},
                                                                               {u"voter", Voter},
                                                                               {u"memory", MemoryLow}};
    for (const auto &[key, situation] : signs) {
        if (details.contains(key))
            return situation;
    }
    return Usual;
}

std::optional<StatusSituation> situationOfObstacle(const std::string &obstacle)
{
    return parseStatusSituation("blocked-by-" + obstacle);
}

} // namespace nesoi
