// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulquery.h"

#include "common/values/jsonsyntax.h"
#include "discovery/consulservice.h"
#include "resource/canonicaljson.h"
#include "rest/read.h"
#include "store/hash128.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// A path that ends in a slash is followed by an argument.
constexpr auto consulEndpoints = [] {
    using enum ConsulQuery::Endpoint;
    return std::to_array<std::pair<QByteArrayView, ConsulQuery::Endpoint>>({
        {"/v1/health/service/", ServiceHealth},
        {"/v1/health/checks/", ServiceChecks},
        {"/v1/health/state/", ChecksInState},
        {"/v1/health/node/", NodeChecks},
        {"/v1/catalog/services", Services},
        {"/v1/catalog/service/", Service},
        {"/v1/catalog/nodes", Nodes},
        {"/v1/catalog/node/", Node},
        {"/v1/kv/", Keys},
        {"/v1/catalog/datacenters", Datacenters},
        {"/v1/agent/self", Agent},
        {"/v1/status/leader", Leader},
        {"/v1/status/peers", Peers},
    });
}();

Problem unsupportedInView(QByteArray detail)
{
    return {400, "consul-unsupported", std::move(detail)};
}

Problem unknownConsulPath(const QByteArray &path)
{
    if (path.startsWith("/v1/session/"))
        return unsupportedInView("Nesoi has no sessions and locks: elect a master with `nesoi run --elect`.");
    QByteArrayList paths;
    for (const auto &[known, endpoint] : consulEndpoints)
        paths.append(known.toByteArray() + (known.endsWith('/') ? "…" : ""));
    return unsupportedInView("Nesoi supports only a part of Consul's API: use one of " + paths.join(", ") + '.');
}

/// Parses a duration as Go writes it, such as "1m30s" or "500ms". One that is 0 or too long becomes maxWait.
std::optional<std::chrono::milliseconds> parseGoDuration(const QByteArray &text)
{
    static const QRegularExpression part(u"\\G([0-9]{1,18}(?:\\.[0-9]{0,18})?)(ns|us|µs|ms|s|m|h)"_s);
    static const std::map<QString, double> unitMs{{u"ns"_s, 1e-6}, {u"us"_s, 1e-3}, {u"µs"_s, 1e-3}, {u"ms"_s, 1},
                                                  {u"s"_s, 1e3},   {u"m"_s, 60e3},  {u"h"_s, 3600e3}};
    const QString all = QString::fromUtf8(text);
    std::chrono::duration<double, std::milli> sum{};
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : part.globalMatch(all)) {
        sum += decltype(sum)(match.capturedView(1).toDouble() * unitMs.at(match.captured(2)));
        end = match.capturedEnd();
    }
    if (end < all.size() && text != "0")
        return std::nullopt;
    return sum.count() > 0 && sum < maxWait ? std::chrono::ceil<std::chrono::milliseconds>(sum) : maxWait;
}

bool isOneOf(QByteArrayView text, std::initializer_list<QByteArrayView> texts)
{
    return std::ranges::find(texts, text) != texts.end();
}

/// Returns why the view refuses a parameter that has no member in ConsulQuery.
std::optional<Problem> checkOtherParameter(const QByteArray &name, const QByteArray &value)
{
    // Consul ignores unknown parameters, too. But these would select other instances or keys.
    if (value.isEmpty() || !isOneOf(name, {"dc", "ns", "partition", "peer", "sameness-group", "filter", "node-meta"}))
        return std::nullopt;
    if ((name == "dc" && value == consulDatacenter) || (isOneOf(name, {"ns", "partition"}) && value == "default"))
        return std::nullopt;
    if (name == "dc")
        return unsupportedInView("Nesoi is one datacenter: leave out ?dc, or use dc1.");
    if (name == "filter" || name == "node-meta")
        return unsupportedInView("Nesoi does not evaluate ?" + name
                                 + ": use ?tag and ?passing, or filter in the client.");
    return unsupportedInView("Nesoi does not support the parameter ?" + name + " of Consul's API: leave it out.");
}

std::optional<Problem> parseBlockingParameters(ConsulQuery &query, const Target &target)
{
    const QByteArray index = target.value("index").value_or(QByteArray());
    bool isNumber = true;
    if (!index.isEmpty() && index != "-1") // Spring begins with -1.
        query.index = index.toULongLong(&isNumber);
    if (!isNumber)
        return badQuery("?index must be the X-Consul-Index of an earlier response.");
    const auto wait = parseGoDuration(target.value("wait").value_or(QByteArray()));
    if (!wait)
        return badQuery("?wait must be a duration with a unit, such as 30s or 5m.");
    // Without an index, a query is only finished in steps. It must not wait for the end of a refusal.
    query.wait = query.index == 0 ? std::chrono::milliseconds(1) : *wait;
    return std::nullopt;
}

