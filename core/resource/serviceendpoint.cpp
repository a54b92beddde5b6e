// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/serviceendpoint.h"

#include "resource/scalars.h"

#include <QRegularExpression>
#include <QUrl>

#include <optional>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Percent-encodes what a path or a query must not contain. QUrl would also change what is valid.
QByteArray encodeInvalidCharacters(const QString &text)
{
    static const QRegularExpression encodedTwice(u"%25(?=[0-9A-Fa-f]{2})"_s);
    QString encoded = QString::fromLatin1(text.toUtf8().toPercentEncoding("!$&'()*+,;=:@/?[]"));
    return encoded.replace(encodedTwice, u"%"_s).toLatin1();
}

std::optional<ServiceEndpoint> parseServiceEndpoint(const Scalar &member)
{
    if (!member.isString)
        return std::nullopt;
    // JDBC has several schemes, properties behind a semicolon, and for Oracle "@//".
    static const QRegularExpression form(u"\\A(?|(jdbc:[a-z0-9+.:-]+):@?//([^/?#;]*)[^/?#]*"
                                         "|(?:([a-z][a-z0-9+.:-]*)://)?([^/?#]*))([^?#]*)([^#]*)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QString value = QString::fromUtf8(member.text);
    const QRegularExpressionMatch parts = form.match(value);
    const QByteArray scheme = parts.captured(1).toLatin1().toLower();
    const QString authority = parts.captured(2);
    const QUrl uri("//"_L1 + authority, QUrl::StrictMode);
    static const QRegularExpression numeric(uR"(:|\A((25[0-5]|2[0-4]\d|1?\d?\d)(\.|\z)){4}(?<!\.)\z)"_s);
    const QString address = uri.host().contains(numeric) ? uri.host() : QString();
    // QUrl takes a mere port for an IPv4 address, "unix:" in "unix:/run/shop" for a host, and "mailto:" for a user.
    const bool isOther = scheme.isEmpty()
        && (authority.toUShort() != 0 || (authority.endsWith(u':') && address.isEmpty())
            || uri.userName() == "mailto"_L1);
    if (!uri.isValid() || uri.host().isEmpty() || isOther)
        return std::nullopt;
    const int usualPort = scheme == "http" ? 80 : scheme == "https" ? 443 : 0;
    return ServiceEndpoint{.name = member.key.toByteArray(),
                           .scheme = scheme,
                           .host = uri.host(QUrl::FullyEncoded).toLatin1(),
                           .address = address,
                           .port = static_cast<quint16>(uri.port(usualPort)),
                           .path = encodeInvalidCharacters(parts.captured(3)),
                           .query = encodeInvalidCharacters(parts.captured(4))};
}

} // namespace

QByteArray ServiceEndpoint::hostAndPort() const
{
    return (host.contains(':') ? '[' + host + ']' : host) + ':' + QByteArray::number(port);
}

QByteArrayView endpointsTextOf(QByteArrayView hostText)
{
    constexpr QByteArrayView key("\n  \"endpoints\": ");
    constexpr QByteArrayView end("\n  }"); // Lines of nested objects begin with more spaces.
    const qsizetype begin = hostText.indexOf(key);
    const qsizetype last = begin < 0 ? -1 : hostText.indexOf(end, begin);
    if (last < 0 || !hostText.sliced(begin + key.size()).startsWith("{\n"))
        return {}; // Also if there are no endpoints: "{}".
    return hostText.sliced(begin, last + end.size() - begin);
}

void visitEndpoints(QByteArrayView hostText, const std::function<void(const ServiceEndpoint &)> &visit)
{
    visitScalarsOfObject(hostText, "endpoints", [&](const Scalar &member) {
        if (const auto endpoint = parseServiceEndpoint(member))
            visit(*endpoint);
    });
}

std::optional<ServiceEndpoint> findEndpoint(QByteArrayView hostText, QByteArrayView name)
{
    std::optional<ServiceEndpoint> endpoint;
    visitScalarsOfObject(hostText, "endpoints", [&](const Scalar &member) {
        if (member.key == name)
            endpoint = parseServiceEndpoint(member);
    });
    return endpoint;
}

} // namespace nesoi
