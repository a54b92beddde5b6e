// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "resource/problem.h"
#include "rest/access/authenticator.h"
#include "rest/access/browserrules.h"
#include "rest/nodecontext.h"
#include "result.h"

#include <QByteArray>

#include <optional>

namespace nesoi
{

/// What a client needs for a route, if the node has a cluster key.
enum class Access : quint8 {
    Everybody,
    EverybodyWithoutTls, ///< The same, and plain HTTP is allowed. Neither request nor response may hold a secret.
    WebPage, ///< Everybody, under any name of the node and from any page. The response must have no stored data.
    Members, ///< No token and no TLS: the handler opens the message with the cluster key.
    AnyToken, ///< Any token. A request without one needs `read` on "/".
    Resource, ///< `read` or `write`, by the method, on the resource or collection with which the path begins.
    Registration, ///< The same, and for a write also `read` on all that the web-hook watches or the schema checks.
    Reading, ///< `read` on that resource, whatever the method.
    Selection, ///< `read` on something in each ?path=. The handler leaves out the rest.
    WholeSelection, ///< `read` on everything in each ?path=. A backup without some resources would look complete.
    History, ///< WholeSelection with ?at=, otherwise Selection.
    SomeHosts, ///< `read` on something below /srv. The handler leaves out the rest.
    Consul, ///< `read` on the ConsulQuery::scope, as for Resource. Without a scope like AnyToken.
    SomeWrite, ///< `write` on something. The handler checks each resource.
    EachSecret, ///< Like AnyToken. The handler checks each secret.
    Metrics, ///< `read` on /metrics.
    Administrator, ///< `write` on all of /tokens. Such a client can give itself every right.
    ResourceOfAdministrator, ///< The same, and the path is that of a resource.
};

/// Returns this right on a resource if a client with these rules lacks it.
[[nodiscard]] std::optional<QByteArray> missingRightTo(Right right, const AccessRules &rules, const ResourcePath &path);
/// Returns the right that a client with these rules lacks for a PUT of a resource.
[[nodiscard]] std::optional<QByteArray> missingRightToPut(const AccessRules &rules, const ResourcePath &path);
/// Returns the Problem of a client without this right.
[[nodiscard]] Problem forbidden(const Token &token, const QByteArray &right);
/// Makes a refusal name the other tokens of the client's JWT, if one of them could help. token: may be null.
[[nodiscard]] Problem withOtherTokens(Problem problem, const Token *token);

/// Decides which requests are refused (docs/reference/security.md): those without the necessary token or right, and
/// those of web pages that must not have access.
///
/// Threads: one instance per HTTP worker, on its thread.
class AccessControl
{
public:
    AccessControl(const NodeContext &node, Authenticator &authenticator);

    /// Returns the token of a request that is allowed, or why it is refused.
    [[nodiscard]] Result<TokenPointer, Problem> authorize(const Request &request, Access needed,
                                                          const std::optional<ResourcePath> &resource);

private:
    const NodeContext &m_node;
    Authenticator &m_authenticator;
    const BrowserRules m_browsers;
};

} // namespace nesoi
