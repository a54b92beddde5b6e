// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/browserrules.h"

#include <QHostAddress>
#include <QHostInfo>
#include <QSysInfo>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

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

QByteArrayList ownNames(const QByteArray &publicUrl)
{
    const QByteArray machine = QSysInfo::machineHostName().toLower().toUtf8();
    return {machine, machine + '.' + QHostInfo::localDomainName().toLower().toUtf8(),
            QUrl::fromEncoded(publicUrl).host(QUrl::EncodeUnicode).toLower().toUtf8()};
}

/// Returns the origin of a URL as browsers write it.
QByteArray originOfUrl(const QByteArray &text)
{
    QUrl url = QUrl::fromEncoded(text);
    if (url.port() == (url.scheme() == "https"_L1 ? 443 : 80))
        url.setPort(-1);
    return url.toEncoded(QUrl::RemovePath);
}

/// Returns whether the browser says that a page of another origin has caused the request.
bool isFromOtherSite(const Request &request)
{
    const QByteArray site = request.field("Sec-Fetch-Site").value_or(QByteArray());
    return site == "cross-site" || site == "same-site";
}

} // namespace

/// Over plain HTTP, browsers send Sec-Fetch-Dest only to their own machine.
bool isNavigation(const Request &request)
{
    return request.field("Accept").value_or(QByteArray()).contains("text/html")
        && (request.field("Sec-Fetch-Dest") == "document" || request.field("Upgrade-Insecure-Requests") == "1");
}

void avoidPasswordDialog(const Request &request, Response &response)
{
    if (response.status != 401)
        return;
    if (request.field("Nesoi-Page") || request.field("Sec-Fetch-Dest") || isNavigation(request))
        std::erase_if(response.fields, [](const auto &field) {
            return field.first == "WWW-Authenticate" && field.second.startsWith("Basic");
        });
}

BrowserRules::BrowserRules(const NodeContext &node)
    : m_node(node)
    , m_crossOrigin(node.corsOrigins)
    , m_ownNames(ownNames(node.publicUrl))
    , m_publicOrigin(originOfUrl(node.publicUrl))
{
}

std::optional<Problem> BrowserRules::check(const Request &request, bool hasToken) const
{
    if (auto problem = m_node.isDev ? checkForDevNode(request) : std::nullopt)
        return problem;
    if (!request.head.isReading() && request.field("Origin"))
        return checkWrite(request, hasToken);
    return !hasToken && isMisdirected(request) ? std::optional(unknownHostName(request.head.host)) : std::nullopt;
}

/// A browser repeats the credentials of Basic authentication by itself, so only a Bearer token shows that the page
/// knows a secret.
std::optional<Problem> BrowserRules::checkWrite(const Request &request, bool hasToken) const
{
    const auto refuse = [](const char *detail) { return Problem{403, "web-page", detail}; };
    if (!m_node.webPage.isEnabled)
        return refuse("Web pages may only read here: send the request without an Origin header, as curl does.");
    if (hasToken && !request.head.authorization.toByteArray().toLower().startsWith("bearer "))
        return refuse("A web page can write only with a Bearer token: sign in on the page with your token.");
    // A browser that remembers the preflight of a GET lets a page of --cors-origin send a POST with the same headers.
    if (hasToken && (isFromOtherSite(request) || mayBeOfReadingPage(request)))
        return refuse("Pages of other origins may only read here: use nesoi, or the node's own page. If that is behind "
                      "a proxy, start the node with --public-url.");
    if (hasToken || isOfOwnPage(request))
        return std::nullopt;
    return refuse("Without a token, only the node's own page may write: open it under the node's IP address or "
                  "localhost, or start the node with --public-url and the address that you use.");
}

/// A development node shows its secrets without a token. Unlike isMisdirected(), this check does not depend on
/// recognizing the browser of a page that uses DNS rebinding.
std::optional<Problem> BrowserRules::checkForDevNode(const Request &request) const
{
    if (isFromOtherSite(request) || (request.field("Origin") && !isOfOwnPage(request)))
        return Problem{403, "web-page",
                       "A development node serves only its own web page: open that under 127.0.0.1 or localhost, or "
                       "send the request with nesoi or curl."};
    // The public DNS has no names below these two. Containers know their host as host.docker.internal or similar.
    const QByteArray name = dnsNameOf(request.head.host);
    if (name.isEmpty() || name.endsWith(".localhost") || name.endsWith(".internal"))
        return std::nullopt;
    return Problem{421, "unknown-host",
                   "A development node is not served under the name " + name + ": use its address, or localhost."};
}

/// Equality with Host is not enough for a DNS name, because the owner of a name can direct it to this node.
bool BrowserRules::isOfOwnPage(const Request &request) const
{
    const QByteArray origin = request.field("Origin").value_or(QByteArray());
    if (origin.isEmpty() || isFromOtherSite(request))
        return false;
    if (origin == m_publicOrigin)
        return true;
    const QString host = QUrl::fromEncoded(origin).host();
    return isOriginOfHost(origin, request) && (host == "localhost"_L1 || !QHostAddress(host).isNull());
}

/// Over plain HTTP, browsers send Sec-Fetch-Site only to their own machine. Then only Origin shows a page of
/// --cors-origin.
bool BrowserRules::mayBeOfReadingPage(const Request &request) const
{
    const QByteArray origin = request.field("Origin").value_or(QByteArray());
    return !request.field("Sec-Fetch-Site") && m_crossOrigin.allows(origin) && origin != m_publicOrigin
        && !isOriginOfHost(origin, request);
}

bool BrowserRules::isOriginOfHost(const QByteArray &origin, const Request &request) const
{
    const QByteArray address = "://" + request.head.host.toByteArray();
    return origin == m_node.scheme + address || origin == "https" + address; // A proxy may add TLS.
}

/// Returns whether the request may come from a web page that pretends that this node is its own origin (DNS rebinding):
/// its author directs a DNS name to this node's address. So browsers must use a name that the node knows.
///
/// All browsers send Accept-Language. Other clients that send it can be told by fields that no page can set: the
/// console by "Sec-Fetch-Site: none", and Node.js by Sec-Fetch-Mode alone.
bool BrowserRules::isMisdirected(const Request &request) const
{
    if (!request.field("Accept-Language"))
        return false;
    // Origin alone does not show that a request is cross-origin: Chromium sends it with each import of a JSON module.
    if (m_crossOrigin.allows(request.field("Origin").value_or(QByteArray())))
        return false;
    const QByteArray site = request.field("Sec-Fetch-Site").value_or(QByteArray());
    if (site == "none" || (site.isEmpty() && request.field("Sec-Fetch-Mode")))
        return false;
    const QByteArray name = dnsNameOf(request.head.host);
    return !name.isEmpty() && !m_ownNames.contains(name);
}

} // namespace nesoi
