// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/instancerow.h"

#include "client/catalog/rowparser.h"
#include "client/transport/timeparser.h"
#include "common/api/rollouts/rolloutwaves.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>

#include <algorithm>

namespace nesoi
{

InstanceRow InstanceRow::parse(const QJsonObject &object, const QByteArray &application)
{
    const auto text = [](const QJsonValue &value) { return value.toString().toStdString(); };
    const auto time = [](const QJsonValue &value) { return parseTime(value.toString().toLatin1()).value_or(0); };
    const QJsonValue use = object[u"applications"][QLatin1StringView(application)];
    const QJsonObject conditions = object[u"conditions"].toObject();
    InstanceRow row{.name = object[u"host"].toString().section(u'/', 2),
                    .state = parseEnumName<InstanceState>(instanceStateNames, text(object[u"state"])),
                    .since = time(object[u"since"]),
                    .reasons = {object[u"reason"].toString()},
                    .hasConditions = !conditions.isEmpty(),
                    .isOutOfService = object[u"out_of_service"].toBool(),
                    .isTrusted = use[u"trusted"].toBool(),
                    .version = time(use[u"version"]),
                    .storedVersion = time(use[u"stored_version"]),
                    .refusedVersion = time(use[u"refused"][u"version"]),
                    .refusal = parseHostFailure(use[u"refused"].toObject()),
                    .turn = parseEnumName<TurnState>(turnStateNames, text(use[u"turn"])),
                    .waitCause = parseEnumName<WaitCause>(waitCauseNames, text(use[u"waiting"]))};
    if (const auto *status = std::ranges::find(versionStatusNames, text(use[u"status"]));
        status != versionStatusNames.end())
        row.status = VersionStatus(status - versionStatusNames.begin());
    const QJsonArray labels = object[u"labels"].toArray();
    for (const auto &label : labels)
        row.labels << label.toString().toUtf8();
    for (const auto &condition : conditions)
        row.reasons << condition.toString();
    row.reasons.removeAll(QString());
    return row;
}

QString InstanceRow::siteIn(const WaveLabels &waves) const
{
    return waves.entries.empty() ? QString::fromUtf8(labels.value(0))
                                 : QString::fromStdString(waves.siteOf(labels).label);
}

QStringList findLostSites(const QList<InstanceRow> &instances,
                          const std::function<QString(const InstanceRow &)> &siteOf)
{
    QMap<QString, bool> isAlive;
    for (const InstanceRow &row : instances) {
        if (const QString site = siteOf(row);
            !site.isEmpty() && row.state != InstanceState::Stopped && !row.isOutOfService)
            isAlive[site] |= !row.isDead() && row.state != InstanceState::Unhealthy;
    }
    return isAlive.keys(false);
}

} // namespace nesoi
