// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/serviceendpoint.h"
#include "resource/canonicaljson.h"
#include "rest/handlers/handlers.h"

#include <algorithm>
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

/// Returns a group with one target, or nothing if the host does not have the endpoint.
std::optional<QByteArray> groupOf(const Record &host, const QByteArray &name, bool isAlive)
{
    const std::vector<ServiceEndpoint> endpoints = endpointsOf(host.body());
    const auto endpoint = std::ranges::find(endpoints, name, &ServiceEndpoint::name);
    if (endpoint == endpoints.end() || endpoint->port == 0)
        return std::nullopt;
    const bool isIPv6 = endpoint->host.contains(':');
    const QByteArray address
        = (isIPv6 ? '[' + endpoint->host + ']' : endpoint->host) + ':' + QByteArray::number(endpoint->port);
    QByteArrayList labels;
    if (!endpoint->scheme.isEmpty())
        addLabel(labels, "__scheme__", endpoint->scheme);
    if (endpoint->path.size() > 1)
        addLabel(labels, "__metrics_path__", endpoint->path);
    addLabel(labels, "__meta_nesoi_service", host.path().subject().name());
    addLabel(labels, "__meta_nesoi_host", host.name());
    addLabel(labels, "__meta_nesoi_alive", isAlive ? "true" : "false");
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
            if (auto group = groupOf(*host, endpoint, node.liveness.isAlive(host->path())))
                groups.append(*std::move(group));
        }
    }
    return Response{.body = groups.isEmpty() ? QByteArray("[]\n") : "[\n" + groups.join(",\n") + "\n]\n"};
}

} // namespace nesoi
