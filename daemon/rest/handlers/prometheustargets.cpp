// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/serviceendpoint.h"
#include "gossip/gossipservice.h"
#include "resource/canonicaljson.h"
#include "rest/handlers/handlers.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <optional>

namespace nesoi
{

namespace
{

constexpr int maxDepth = 1000; ///< Of stored documents, as --max-depth allows.

/// Prints a label. Other characters than letters, digits and underscores become underscores.
void addLabel(QByteArrayList &labels, QByteArray name, QByteArrayView value)
{
    static constexpr QByteArrayView allowed("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");
    std::ranges::replace_if(
        name, [](char c) { return !allowed.contains(c); }, '_');
    labels.append("      \"" + name + "\": " + jsonString(value));
}

void addAttributes(QByteArrayList &labels, const Record &host)
{
    const auto document = parseCanonicalObject(host.body(), maxDepth);
    for (const JsonMember &member : document ? document->members : std::vector<JsonMember>()) {
        using Type = JsonMember::Type;
        const bool isText = member.type == Type::String;
        // With updated_at, each heartbeat would make another target.
        if (member.key != "updated_at" && member.key != "name"
            && (isText || member.type == Type::Number || member.type == Type::Boolean))
            addLabel(labels, "__meta_nesoi_attribute_" + member.key, isText ? member.string : member.text);
    }
}

/// Returns the text of a percent-encoded part of a URL. Bytes that are no UTF-8 are replaced, since labels are text.
QByteArray percentDecodedText(const QByteArray &encoded)
{
    return QString::fromUtf8(QByteArray::fromPercentEncoding(encoded)).toUtf8();
}

/// Adds a label for each parameter that can have one. Returns the query that Prometheus builds from these labels.
QByteArray addParameters(QByteArrayList &labels, const QByteArray &query)
{
    static const QRegularExpression form(QStringLiteral("[?&]([0-9A-Za-z_]+)=([^&]+)"));
    std::map<QByteArray, QByteArray> parameters;
    for (const QRegularExpressionMatch &match : form.globalMatch(QString::fromLatin1(query)))
        parameters.emplace(match.captured(1).toLatin1(),
                           percentDecodedText(match.captured(2).toLatin1().replace('+', ' ')));
    QByteArray built;
    for (const auto &[name, value] : parameters) {
        addLabel(labels, "__param_" + name, value);
        built += (built.isEmpty() ? '?' : '&') + name + '=' + value.toPercentEncoding(" ").replace(' ', '+');
    }
    return built;
}

/// Adds the labels from which Prometheus builds the URL. Without a path and a query, the job's metrics_path counts.
void addUrl(QByteArrayList &labels, const ServiceEndpoint &endpoint, const QByteArray &address)
{
    const QByteArray path = endpoint.path.isEmpty() && !endpoint.query.isEmpty() ? QByteArray("/") : endpoint.path;
    const QByteArray decodedPath = percentDecodedText(path);
    if (!path.isEmpty())
        addLabel(labels, "__metrics_path__", decodedPath);
    const QByteArray built = decodedPath.toPercentEncoding("$&+,/:;=@") + addParameters(labels, endpoint.query);
    // Labels cannot express "%2F" or a repeated parameter. But Prometheus copies the scheme unchecked to the beginning
    // of the URL. So the scheme can be the whole URL, and "#" turns the rest into a fragment, which is not sent.
    if (built != path + endpoint.query)
        addLabel(labels, "__scheme__", endpoint.scheme + "://" + address + path + endpoint.query + '#');
    else if (!endpoint.scheme.isEmpty())
        addLabel(labels, "__scheme__", endpoint.scheme);
}

bool canBeScraped(const ServiceEndpoint &endpoint)
{
    return endpoint.port != 0 && (endpoint.scheme.isEmpty() || endpoint.scheme == "http" || endpoint.scheme == "https");
}

/// Returns a group with one target, or nothing if the host does not have the endpoint for HTTP.
std::optional<QByteArray> groupOf(const Record &host, const QByteArray &name, const NodeContext &node)
{
    const std::vector<ServiceEndpoint> endpoints = endpointsOf(host.body());
    const auto endpoint = std::ranges::find(endpoints, name, &ServiceEndpoint::name);
    if (endpoint == endpoints.end() || !canBeScraped(*endpoint))
        return std::nullopt;
    const QByteArray encodedAddress = endpoint->hostAndPort();
    const QByteArray address = percentDecodedText(encodedAddress); // An IPv6 address may have a zone.
    QByteArrayList labels;
    addUrl(labels, *endpoint, encodedAddress);
    addLabel(labels, "__meta_nesoi_service", host.path().subject().name());
    addLabel(labels, "__meta_nesoi_host", host.name());
    addLabel(labels, "__meta_nesoi_alive", node.liveness.isAlive(host.path()) ? "true" : "false");
    addLabel(labels, "__meta_nesoi_maintenance", node.store.maintenanceOf(host.path()) ? "true" : "false");
    addAttributes(labels, host);
    return "  {\n    \"targets\": [" + jsonString(address) + "],\n    \"labels\": {\n" + labels.join(",\n")
        + "\n    }\n  }";
}

} // namespace

/// Returns the hosts of one or all services in the format of Prometheus' http_sd_config, as far as the client may read
/// them. Dead hosts stay in the list: otherwise an alert for them would end.
std::optional<Response> getPrometheusTargets(const ApiCall &call)
{
    const NodeContext &node = call.node;
    if (node.gossip.view()->defersToPeers()) // Prometheus ignores headers. After an error, it keeps its targets.
        return Response::of({503, "stale",
                             "This node may lack changes, because its disk refuses writes or it is catching up: ask "
                             "another one."});
    std::vector<ResourcePath> services;
    if (const auto name = call.target.value("service")) {
        const auto service = ResourcePath::services().member(*name);
        if (!service)
            return Response::of(service.error());
        services.push_back(*service);
    } else {
        for (const ServiceSummary &service : node.store.services({}).services)
            services.push_back(*ResourcePath::services().member(service.name));
    }
    const QByteArray endpoint = call.target.value("endpoint").value_or("metrics");
    QByteArrayList groups;
    for (const ResourcePath &service : services) {
        for (const RecordPointer &host : node.store.members(service, {}).records) {
            if (!mayRead(call.access, host->pathText()))
                continue;
            if (auto group = groupOf(*host, endpoint, node))
                groups.append(*std::move(group));
        }
    }
    return Response{.body = groups.isEmpty() ? QByteArray("[]\n") : "[\n" + groups.join(",\n") + "\n]\n"};
}

} // namespace nesoi
