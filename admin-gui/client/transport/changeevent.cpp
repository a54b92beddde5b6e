// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/changeevent.h"

#include "client/transport/timeparser.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// In the order of ChangeEvent::Kind.
constexpr std::array<QByteArrayView, 5> eventNames{"created", "replaced", "deleted", "expired", "revived"};

std::optional<ChangeEvent::Kind> kindOf(QByteArrayView event)
{
    const auto name = std::ranges::find(eventNames, event);
    if (name == eventNames.end())
        return std::nullopt;
    return static_cast<ChangeEvent::Kind>(name - eventNames.begin());
}

} // namespace

QString eventName(ChangeEvent::Kind kind)
{
    return QString::fromLatin1(eventNames.at(static_cast<size_t>(kind)));
}

std::optional<ChangeEvent> parseChangeEvent(QByteArrayView event, const QByteArray &data)
{
    return parseChangeEvent(event, QJsonDocument::fromJson(data).object());
}

std::optional<ChangeEvent> parseChangeEvent(QByteArrayView event, const QJsonObject &object)
{
    const auto kind = kindOf(event);
    if (!kind)
        return std::nullopt;
    auto path = ResourcePath::fromKnownRecordText(object.value("path"_L1).toString().toUtf8());
    const auto updatedAt = parseTime(object.value("updated_at"_L1).toString().toLatin1());
    if (!path || !updatedAt)
        return std::nullopt;
    return ChangeEvent{*kind, *std::move(path), *updatedAt, object.value("etag"_L1).toString().toLatin1()};
}

} // namespace nesoi
