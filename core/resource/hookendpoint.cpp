// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/hookendpoint.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxEndpointBytes = 2048;

bool isEndpoint(const QByteArray &text)
{
    const auto isVisible = [](char c) { return c > ' ' && c < '\x7F'; };
    const QUrl url = QUrl::fromEncoded(text, QUrl::StrictMode);
    return std::ranges::all_of(text, isVisible) && url.isValid()
        && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1) && !url.host().isEmpty() && url.port() != 0
        && !url.hasFragment();
}

/// Returns the first character of an invalid URL that must be percent-encoded, or an empty text.
QString findUnencoded(const QString &url)
{
    static const std::array patterns{
        QRegularExpression(uR"(([^!-~]|["#<>\\^`{|}]|%(?![[:xdigit:]]{2})))"_s), // Anywhere
        QRegularExpression(uR"(^\w+://[^/?]*?([@\[\]])[^/?]*@)"_s), // In a user's name or a password
        QRegularExpression(uR"(^\w+://[^/?@\[:]*:(?!\d*[/?])[^/?@]*([/?]).*@)"_s), // It makes a port of a password.
    };
    for (const QRegularExpression &pattern : patterns) {
        if (const QRegularExpressionMatch match = pattern.match(url); match.hasMatch())
            return match.captured(1);
    }
    return {};
}

QByteArray nameOfCharacter(const QString &character)
{
    const char32_t code = character.toUcs4().constFirst();
    if (code == U' ')
        return "a space";
    if (code > U' ' && code < 0x7F)
        return "the character " + character.toLatin1();
    return "the character U+" + QByteArray::number(uint(code), 16).toUpper().rightJustified(4, '0');
}

} // namespace

std::optional<QByteArray> findFaultOfEndpoint(const QByteArray &url)
{
    if (url.size() > maxEndpointBytes)
        return "`endpoint` is too long: it may have at most 2048 characters.";
    if (isEndpoint(url))
        return std::nullopt;
    const QString text = QString::fromUtf8(url);
    if (!text.startsWith("http://"_L1, Qt::CaseInsensitive) && !text.startsWith("https://"_L1, Qt::CaseInsensitive))
        return "`endpoint` must begin with http:// or https://. For a chat service, put slack+, mattermost+ or "
               "discord+ before that.";
    if (const QString character = findUnencoded(text); !character.isEmpty())
        return "`endpoint` has " + nameOfCharacter(character)
            + " in a place where it is not allowed: remove it, or "
              "write it as "
            + character.toUtf8().toPercentEncoding() + '.';
    static const QRegularExpression port(uR"(^\w+://(?:[^/?@]*@)?(?:\[[^\]]*\]|[^/?@:\[]+):([^/?@]+)(?:[/?]|$))"_s);
    if (const auto match = port.match(text); match.hasMatch() && match.captured(1).toUShort() == 0)
        return "The port of `endpoint` must be a number from 1 to 65535.";
    return "`endpoint` must have a valid host name in ASCII, an IPv4 address, or an IPv6 address in brackets.";
}

} // namespace nesoi
