// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/crossorigin.h"

#include <QHttpServerRequest>

namespace nesoi
{

CrossOrigin::CrossOrigin(const QByteArrayList &origins)
    : m_origins(origins)
    , m_allowsAll(origins.contains("*"))
{
}

bool CrossOrigin::allows(const QByteArray &origin) const
{
    return !origin.isEmpty() && (m_allowsAll || m_origins.contains(origin));
}

/// Returns the value of Access-Control-Allow-Origin; empty: the field is left out.
QByteArray CrossOrigin::allowed(const QHttpServerRequest &message) const
{
    const QByteArray origin = message.value("Origin");
    if (!allows(origin))
        return {};
    return m_allowsAll ? QByteArray("*") : origin;
}

HeaderFields CrossOrigin::fields(const QHttpServerRequest &message) const
{
    if (m_origins.isEmpty())
        return {};
    Response answer;
    if (!m_allowsAll) // Also for other origins: a cache must not give them the response to an allowed one.
        answer.addField("Vary", "Origin");
    if (const QByteArray origin = allowed(message); !origin.isEmpty()) {
        answer.addField("Access-Control-Allow-Origin", origin);
        answer.addField("Access-Control-Expose-Headers",
                        "ETag, Link, Preference-Applied, Nesoi-Cut-Off, Nesoi-Format, Nesoi-Stale, Nesoi-Warning, "
                        "Nesoi-Warning-Fields, X-Consul-Index");
    }
    return answer.fields;
}

void CrossOrigin::addPreflight(Response &response, const QHttpServerRequest &message) const
{
    const QByteArray method = message.value("Access-Control-Request-Method");
    if (method == "POST") // Browsers allow this method even if the response does not list it.
        return;
    for (const auto &[name, value] : fields(message))
        response.addField(name, value);
    if (allowed(message).isEmpty() || method.isEmpty())
        return;
    response.addField("Access-Control-Allow-Methods", "GET, HEAD");
    response.addField("Access-Control-Allow-Headers",
                      "Authorization, If-Match, If-None-Match, Prefer, Last-Event-ID, Cache-Control, X-Consul-Token, "
                      "Nesoi-Token-Name");
    response.addField("Access-Control-Max-Age", "600");
}

} // namespace nesoi
