// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/accesscontrol.h"

#include "rest/streams/eventfilter.h"

namespace nesoi
{

namespace
{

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
    case Access::Everybody: // These four need no token.
    case Access::WebPage:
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
    , m_browsers(node)
{
}

Result<TokenPointer, Problem> AccessControl::authorize(const Request &request, Access needed,
                                                       const std::optional<ResourcePath> &resource)
{
    const RequestHead &head = request.head;
    static const TokenPointer withoutRights = std::make_shared<const Token>();
    const bool isPublic = head.method == "OPTIONS" || needed == Access::Everybody
        || needed == Access::EverybodyWithoutTls || needed == Access::Members || needed == Access::WebPage;
    const bool needsToken = !m_node.tokens.isOpen() && !isPublic;
    const QByteArray authorization = needsToken ? authorizationOf(request) : QByteArray();
    const bool hasToken = !authorization.isEmpty();
    auto token = needsToken ? m_authenticator.findToken(request, authorization) : TokenPointer();
    if (!token)
        return token;
    const bool showsNoData = needed == Access::WebPage && head.isReading();
    if (auto problem = showsNoData ? std::nullopt : m_browsers.check(request, hasToken))
        return *std::move(problem);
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

} // namespace nesoi
