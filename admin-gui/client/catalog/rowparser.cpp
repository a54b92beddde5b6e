// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/rowparser.h"

#include "client/transport/timeparser.h"
#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QJsonObject objectOf(QByteArrayView json)
{
    return QJsonDocument::fromJson(QByteArray::fromRawData(json.data(), json.size())).object();
}

qint64 timeIn(const QJsonObject &object, QLatin1StringView key)
{
    return parseTime(object.value(key).toString().toLatin1()).value_or(0);
}

/// Returns 0 if this is no version of an application.
qint64 versionOfApplication(const QString &path, const QJsonValue &version)
{
    const std::string text = version.toString().toStdString();
    return isVersionOfApplication(path.toStdString(), text) ? parseTime(text).value_or(0) : 0;
}

QList<ApplicationUse> parseUses(const QJsonObject &host)
{
    const QJsonObject used = host.value(QLatin1StringView(host_attribute::used)).toObject();
    const QJsonObject refused = host.value(QLatin1StringView(host_attribute::refused)).toObject();
    QStringList paths = used.keys() + refused.keys();
    paths.removeDuplicates();
    QList<ApplicationUse> uses;
    for (const QString &key : std::as_const(paths)) {
        const QJsonObject refusal = refused.value(key).toObject();
        const ApplicationUse use{key.section(u'/', 2).toUtf8(), versionOfApplication(key, used.value(key)),
                                 versionOfApplication(key, refusal.value("version"_L1)), parseHostFailure(refusal)};
        if (use.version != 0 || use.refusedVersion != 0)
            uses.append(use);
    }
    return uses;
}

} // namespace

RolloutHost parseHostFailure(const QJsonObject &object)
{
    return object.isEmpty() ? RolloutHost()
                            : RolloutHost::parse(parseResponse(QJsonDocument(object).toJson().toStdString()));
}

std::optional<HostRow> parseHostRow(const QByteArray &service, QByteArrayView json)
{
    const QJsonObject object = objectOf(json);
    HostRow row{.service = service, .name = object.value("name"_L1).toString().toLatin1()};
    if (row.name.isEmpty())
        return std::nullopt;
    row.updatedAt = timeIn(object, "updated_at"_L1);
    row.ttl = object.value("ttl"_L1).toDouble();
    row.endpoints = QJsonDocument(object.value("endpoints"_L1).toObject()).toJson(QJsonDocument::Compact);
    const QJsonArray labels = object.value("labels"_L1).toArray();
    for (const auto &label : labels) {
        if (label.isString())
            row.labels.append(label.toString().toUtf8());
    }
    row.uses = parseUses(object);
    row.isMaster = object.value("master"_L1).toBool();
    row.isRead = true;
    return row;
}

std::optional<HookRow> parseHookRow(const QByteArray &path, QByteArrayView json)
{
    const QJsonObject object = objectOf(json);
    HookRow row{.path = path, .endpoint = object.value("endpoint"_L1).toString().toUtf8()};
    if (row.endpoint.isEmpty() || !ResourcePath::fromKnownRecordText(path))
        return std::nullopt;
    row.failures = object.value("failures"_L1).toInt();
    const QJsonValue status = object.value("last_status"_L1);
    row.lastStatus = status.isDouble() ? QByteArray::number(status.toInt()) : status.toString().toLatin1();
    row.lastDelivery = timeIn(object, "last_delivery"_L1);
    row.nextTry = timeIn(object, "next_try"_L1);
    row.isFailing = object.value("failing"_L1).toBool();
    row.hasSecret = object.value("secret"_L1).toBool();
    row.isRead = true;
    return row;
}

} // namespace nesoi
