// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/statushandler.h"

#include "gossip/gossipservice.h"
#include "rest/jsontext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace nesoi
{

StatusHandler::StatusHandler(const NodeContext &node)
    : m_node(node)
{
}

Response StatusHandler::index(const TokenPointer &access)
{
    QJsonArray resources{u"/app"_s,
                         u"/srv"_s,
                         u"/web-hooks"_s,
                         u"/history"_s,
                         u"/export"_s,
                         u"/cluster"_s,
                         u"/discovery/prometheus"_s,
                         u"/events"_s,
                         u"/livez"_s,
                         u"/readyz"_s,
                         u"/metrics"_s};
    if (!access)
        return {.body = toText(
                    {{u"name"_s, u"nesoi"_s}, {u"version"_s, u"" NESOI_VERSION ""_s}, {u"resources"_s, resources}})};
    resources.append(u"/tokens"_s);
    const QJsonObject token{{u"allow"_s, QJsonDocument::fromJson(access->rules.print()).object()},
                            {u"name"_s, QString::fromUtf8(access->name)}};
    return {.body = toText({{u"name"_s, u"nesoi"_s},
                            {u"version"_s, u"" NESOI_VERSION ""_s},
                            {u"resources"_s, resources},
                            {u"token"_s, token}})};
}

Response StatusHandler::livez()
{
    return {.body = toText({{u"status"_s, u"alive"_s}})};
}

Response StatusHandler::readyz() const
{
    if (m_node.writer.isStopping())
        return Response::of({503, "stopping", "This node is stopping: ask another one."});
    if (const auto storageError = m_node.writer.storageError())
        return Response::of({503, "storage", storageError->toUtf8()});
    if (!m_node.gossip.view()->isReady)
        return Response::of({503, "starting",
                             "This node has not compared its data with another member yet: ask another one, or try "
                             "again in a second."});
    return {.body = toText({{u"status"_s, u"ready"_s}})};
}

} // namespace nesoi
