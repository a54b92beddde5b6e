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

QByteArray HookProxy::requestFor(const QString &host, quint16 port) const
{
    const QByteArray target = host.toLatin1() + ':' + QByteArray::number(port);
    QByteArray request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n";
    if (!url.userInfo().isEmpty()) {
        const QString credentials = url.userName() + u':' + url.password();
        request += "Proxy-Authorization: Basic " + credentials.toUtf8().toBase64() + "\r\n";
    }
    return request + "\r\n";
}

std::optional<QString> HookProxy::findRefusal(const QByteArray &head, const QString &receiver)
{
    const int status = head.startsWith("HTTP/1.") ? head.mid(sizeof "HTTP/1.1", 3).toInt() : 0;
    if (status / 100 == 2)
        return std::nullopt;
    if (status < 100)
        return u"does not speak HTTP. Check --hook-proxy."_s;
    if (status == 401 || status == 407)
        return u"needs a valid user and password (status %1). Give them in --hook-proxy."_s.arg(status);
    const QString text = status == 403 ? u"forbids connections to %1 (status %2)."_s
                                       : u"could not connect to %1 (status %2). Its log may say why."_s;
    return text.arg(receiver, QString::number(status));
}

} // namespace nesoi
