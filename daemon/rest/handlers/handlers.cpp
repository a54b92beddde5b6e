// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/handlers.h"
#include "rest/dryrun.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns the first value of a field if it matches the pattern, otherwise nothing. Each proxy on the way may append a
/// value of its own; the first one comes from the proxy that the client is connected to.
QByteArray forwarded(const Request &request, QByteArrayView field, const QRegularExpression &pattern)
{
    const auto value = request.field(field);
    if (!value)
        return {};
    const QByteArray first = value->split(',').constFirst().trimmed();
    return pattern.match(QString::fromLatin1(first)).hasMatch() ? first : QByteArray();
}

} // namespace

QByteArrayView ApiCall::rest() const
{
    const QByteArrayView behind = withoutDryRunPrefix(target.path).sliced(resource->text().size());
    return behind.chopped(behind.endsWith('/') ? 1 : 0);
}

std::optional<std::string> ApiCall::pathInFolder() const
{
    constexpr std::string_view start = "/files/";
    const std::string_view behind = asStd(withoutDryRunPrefix(target.path)).substr(size_t(resource->text().size()));
    const bool isInFolder = resource->kind() == ResourceKind::Application && behind.starts_with(start);
    return isInFolder ? std::optional(std::string(behind.substr(start.size()))) : std::nullopt;
}

QByteArray ApiCall::baseUrl() const
{
    if (!node.publicUrl.isEmpty())
        return node.publicUrl;
    static const QRegularExpression isScheme(u"\\Ahttps?\\z"_s);
    static const QRegularExpression isHost(u"\\A[0-9A-Za-z._:\\[\\]-]{1,255}\\z"_s);
    static const QRegularExpression isPrefix(u"\\A/[0-9A-Za-z._~/-]{0,255}\\z"_s);
    const QByteArray scheme = forwarded(request, "X-Forwarded-Proto", isScheme);
    const QByteArray host = forwarded(request, "X-Forwarded-Host", isHost);
    const QByteArrayView ownHost = request.head.host.isEmpty() ? node.address : request.head.host;
    QByteArray url;
    url.reserve(64);
    url.append(scheme.isEmpty() ? node.scheme : scheme).append("://").append(host.isEmpty() ? ownHost : host);
    url.append(forwarded(request, "X-Forwarded-Prefix", isPrefix));
    while (url.endsWith('/'))
        url.chop(1);
    return url;
}

} // namespace nesoi
