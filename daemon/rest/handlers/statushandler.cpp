// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"
#include "rest/handlers/handlers.h"
#include "rest/jsontext.h"
#include "rest/routes.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QResource>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns those paths of ?writable= that the client may change. For a collection, one of its members is enough.
Result<QJsonArray, Problem> findWritablePaths(const ApiCall &call)
{
    QJsonArray writable;
    for (const QByteArray &text : call.target.values("writable")) {
        const auto path = ResourcePath::parse(text);
        if (!path)
            return badParameter("writable", "the path of a resource or a collection, such as /app/NAME");
        const AccessRules &rules = call.access ? call.access->rules : AccessRules::everything();
        if (path->isRecord() ? rules.allows(Right::Write, path->text())
                             : rules.allowsSomeBelow(path->text(), Right::Write))
            writable.append(QString::fromLatin1(path->text()));
    }
    return writable;
}

} // namespace

std::optional<Response> getIndex(const ApiCall &call)
{
    QJsonArray resources;
    for (const Route &route : routes()) {
        const QString path = QString::fromLatin1(route.pattern);
        const bool isForClient = route.access != Access::Members && route.access != Access::Administrator
            && route.access != Access::EachSecret && route.access != Access::WebPage
            && (call.access || path != u"/tokens");
        if (isForClient && path != u"/" && !path.contains(u'{') && !resources.contains(path))
            resources.append(path);
    }
    QJsonObject index{{u"name"_s, u"nesoi"_s}, {u"version"_s, u"" NESOI_VERSION ""_s}, {u"resources"_s, resources}};
    if (call.request.field("Accept").value_or(QByteArray()).contains("text/html"))
        index[u"help"_s] = u"This is the REST API, which /openapi.json describes. You can also use the client nesoi, "
                           "or the desktop console nesoi-admin. The manual begins at docs/README.md, in the source or "
                           "below /usr/share/doc/nesoid."_s;
    if (call.node.webPage.isEnabled)
        index[u"page"_s] = QString::fromLatin1(call.baseUrl() + "/ui/");
    const auto writable = findWritablePaths(call);
    if (!writable)
        return Response::of(writable.error());
    if (call.target.value("writable"))
        index[u"writable"_s] = *writable;
    if (call.access) {
        const Token &token = *call.access;
        QJsonObject shown{{u"allow"_s, QJsonDocument::fromJson(token.rules.print()).object()},
                          {u"name"_s, QString::fromUtf8(token.name)}};
        if (token.expires != Token().expires)
            shown[u"expires"_s] = QString::fromLatin1(printExpiry(token.expires));
        if (token.trust)
            shown[u"subject"_s] = QString::fromLatin1(token.subject);
        index[u"token"_s] = shown;
        QJsonArray others; // Compat(0.3.0): Its console ignores a `token` that has an unknown field.
        for (const QByteArray &name : token.otherTokens)
            others.append(QString::fromLatin1(name));
        if (!others.isEmpty())
            index[u"other_tokens"_s] = others;
    }
    return Response{.body = toText(index)};
}

std::optional<Response> getOpenApi(const ApiCall &)
{
    static const QByteArray description = QResource(u":/openapi.json"_s).uncompressedData();
    return Response{.body = description};
}

std::optional<Response> getLiveness(const ApiCall &)
{
    return Response{.body = toText({{u"status"_s, u"alive"_s}})};
}

std::optional<Response> getReadiness(const ApiCall &call)
{
    if (call.node.writer.isStopping())
        return Response::of({503, "stopping", "This node is stopping: ask another one."});
    if (const auto storageError = call.node.writer.storageError())
        return Response::of({503, "storage", storageError->toUtf8()});
    const auto view = call.node.gossip.view();
    if (!view->hasData)
        return Response::of(
            {503, "starting",
             "This node has not compared its data with another node yet: ask another one. If this lasts, check its "
             "seeds (--seed), and that the firewall allows UDP and TCP between the nodes."});
    if (view->isBehind)
        return Response::of({503, "stale",
                             "This node cannot fetch changes from the other nodes: ask another one. Check that the "
                             "network carries TCP and large packets between the nodes."});
    if (!view->isReady)
        return Response::of(
            {503, "starting",
             "This node has not compared its data with another node yet: ask another one, or try again in a second."});
    return Response{.body = toText({{u"status"_s, u"ready"_s}})};
}

} // namespace nesoi
