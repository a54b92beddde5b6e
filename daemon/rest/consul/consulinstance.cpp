// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulinstance.h"

#include "config/format.h"
#include "discovery/serviceendpoint.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <vector>

namespace nesoi
{

namespace
{

/// Reads the attributes `tags` and `meta`. Consul's clients accept only strings in them.
void readTagsAndMeta(ConsulInstance &instance, QByteArrayView hostText)
{
    using Type = ConfigValue::Type;
    if (!hostText.contains("\n  \"tags\": [") && !hostText.contains("\n  \"meta\": {"))
        return;
    const auto host = parseStrictJson(asStd(hostText));
    if (!host)
        return;
    const auto textsIn = [&host](const char *name, Type type) {
        ConfigValue texts{type};
        if (const ConfigValue *member = host->find(name); member && member->type == type) {
            for (const ConfigValue &child : member->children) {
                if (child.type == Type::String || child.type == Type::Number || child.type == Type::Boolean)
                    texts.children.push_back({.type = Type::String, .text = child.text, .key = child.key});
            }
        }
        return texts;
    };
    for (const ConfigValue &tag : textsIn("tags", Type::Array).children)
        instance.tags.append(toByteArray(tag.text));
    instance.meta = toByteArray(printCompact(textsIn("meta", Type::Object)));
}

} // namespace

std::optional<ConsulInstance> consulInstanceOf(const Record &host)
{
    std::vector<ServiceEndpoint> endpoints = endpointsOf(host.body());
    std::erase_if(endpoints, [](const ServiceEndpoint &endpoint) { return endpoint.port == 0; });
    if (endpoints.empty())
        return std::nullopt;
    const auto http = std::ranges::find(endpoints, QByteArray("http"), &ServiceEndpoint::name);
    const ServiceEndpoint &endpoint = http == endpoints.end() ? endpoints.front() : *http;
    const QByteArray service = host.path().subject().name().toByteArray();
    const QByteArray index = QByteArray::number(host.changedAt.toMicroseconds());
    ConsulInstance instance{.node = jsonString(host.name()),
                            .service = jsonString(service),
                            .id = jsonString(service + ':' + host.name().toByteArray()),
                            .address = jsonString(endpoint.host),
                            .port = QByteArray::number(endpoint.port),
                            .output = jsonString(endpoint.hostAndPort()),
                            .indexes = R"("CreateIndex":)" + index + R"(,"ModifyIndex":)" + index};
    readTagsAndMeta(instance, host.body());
    return instance;
}

} // namespace nesoi
