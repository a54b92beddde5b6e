// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookproxy.h"

#include <QHostAddress>

using namespace Qt::StringLiterals;

namespace nesoi
{

QString HookProxy::normalizeName(const QString &host)
{
    QUrl parsed;
    parsed.setHost(host.endsWith(u'.') ? host.chopped(1) : host);
    const QString name = parsed.host(QUrl::EncodeUnicode);
    return parsed.isValid() && QHostAddress(name).isNull() ? name : QString();
}

QNetworkProxy HookProxy::toNetworkProxy() const
{
    return {QNetworkProxy::HttpProxy, url.host(), quint16(url.port(80)), url.userName(), url.password()};
}

QString HookProxy::describe() const
{
    return u"The proxy "_s + url.adjusted(QUrl::RemoveUserInfo).authority();
}

QString HookProxy::describeFailure(QAbstractSocket::SocketError error, const QString &receiver) const
{
    switch (error) {
    case QAbstractSocket::ProxyNotFoundError:
        return describe() + u" has a name that could not be looked up. Check --hook-proxy."_s;
    case QAbstractSocket::ProxyConnectionRefusedError:
        return describe() + u" refused the connection. Check --hook-proxy."_s;
    case QAbstractSocket::ProxyAuthenticationRequiredError:
        return describe() + u" needs a valid user and password. Give them in --hook-proxy."_s;
    case QAbstractSocket::SocketAccessError: // Status 403 or 405
        return u"%1 forbids connections to %2."_s.arg(describe(), receiver);
    case QAbstractSocket::NetworkError:
    case QAbstractSocket::ProxyConnectionTimeoutError:
        return describe() + u" cannot be reached. Check --hook-proxy."_s;
    default:
        return u"%1 could not connect to %2. Its log may say why."_s.arg(describe(), receiver);
    }
}

} // namespace nesoi
