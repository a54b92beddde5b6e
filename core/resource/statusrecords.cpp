// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/statusrecords.h"

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"

#include <QDateTime>

#include <algorithm>

namespace nesoi
{

namespace
{

std::optional<InstanceState> parseReportedState(QByteArrayView name)
{
    using enum InstanceState;
    const auto state = parseEnumName<InstanceState>(instanceStateNames, asStd(name));
    return state == Serving || state == Unhealthy || state > Stopped ? std::nullopt : state;
}

} // namespace

Result<Document, Problem> parseHealthDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    constexpr qsizetype maxDetailSize = 300;
    auto object = parseCanonicalObject(body, limits.maxDepth);
    if (!object)
        return object.error();
    // Compat(0.4.0): Its nodes take every report for a failure, but refuse one without `detail`.
    const JsonMember *state = object->find("detail") ? nullptr : object->find(host_attribute::state);
    if (state && !parseReportedState(state->string))
        return wrongType(host_attribute::state, "waiting, starting, restarting, crashed or stopped");
    const char *sentence = state ? "reason" : "detail";
    const JsonMember *detail = object->find(sentence);
    if (!detail)
        return missingMember(sentence, state ? "why the instance is in this state" : "why the health check is failing");
    if (detail->string.isEmpty() || detail->string.size() > maxDetailSize || !isOneLineOfUtf8(detail->string))
        return wrongType(sentence, "one line of 1 to 300 bytes");
    for (const char *key : {"duration_ms", "ttl"}) {
        if (const JsonMember *number = object->find(key); number && number->text.toLongLong() <= 0)
            return wrongType(key, "an integer above 0, or be left out");
    }
    return printDocument(path, *std::move(object));
}

Result<Document, Problem> parseAcknowledgementDocument(const ResourcePath &path, QByteArrayView body,
                                                       const DocumentLimits &limits, const DocumentContext &)
{
    constexpr qsizetype timeSize = 26;
    auto object = parseCanonicalObject(body, limits.maxDepth);
    if (!object)
        return object.error();
    const auto isTime = [](const QByteArray &text) {
        return text.size() == timeSize && text[10] == ' '
            && QDateTime::fromString(QString::fromLatin1(text) + u'Z', Qt::ISODateWithMs).isValid();
    };
    if (const JsonMember *until = object->find("until"); until && !isTime(until->string))
        return wrongType("until", "the `since` of an entry in the status, or be left out");
    return printDocument(path, *std::move(object));
}

InstanceState stateOfHealthReport(QByteArrayView text)
{
    const QByteArrayView quoted = topLevelMember(text, host_attribute::state);
    if (quoted.size() < 2 || !topLevelMember(text, "detail").isNull())
        return InstanceState::Unhealthy;
    return parseReportedState(quoted.sliced(1).chopped(1)).value_or(InstanceState::Unhealthy);
}

bool isInterruptedInstance(QByteArrayView text)
{
    return !topLevelMember(text, host_attribute::interrupted).isNull();
}

bool isUnplannedStop(QByteArrayView text)
{
    return topLevelMember(text, host_attribute::unplanned) == QByteArrayView("true");
}

qint64 timeBefore(qint64 time, QByteArrayView text, QByteArrayView key)
{
    return time - 1000 * std::clamp<qint64>(topLevelMember(text, key).toLongLong(), 0, time / 1000);
}

qint64 ttlOfHealthReport(QByteArrayView text)
{
    const qint64 maxSeconds = hasExited(stateOfHealthReport(text)) ? 3600 : 300;
    const qint64 seconds = topLevelMember(text, "ttl").toLongLong();
    return (seconds > 0 ? std::min(seconds, maxSeconds) : maxSeconds) * 1'000'000;
}

} // namespace nesoi
