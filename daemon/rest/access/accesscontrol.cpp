// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/accesscontrol.h"

#include "rest/streams/eventfilter.h"

#include <QHostInfo>
#include <QSysInfo>
#include <QUrl>

#include <algorithm>

namespace nesoi
{

namespace
{

Problem foreignPage()
{
    return {403, "web-page", "Web pages may only read here: send the request without an Origin header, as curl does."};
}

Problem unknownHostName(QByteArrayView host)
{
    return {421, "unknown-host",
            "This node does not know the name " + host.toByteArray()
                + ", so the request may come from a web page that should not have access: use the node's address, or "
                  "start it with --public-url and this name."};
}

/// Returns the name in a Host field if it is a DNS name with a dot, in lower case. Otherwise it is an address or a name
/// of the local network, which no web page can choose.
QByteArray dnsNameOf(QByteArrayView host)
{
    if (host.startsWith('['))
        return {};
    QByteArray name = host.first(host.contains(':') ? host.indexOf(':') : host.size()).toByteArray().toLower();
    if (name.endsWith('.'))
        name.chop(1);
    const QByteArrayView last = QByteArrayView(name).sliced(name.lastIndexOf('.') + 1);
    const bool isAddress = std::ranges::all_of(last, [](char c) { return c >= '0' && c <= '9'; });
    return name.contains('.') && !isAddress ? name : QByteArray();
}

/// Refuses all that a web page could send to a development node, which shows its secrets without a token. Unlike
/// AccessControl::isMisdirected(), this does not depend on recognizing the browser of a page that uses DNS rebinding.
std::optional<Problem> protectDevNode(const Request &request)
{
    const QByteArray site = request.field("Sec-Fetch-Site").value_or(QByteArray());
    if (request.field("Origin") || site == "cross-site" || site == "same-site")
        return Problem{403, "web-page", "A development node serves no web pages: send the request with nesoi or curl."};
    // The public DNS has no names below these two. Containers know their host as host.docker.internal or similar.
    const QByteArray name = dnsNameOf(request.head.host);
    if (name.isEmpty() || name.endsWith(".localhost") || name.endsWith(".internal"))
        return std::nullopt;
    return Problem{421, "unknown-host",
                   "A development node is not served under the name " + name + ": use its address, or localhost."};
}

QByteArrayList ownNames(const QByteArray &publicUrl)
{
    const QByteArray machine = QSysInfo::machineHostName().toLower().toUtf8();
    return {machine, machine + '.' + QHostInfo::localDomainName().toLower().toUtf8(),
            QUrl::fromEncoded(publicUrl).host(QUrl::EncodeUnicode).toLower().toUtf8()};
}

Problem noAdministrator(const Token &token)
{
    return {403, "forbidden",
            "This request needs an administrator's token, and \"" + token.name
                + "\" is not one: use the token that nesoid --admin-token prints."
                + describeOtherTokens(token.otherTokens)};
}

QByteArray named(Right right, const QByteArray &path)
{
    return toText(right).toByteArray() + " permission on " + path;
}

/// Returns the path below which the members of a collection are.
QByteArray scopeOf(const ResourcePath &collection)
{
    return collection.listsPaths() ? QByteArray("/") : collection.text();
}

/// Returns the right that is missing to register web-hooks. A client must be able to read all that they watch.
std::optional<QByteArray> missingRightToWatch(const AccessRules &rules, const ResourcePath &subject)
{
    const bool mayWatch = subject.kind() == ResourcePath::Kind::Service
        ? rules.allowsAllBelow(subject.text(), Right::Read)
        : rules.allows(Right::Read, subject.text());
    return mayWatch ? std::nullopt : std::optional(named(Right::Read, subject.text()));
}

/// Lists contain no value, so each of the two rights is enough to see them.
std::optional<QByteArray> missingRightToSecrets(const AccessRules &rules, const RequestHead &head,
                                                const ResourcePath &path)
{
    if (path.isRecord() || !head.isReading())
        return missingRightTo(head.isReading() ? Right::Read : Right::Store, rules,
                              path.isRecord() ? path.collection() : path);
    const bool seesList
        = rules.allowsSomeBelow(path.text(), Right::Read) || rules.allowsSomeBelow(path.text(), Right::Store);
    return seesList ? std::nullopt : std::optional("read or " + named(Right::Store, path.text()));
}

/// Returns the right that is missing to access a resource or a collection.
std::optional<QByteArray> missingRight(const AccessRules &rules, const RequestHead &head, const ResourcePath &path)
{
    if (isOfSecrets(path.text()))
        return missingRightToSecrets(rules, head, path);
    const Right right = head.isReading() ? Right::Read : Right::Write;
    const bool isAllowed = path.isRecord() ? rules.allows(right, path.text())
        : head.isReading()                 ? rules.allowsSomeBelow(scopeOf(path), right)
                                           : rules.allowsAllBelow(scopeOf(path), right);
    return isAllowed ? std::nullopt : std::optional(named(right, path.text()));
}

/// Returns the right that is missing to read what a client selects with ?path=. mustBeAll: the client must be able to
/// read everything in it. Otherwise it receives what it may read.
std::optional<QByteArray> missingSelection(const AccessRules &rules, const Target &target, bool mustBeAll)
{
    const auto filter = EventFilter::of(target);
    if (!filter) // The handler answers this.
        return std::nullopt;
    for (const QByteArray &path : filter->paths) {
        const QByteArray place = path.size() > 1 && path.endsWith('/') ? path.chopped(1) : path;
        const auto parsed = ResourcePath::parse(place);
        const QByteArray scope = parsed ? scopeOf(*parsed) : place;
        const bool isAllowed = rules.allows(Right::Read, scope);
        if (mustBeAll ? !isAllowed || !rules.allowsAllBelow(scope, Right::Read)
                      : !isAllowed && !rules.allowsSomeBelow(scope, Right::Read))
            return named(Right::Read, place);
    }
    return std::nullopt;
}

std::optional<QByteArray> missingRight(const Token &token, const Request &request, Access needed,
                                       const std::optional<ResourcePath> &resource)
{
    const AccessRules &rules = token.rules;
    const auto unless = [](bool isAllowed, Right right, const char *path) {
        return isAllowed ? std::nullopt : std::optional(named(right, path));
    };
    switch (needed) {
    case Access::Resource:
    case Access::Registration: {
        const auto missing = missingRight(rules, request.head, *resource);
        if (!missing && resource->kind() == ResourcePath::Kind::Rollout && !request.head.isReading())
            return missingRight(rules, request.head, resource->subject()); // A rollout writes its application.
        const bool isRegistration = needed == Access::Registration && !request.head.isReading();
        return isRegistration && !missing ? missingRightToWatch(rules, resource->subject()) : missing;
    }
    case Access::Reading:
        return unless(rules.allows(Right::Read, resource->text()), Right::Read, resource->text().constData());
    case Access::Selection:
    case Access::WholeSelection:
        return missingSelection(rules, request.target, needed == Access::WholeSelection);
    case Access::History:
        return missingSelection(rules, request.target, request.target.value("at").has_value());
    case Access::SomeHosts:
        return unless(rules.allowsSomeBelow("/srv", Right::Read), Right::Read, "/srv");
    case Access::Metrics:
        return unless(rules.allows(Right::Read, "/metrics"), Right::Read, "/metrics");
    case Access::Administrator:
    case Access::ResourceOfAdministrator:
        return unless(rules.areOfAdministrator(), Right::Write, "/tokens");
    case Access::Consul:
        if (resource)
            return missingRight(rules, request.head, *resource);
        break;
    case Access::SomeWrite:
        if (!rules.allowsSomeBelow("/", Right::Write))
            return named(Right::Write, "/");
        break;
    case Access::AnyToken:
    case Access::EachSecret:
    case Access::Everybody: // These three need no token.
    case Access::EverybodyWithoutTls:
    case Access::Members:
        break;
    }
    return unless(token.name != anonymousToken || rules.allows(Right::Read, "/"), Right::Read, "/");
}

} // namespace

std::optional<QByteArray> missingRightTo(Right right, const AccessRules &rules, const ResourcePath &path)
{
    return rules.allows(right, path.text()) ? std::nullopt : std::optional(named(right, path.text()));
}

std::optional<QByteArray> missingRightToPut(const AccessRules &rules, const ResourcePath &path)
{
    if (auto missing = missingRightTo(Right::Write, rules, path))
        return missing;
    // The refusal of a schema tells something about the configuration.
    const bool needsToRead = path.isOfHooks() || path.kind() == ResourceKind::Schema;
    return needsToRead ? missingRightToWatch(rules, path.subject()) : std::nullopt;
}

Problem forbidden(const Token &token, const QByteArray &right)
{
    return {403, "forbidden",
            "The token \"" + token.name + "\" has no " + right + ": ask an administrator for it."
                + describeOtherTokens(token.otherTokens)};
}

Problem withOtherTokens(Problem problem, const Token *token)
{
    if (token && (problem.subtype == "no-approver" || problem.subtype == "no-emergency"))
        problem.detail += describeOtherTokens(token->otherTokens);
    return problem;
}

AccessControl::AccessControl(const NodeContext &node, Authenticator &authenticator)
    : m_node(node)
    , m_authenticator(authenticator)
    , m_ownNames(ownNames(node.publicUrl))
{
}

Result<TokenPointer, Problem> AccessControl::authorize(const Request &request, Access needed,
                                                       const std::optional<ResourcePath> &resource)
{
    const RequestHead &head = request.head;
    if (auto problem = m_node.isDev ? protectDevNode(request) : std::nullopt)
        return *std::move(problem);
    if (!head.isReading() && request.field("Origin"))
        return foreignPage();
    static const TokenPointer withoutRights = std::make_shared<const Token>();
    const bool isPublic = head.method == "OPTIONS" || needed == Access::Everybody
        || needed == Access::EverybodyWithoutTls || needed == Access::Members;
    const bool needsToken = !m_node.tokens.isOpen() && !isPublic;
    const QByteArray authorization = needsToken ? authorizationOf(request) : QByteArray();
    const bool hasToken = !authorization.isEmpty();
    auto token = needsToken ? m_authenticator.findToken(request, authorization) : TokenPointer();
    if (!token)
        return token;
    if (!hasToken && isMisdirected(request))
        return unknownHostName(head.host);
    if (!needsToken)
        return m_node.tokens.isOpen() ? TokenPointer() : withoutRights;
    const auto missing = missingRight(**token, request, needed, resource);
    if (!missing)
        return token;
    if (!hasToken)
        return missingToken();
    const bool needsAdministrator = needed == Access::Administrator || needed == Access::ResourceOfAdministrator;
    return needsAdministrator ? noAdministrator(**token) : forbidden(**token, *missing);
}

/// Returns whether the request may come from a web page that pretends that this node is its own origin (DNS rebinding):
/// its author directs a DNS name to this node's address. So browsers must use a name that the node knows.
///
/// All browsers send Accept-Language. Other clients that send it can be told by fields that no page can set: the
/// console by "Sec-Fetch-Site: none", and Node.js by Sec-Fetch-Mode alone.
bool AccessControl::isMisdirected(const Request &request) const
{
    if (!request.field("Accept-Language") || request.field("Origin")) // With an Origin, CrossOrigin decides.
        return false;
    const QByteArray site = request.field("Sec-Fetch-Site").value_or(QByteArray());
    if (site == "none" || (site.isEmpty() && request.field("Sec-Fetch-Mode")))
        return false;
    const QByteArray name = dnsNameOf(request.head.host);
    return !name.isEmpty() && !m_ownNames.contains(name);
}

} // namespace nesoi
