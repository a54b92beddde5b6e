// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/servicesurvey.h"

#include "client/catalog/attentionreport.h"
#include "client/jobs/background.h"
#include "client/transport/clusterclient.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

ServiceSurvey::ServiceSurvey(ClusterClient &client)
    : m_client(client)
{
    const ApiRequest request{.path = "/status",
                             .query = {{"path", ResourcePath::services().text()},
                                       {"limit", QByteArray::number(AttentionReport::maxEntries)}}};
    m_request = client.send(request, this, [this](const ApiResponse &response) {
        const auto parse = [body = response.body] { return parseExceptions(body); };
        runInBackground(*this, parse, [this](Exceptions exceptions) {
            m_exceptions = std::move(exceptions);
            Q_EMIT finished();
        });
    });
}

ServiceSurvey::Exceptions ServiceSurvey::parseExceptions(const QByteArray &status)
{
    const auto report = parseAttentionReport(status); // Compat(0.2.0): such nodes have no status.
    if (!report || std::ranges::any_of(report->gaps, [](const auto &gap) { return gap.reason == "limit"; }))
        return std::nullopt;
    const QSet<QByteArray> holding = report->pathsOf({StatusType::FloorHolding});
    QHash<QByteArray, Alive> exceptions;
    for (const AttentionEntry &entry : report->entries) {
        if (entry.type == StatusType::HostsExpired || entry.type == StatusType::HostsDisabled
            || holding.contains(entry.path))
            exceptions.insert(entry.service(), Alive::Unknown);
        else if (entry.type == StatusType::ServiceDown)
            exceptions.insert(entry.service(), Alive::None);
    }
    return exceptions;
}

ServiceSurvey::Alive ServiceSurvey::aliveIn(const QByteArray &service) const
{
    // The status leaves a service out unless the token may read all its hosts.
    const bool isCovered = m_exceptions && m_client.readable(QByteArray("/srv/" + service)) == Readable::All;
    return isCovered ? m_exceptions->value(service, Alive::All) : Alive::Unknown;
}

} // namespace nesoi