std::optional<Problem> parseConsulParameters(ConsulQuery &query, const Target &target)
{
    for (const auto &[name, value] : target.query) {
        if (name == "tag") {
            if (!value.isEmpty())
                query.tags.append(value);
        } else if (name == "passing") {
            query.onlyPassing = isOneOf(value.toLower(), {"", "1", "t", "true"});
            if (!query.onlyPassing && !isOneOf(value.toLower(), {"0", "f", "false"}))
                return badQuery("?passing must be true or false.");
        } else if (!isOneOf(name, {"index", "wait", "keys", "recurse", "raw", "separator", "pretty"})) {
            if (auto problem = checkOtherParameter(name, value))
                return problem;
        }
    }
    using enum ConsulQuery::KeyForm;
    query.keyForm = target.value("keys") ? Names
        : target.value("recurse")        ? Entries
        : target.value("raw")            ? Raw
                                         : Entry;
    query.separator = target.value("separator").value_or(QByteArray());
    if (query.tags.size() > 64 || query.separator.size() > 16)
        return badQuery("Ask for at most 64 tags, and use a separator of at most 16 bytes.");
    query.isPretty = target.value("pretty").has_value();
    return parseBlockingParameters(query, target);
}

/// Checks the argument, and sets the scope.
std::optional<Problem> findConsulScope(ConsulQuery &query)
{
    using enum ConsulQuery::Endpoint;
    const ConsulQuery::Endpoint endpoint = query.endpoint;
    if (query.isOfService()) {
        const auto service = ResourcePath::services().member(query.argument);
        if (query.argument.isEmpty())
            return service.error();
        query.scope = service ? *service : ResourcePath::services(); // A service with an invalid name has no instances.
    } else if (endpoint == Keys) {
        if (query.argument.isEmpty() && !query.isOfPrefix())
            return badQuery("Name a key, such as /v1/kv/app/NAME, or list all with ?keys.");
        const KeyScope keys = query.keyScope();
        const auto application = ResourcePath::applications().member(keys.name);
        query.scope = keys.isWholeName && application ? *application : ResourcePath::applications();
    } else if (endpoint < Keys) {
        query.scope = ResourcePath::services();
    }
    if (endpoint == ChecksInState && !isOneOf(query.argument, {"any", "passing", "warning", "critical"}))
        return badQuery("The state must be any, passing, warning or critical.");
    return std::nullopt;
}

} // namespace

Result<ConsulQuery, Problem> ConsulQuery::parse(const Target &target)
{
    const QByteArray &path = target.path;
    const auto found = std::ranges::find_if(consulEndpoints, [&path](const auto &known) {
        return known.first.endsWith('/') ? path.startsWith(known.first) : path == known.first;
    });
    if (found == consulEndpoints.end())
        return unknownConsulPath(path);
    ConsulQuery query{.endpoint = found->second, .argument = path.sliced(found->first.size())};
    // Consul redirects from "kv//KEY", which results if a client's key or prefix begins with a slash.
    if (query.endpoint == Endpoint::Keys && query.argument.startsWith('/'))
        query.argument.remove(0, 1);
    if (auto problem = parseConsulParameters(query, target))
        return *std::move(problem);
    if (auto problem = findConsulScope(query))
        return *std::move(problem);
    return query;
}

KeyScope ConsulQuery::keyScope() const
{
    const qsizetype slash = argument.indexOf('/');
    if (slash < 0) {
        return {.hasFiles = isOfPrefix() && QByteArrayView("app").startsWith(argument),
                .hasValues = isOfPrefix() && QByteArrayView("config").startsWith(argument)};
    }
    const qsizetype end = argument.indexOf('/', slash + 1);
    KeyScope keys{.hasFiles = argument.startsWith("app/"), .hasValues = argument.startsWith("config/")};
    if (!keys.hasFiles && !keys.hasValues)
        return keys;
    keys.spelling = argument.mid(slash + 1, end < 0 ? -1 : end - slash - 1);
    keys.name = keys.hasValues ? QByteArray(keys.spelling).replace(',', '.') : keys.spelling;
    keys.isWholeName = end >= 0 || !isOfPrefix();
    return keys;
}

QByteArray ConsulQuery::cacheKey(const Token *restriction) const
{
    // No part of a target has a line break.
    const int options = int(endpoint) << 4 | int(keyForm) << 2 | int(onlyPassing) << 1 | int(isPretty);
    return QByteArray::number(options) + '\n' + argument + '\n' + separator + '\n' + tags.join('\n')
        + (restriction ? '\0' + restriction->rules.print() : QByteArray());
}

bool ConsulQuery::isUnchanged(const Response &response) const
{
    const HeaderFields::value_type seen("X-Consul-Index", QByteArray::number(index));
    return std::ranges::find(response.fields, seen) != response.fields.end();
}

ConsulAnswer consulAnswerOf(QByteArray body)
{
    Hash128 hash;
    hash.absorb(body);
    return {.body = std::move(body), .hash = hash.low};
}

ConsulAnswer finishConsulAnswer(const ConsulQuery &query, ConsulAnswer answer)
{
    if (query.isPretty && answer.status == 200 && !query.isOfRawValue())
        answer.body = toByteArray(indentJson(asStd(answer.body), 0)) + '\n';
    answer.body.squeeze();
    return answer;
}

quint64 nextConsulIndex(quint64 seen, quint32 hash)
{
    constexpr quint64 limit = quint64(1) << 53; // JavaScript has no larger integers.
    const quint32 low = std::max(hash, 1U);
    const quint64 next = seen + quint32(low - quint32(seen));
    return seen < limit && next < limit ? next : low;
}

} // namespace nesoi
