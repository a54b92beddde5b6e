// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/parsebody.h"

#include "common/text/encoding.h"
#include "hooks/chatnotes.h"
#include "hooks/checkpoint.h"
#include "hooks/endpointpolicy.h"
#include "hooks/subscription.h"
#include "resource/hookregistration.h"

#include <QHostAddress>
#include <QRandomGenerator>
#include <QUrl>

#include <array>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns HookRegistration::seen. current: the web-hook that is replaced, or null.
quint64 seenAtRegistration(const NodeContext &node, const ResourcePath &path, const RecordPointer &current)
{
    if (path.kind() == ResourceKind::PrefixHook)
        return current ? subscribedSince(*current).ticks : 0;
    return subjectState(node.store, path.subject(), node.liveness.dead(path.subject()));
}

/// Returns the context for parsing a Hook. path: a web-hook that may already exist, or Hooks.
DocumentContext hookContext(const NodeContext &node, const ResourcePath &path)
{
    const RecordPointer current = path.isRecord() ? node.store.find(path) : RecordPointer();
    const HookRegistration replaced = current ? parseHook(current->body()) : HookRegistration();
    return {.currentSecret = replaced.secret,
            .seen = seenAtRegistration(node, path, current),
            .seenByChat
            = [&node, path] { return chatState(node.store, path.subject(), node.liveness.dead(path.subject())); },
            .currentAuthorization = replaced.authorization.value_or(HookAuthorization())};
}

/// Returns a new secret for a token: 160 random bits.
QByteArray randomSecret()
{
    std::array<quint32, 5> random{};
    QRandomGenerator::system()->fillRange(random.data(), random.size());
    return "nesoi_" + QByteArray(reinterpret_cast<const char *>(random.data()), sizeof random).toHex();
}

/// Refuses a web-hook with an address that the policy forbids. The addresses of a name are only known at each delivery.
Result<Document, Problem> checkEndpoint(const EndpointPolicy &policy, Result<Document, Problem> &&hook)
{
    const QHostAddress address
        = hook ? QHostAddress(QUrl::fromEncoded(parseHook(hook->text).endpoint).host()) : QHostAddress();
    if (address.isNull() || policy.allows(address))
        return std::move(hook);
    return Problem{400, "bad-endpoint",
                   "Notifications may not be sent to " + address.toString().toLatin1()
                       + ": name another receiver, or have the nodes allow this address with --hook-allow (and not "
                         "refuse it with --hook-deny).",
                   "/endpoint"};
}

/// Returns a body without a byte order mark, and converted to UTF-8 if it is UTF-16. Other bodies are not copied.
QByteArray asUtf8(QByteArrayView body)
{
    const bool isPlain = body.size() < 2 || (body[0] == '{' && body[1] != '\0');
    return isPlain ? QByteArray::fromRawData(body.data(), body.size()) : toByteArray(normalizeUnicode(asStd(body)));
}

} // namespace

DocumentLimits documentLimits(const NodeContext &node)
{
    const HttpLimits &http = node.budget.limits;
    return {
        .maxDepth = http.maxDepth, .maxFileBytes = http.maxBody, .maxJsonBytes = http.maxBody, .memory = &node.memory};
}

Result<Document, Problem> parseBody(const NodeContext &node, const ResourcePath &path, QByteArrayView body,
                                    const DocumentLimits &limits)
{
    const QByteArray json = asUtf8(body);
    if (path.traits().hasIssuedSecret)
        return parseDocument(path, json, limits, {.newSecret = randomSecret()});
    if (isHookKind(path.kind()))
        return checkEndpoint(node.hookPolicy, parseDocument(path, json, limits, hookContext(node, path)));
    return parseDocument(path, json, limits);
}

Result<Document, Problem> parseNewHookBody(const NodeContext &node, const ResourcePath &hooks, QByteArrayView body)
{
    const QByteArray json = asUtf8(body);
    return checkEndpoint(node.hookPolicy, parseNewHook(hooks, json, documentLimits(node), hookContext(node, hooks)));
}

} // namespace nesoi
