// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/consulservice.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// Returns an array or object of a host with strings in place of its scalars. Consul's clients accept nothing else.
ConfigValue consulTextsIn(const ConfigValue &host, const char *name, ConfigValue::Type type)
{
    using Type = ConfigValue::Type;
    ConfigValue texts{type};
    if (const ConfigValue *member = host.find(name); member && member->type == type) {
        for (const ConfigValue &child : member->children) {
            if (child.type == Type::String || child.type == Type::Number || child.type == Type::Boolean)
                texts.children.push_back({.type = Type::String, .text = child.text, .key = child.key});
        }
    }
    return texts;
}

} // namespace

std::optional<ConsulService> consulServiceOf(QByteArrayView hostText)
{
    std::vector<ServiceEndpoint> endpoints = endpointsOf(hostText);
    std::erase_if(endpoints, [](const ServiceEndpoint &endpoint) { return endpoint.port == 0; });
    if (endpoints.empty())
        return std::nullopt;
    const auto http = std::ranges::find(endpoints, QByteArray("http"), &ServiceEndpoint::name);
    ConsulService service{.endpoint = http == endpoints.end() ? endpoints.front() : *http};
    ConfigValue host;
    if (hostText.contains("\n  \"tags\": [") || hostText.contains("\n  \"meta\": {")) {
        if (auto parsed = parseStrictJson(asStd(hostText)))
            host = *std::move(parsed);
    }
    for (const ConfigValue &tag : consulTextsIn(host, "tags", ConfigValue::Type::Array).children)
        service.tags.append(toByteArray(tag.text));
    ConfigValue meta = consulTextsIn(host, "meta", ConfigValue::Type::Object);
    if (service.endpoint.scheme == "https" && !meta.find("secure")) // Without it, Spring speaks plain HTTP.
        meta.set("secure", ConfigValue::string("true"));
    if (topLevelMember(hostText, host_attribute::held) == QByteArrayView("true"))
        meta.set(host_attribute::held, ConfigValue::string("true"));
    service.meta = toByteArray(printCompact(meta));
    return service;
}

} // namespace nesoi
