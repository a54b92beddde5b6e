// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/metricgate.h"

#include "resource/document.h"

#include <algorithm>
#include <cmath>

namespace nesoi
{

namespace
{

constexpr qsizetype maxMetricNameBytes = 64;
constexpr qsizetype maxMetricQueryBytes = 2000;

bool hasUnknownPlaceholder(QByteArray query)
{
    for (const QByteArrayView known :
         {MetricGate::candidatesPlaceholder, MetricGate::othersPlaceholder, MetricGate::elapsedPlaceholder})
        query.replace(known, " ");
    return query.contains("{{");
}

} // namespace

Result<MetricGate, QByteArray> MetricGate::make(const QByteArray &name, const QByteArray &query,
                                                const QByteArray &limit)
{
    if (query.trimmed().isEmpty() || query.size() > maxMetricQueryBytes || !isOneLineOfUtf8(query.simplified()))
        return QByteArray("A metric needs a PromQL query of at most 2000 bytes, without control characters.");
    if (hasUnknownPlaceholder(query))
        return QByteArray(
            "The query of a metric has only the placeholders {{candidates}}, {{others}} and {{elapsed}}.");
    bool isNumber = false;
    const double number = limit.toDouble(&isNumber);
    const bool isInRange = number == 0 || (std::abs(number) >= 1e-15 && std::abs(number) <= 1e15); // NaN is not.
    if (!isNumber || !isInRange)
        return QByteArray("A metric needs a limit: the highest value that is good, such as 0.01.");
    if (name.size() > maxMetricNameBytes || !isOneLineOfUtf8(name))
        return QByteArray("The name of a metric must be one line of at most 64 bytes.");
    return MetricGate{name.isEmpty() ? "metric" : name, query, number};
}

Result<MetricGate, QByteArray> MetricGate::parse(const ConfigValue &object)
{
    const auto isKnown = [](const ConfigValue &member) {
        return member.key == "limit"
            ? member.type == ConfigValue::Type::Number
            : member.type == ConfigValue::Type::String && (member.key == "name" || member.key == "query");
    };
    if (object.type != ConfigValue::Type::Object || !std::ranges::all_of(object.children, isKnown))
        return QByteArray("A metric is an object with the string `query`, the number `limit`, and perhaps a `name`.");
    return make(toByteArray(object.at("name").text), toByteArray(object.at("query").text),
                toByteArray(object.at("limit").text));
}

QByteArray MetricGate::print() const
{
    return R"({"limit":)" + QByteArray::number(limit, 'g', 15) + R"(,"name":)" + jsonString(name) + R"(,"query":)"
        + jsonString(query) + '}';
}

} // namespace nesoi
