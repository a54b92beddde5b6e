// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/consulservice.h"

#include "common/api/instances/hostattributes.h"
#include "resource/canonicaljson.h"
#include "resource/scalars.h"

namespace nesoi
{

std::optional<ServiceEndpoint> consulEndpointOf(QByteArrayView hostText)
{
    if (auto http = findEndpoint(hostText, "http"); http && http->port != 0)
        return http;
    std::optional<ServiceEndpoint> first;
    visitEndpoints(hostText, [&](const ServiceEndpoint &endpoint) {
        if (!first && endpoint.port != 0)
            first = endpoint;
    });
    return first;
}

void visitConsulTags(QByteArrayView hostText, const std::function<void(QByteArrayView tag)> &visit)
{
    visitScalarsOfArray(hostText, "tags", [&](const Scalar &tag) { visit(tag.text); });
}

QByteArray printConsulMeta(QByteArrayView hostText, const ServiceEndpoint &endpoint)
{
    const QByteArrayView heldKey(host_attribute::held);
    const bool isHeld = topLevelMember(hostText, heldKey) == QByteArrayView("true");
    bool lacksHeld = isHeld;
    bool lacksSecure = endpoint.scheme == "https"; // Without it, Spring speaks plain HTTP.
    QByteArray out = "{";
    const auto add = [&](QByteArrayView key, QByteArrayView text) {
        out.append(out.size() > 1 ? "," : "").append(jsonString(key)).append(':').append(jsonString(text));
        lacksHeld = lacksHeld && key != heldKey;
        lacksSecure = lacksSecure && key != QByteArrayView("secure");
    };
    visitScalarsOfObject(hostText, "meta", [&](const Scalar &member) {
        add(member.key, isHeld && member.key == heldKey ? QByteArrayView("true") : member.text);
    });
    if (lacksSecure)
        add("secure", "true");
    if (lacksHeld)
        add(heldKey, "true");
    return out.append('}');
}

} // namespace nesoi
