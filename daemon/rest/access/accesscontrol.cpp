// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/accesscontrol.h"

#include "logging.h"
#include "rest/consul/consulquery.h"
#include "rest/streams/eventfilter.h"

#include <QHostInfo>
#include <QSysInfo>
#include <QUrl>

#include <algorithm>
#include <chrono>
#include <limits>
#include <mutex>
#include <utility>

#include <sodium.h>

namespace nesoi
{

namespace
{

constexpr int maxLogged = 10; ///< Refused requests per second.
constexpr qsizetype maxLoggedPath = 200;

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

Problem missingToken()
{
    return {401, "no-token", "This request needs a token: send it as \"Authorization: Bearer TOKEN\"."};
}

Problem unknownToken()
{
    return {401, "unknown-token", "This token is unknown or has expired: ask an administrator for another one."};
}

/// Returns the token in the value of Authorization: "Bearer TOKEN", or "Basic …" with the token as the password.
QByteArray secretOf(QByteArrayView authorization)
{
    const qsizetype space = std::max<qsizetype>(authorization.indexOf(' '), 0);
    const QByteArrayView scheme = authorization.first(space);
    QByteArray credentials = authorization.sliced(space).trimmed().toByteArray();
    if (scheme.compare("Bearer", Qt::CaseInsensitive) == 0)
        return credentials;
    if (scheme.compare("Basic", Qt::CaseInsensitive) != 0)
        return {};
    const QByteArray pair = QByteArray::fromBase64(credentials);
    return pair.sliced(pair.indexOf(':') + 1);
}

/// Returns the value of Authorization. Consul's clients have two more ways, which take precedence as in Consul.
QByteArray authorizationOf(const Request &request)
{
    if (isConsulPath(request.target.path)) {
        for (const auto &secret : {request.target.value("token"), request.field("X-Consul-Token")}) {
            if (secret && !secret->isEmpty())
                return "Bearer " + *secret;
        }
    }
    return request.head.authorization.toByteArray();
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
                + "\" is not one: use the token that nesoid --admin-token prints."};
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

/// Returns the right that is missing to access a resource or a collection.
std::optional<QByteArray> missingRight(const AccessRules &rules, const RequestHead &head, const ResourcePath &path)
{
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
        return unless(rules.allowsAllBelow("/tokens", Right::Write), Right::Write, "/tokens");
    case Access::Consul:
        if (resource)
            return missingRight(rules, request.head, *resource);
        break;
    case Access::SomeWrite:
        if (!rules.allowsSomeBelow("/", Right::Write))
            return named(Right::Write, "/");
        break;
    case Access::AnyToken:
    case Access::Everybody: // These three need no token.
    case Access::EverybodyWithoutTls:
    case Access::Members:
        break;
    }
    return unless(token.name != anonymousToken || rules.allows(Right::Read, "/"), Right::Read, "/");
}

/// Limits the log to maxLogged refused requests per second, so that no client can fill the disk.
bool mayLog()
{
    static std::mutex mutex;
    static std::chrono::steady_clock::time_point begin;
    static int count = 0;
    const std::lock_guard lock(mutex);
    const auto now = std::chrono::steady_clock::now();
    if (now >= begin + std::chrono::seconds(1)) {
        begin = now;
        count = 0;
    }
    return ++count <= maxLogged;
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
    return {403, "forbidden", "The token \"" + token.name + "\" has no " + right + ": ask an administrator for it."};
}

AccessControl::AccessControl(const NodeContext &node)
    : m_node(node)
    , m_ownNames(ownNames(node.publicUrl))
    , m_tokens(node.tokens.snapshot())
{
}

Result<TokenPointer, Problem> AccessControl::check(const Request &request, Access needed,
                                                   const std::optional<ResourcePath> &resource)
{
    auto token = authorize(request, needed, resource);
    if (!token && mayLog())
        qCInfo(lcAccess, "Refused %s %s of %s: %s", request.head.method.toByteArray().left(16).constData(),
               request.target.path.left(maxLoggedPath).constData(), request.client.constData(),
               token.error().detail.constData());
    return token;
}

Result<TokenPointer, Problem> AccessControl::authorize(const Request &request, Access needed,
                                                       const std::optional<ResourcePath> &resource)
{
    const RequestHead &head = request.head;
    if (!head.isReading() && request.field("Origin"))
        return foreignPage();
    static const TokenPointer withoutRights = std::make_shared<const Token>();
    const bool isPublic = head.method == "OPTIONS" || needed == Access::Everybody
        || needed == Access::EverybodyWithoutTls || needed == Access::Members;
    const bool needsToken = !m_node.tokens.isOpen() && !isPublic;
    const QByteArray authorization = needsToken ? authorizationOf(request) : QByteArray();
    const bool hasToken = !authorization.isEmpty();
    const TokenPointer token = needsToken ? findToken(authorization) : TokenPointer();
    if (needsToken && !token)
        return hasToken ? unknownToken() : missingToken();
    if (!hasToken && isMisdirected(request))
        return unknownHostName(head.host);
    if (!needsToken)
        return m_node.tokens.isOpen() ? TokenPointer() : withoutRights;
    const auto missing = missingRight(*token, request, needed, resource);
    if (!missing)
        return token;
    if (!hasToken)
        return missingToken();
    return needed == Access::Administrator ? noAdministrator(*token) : forbidden(*token, *missing);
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

/// Returns null if the token is unknown, or if there is none and requests need one.
TokenPointer AccessControl::findToken(const QByteArray &authorization)
{
    update();
    if (authorization.isEmpty())
        return isValid(m_tokens->anonymous) ? m_tokens->anonymous : TokenPointer();
    // The time of this comparison does not depend on the content, so a token cannot be guessed byte by byte.
    const bool isSame = authorization.size() == m_lastAuthorization.size()
        && sodium_memcmp(authorization.data(), m_lastAuthorization.constData(),
                         static_cast<size_t>(m_lastAuthorization.size()))
            == 0;
    if (!isSame) {
        TokenPointer token = m_tokens->byHash.value(hashOf(secretOf(authorization)));
        if (!token)
            return {};
        m_lastAuthorization = authorization;
        m_lastToken = std::move(token);
    }
    return isValid(m_lastToken) ? m_lastToken : TokenPointer();
}

/// Returns whether there is a token and it has not expired.
bool AccessControl::isValid(const TokenPointer &token) const
{
    constexpr qint64 never = std::numeric_limits<qint64>::max();
    return token && (token->expires == never || token->expires > m_node.liveness.now());
}

bool AccessControl::isCurrent(const TokenPointer &token)
{
    if (!token)
        return true;
    update();
    const TokenPointer known
        = token->name == anonymousToken ? m_tokens->anonymous : m_tokens->byHash.value(token->hash);
    return known == token && isValid(token);
}

void AccessControl::update()
{
    const quint64 revision = m_node.tokens.revision();
    if (revision == m_revision)
        return;
    m_tokens = m_node.tokens.snapshot();
    m_revision = revision;
    m_lastAuthorization.clear();
    m_lastToken.reset();
}

} // namespace nesoi
