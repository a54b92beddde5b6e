// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/prometheusserver.h"

#include "http/boundedrequest.h"
#include "http/textfile.h"

#include <QNetworkProxy>
#include <QRegularExpression>
#include <QSslCertificate>

#include <optional>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxHeadersFileBytes = 64 * 1024;

/// Returns no text if the setting is empty.
Result<QByteArray, QString> readFileOfSetting(const QString &setting, const QString &path)
{
    if (path.isEmpty())
        return QByteArray();
    if (isReadableOnlyOnce(path))
        return u"%1 is read for each query, so it must be a regular file."_s.arg(setting);
    auto text = readTextFile(path);
    if (!text)
        return u"Cannot read the file of %1: %2."_s.arg(setting, text.error());
    return text;
}

std::optional<QString> addHeaderLines(QNetworkRequest &request, const QByteArray &text)
{
    static const QRegularExpression header(uR"(\A([\w.-]+)[ \t]*:[ \t]*([ -~]+)\z)"_s);
    static const QRegularExpression reserved(u"\\A(content-.*|.*-encoding|connection|upgrade)\\z"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    if (text.size() > maxHeadersFileBytes)
        return u"--prometheus-headers-file may have at most 64 KiB."_s;
    const QByteArrayList lines = text.split('\n');
    for (qsizetype index = 0; index < lines.size(); ++index) {
        const QString line = QString::fromUtf8(lines[index]).trimmed();
        if (line.isEmpty() || line.startsWith(u'#'))
            continue;
        const QString place = u"Line %1 of --prometheus-headers-file "_s.arg(index + 1);
        const QRegularExpressionMatch match = header.match(line);
        if (!match.hasMatch())
            return place + "must be a header in ASCII, such as Authorization: Bearer TOKEN."_L1;
        if (reserved.match(match.captured(1)).hasMatch())
            return place + "has a header that the node sets itself: remove it."_L1;
        request.setRawHeader(match.captured(1).toLatin1(), match.captured(2).toLatin1());
    }
    return std::nullopt;
}

} // namespace

Result<QNetworkRequest, QString> PrometheusServer::request() const
{
    const auto ca = readFileOfSetting(u"--prometheus-ca"_s, caFile);
    const auto headers = readFileOfSetting(u"--prometheus-headers-file"_s, headersFile);
    if (!ca || !headers)
        return ca ? headers.error() : ca.error();
    if (!caFile.isEmpty() && QSslCertificate::fromData(*ca).isEmpty())
        return u"--prometheus-ca must be a file with certificates in PEM format."_s;

    // Qt would quote the user in its errors, and send the password only after a refusal.
    const QUrl base = QUrl::fromEncoded(url);
    QNetworkRequest query
        = plainRequest(QUrl::fromEncoded(base.toEncoded(QUrl::RemoveUserInfo) + "/api/v1/query"), *ca);
    if (!base.userInfo().isEmpty())
        query.setRawHeader("Authorization",
                           "Basic " + (base.userName().toUtf8() + ':' + base.password().toUtf8()).toBase64());
    query.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    if (const auto error = addHeaderLines(query, *headers))
        return *error;
    return query;
}

QNetworkProxy PrometheusServer::proxy() const
{
    if (proxyUrl.isEmpty())
        return {QNetworkProxy::NoProxy};
    const QUrl parts = QUrl::fromEncoded(proxyUrl);
    return {QNetworkProxy::HttpProxy, parts.host(), quint16(parts.port(80)), parts.userName(), parts.password()};
}

} // namespace nesoi
