// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/webpagehandler.h"

#include "rest/jsontext.h"
#include "rest/read.h"
#include "rest/writes/httpwrite.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QHash>
#include <QJsonObject>
#include <QResource>
#include <QUrl>

#include <sodium.h>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns the scripts, styles and pictures by their names.
QHash<QByteArray, Response> loadPageFiles()
{
    const QHash<QString, QByteArray> types{{u"js"_s, "text/javascript; charset=utf-8"},
                                           {u"css"_s, "text/css; charset=utf-8"},
                                           {u"svg"_s, "image/svg+xml"}};
    QHash<QByteArray, Response> files;
    for (QDirIterator entries(u":/ui"_s); entries.hasNext();) {
        const QFileInfo file = entries.nextFileInfo();
        if (!types.contains(file.suffix()))
            continue;
        Response response{.contentType = types[file.suffix()], .body = QResource(file.filePath()).uncompressedData()};
        const QByteArray hash = QCryptographicHash::hash(response.body, QCryptographicHash::Sha256);
        response.entityTag = '"' + hash.toHex().first(32) + '"';
        response.addField("X-Content-Type-Options", "nosniff");
        response.addField("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        files.insert(file.fileName().toLatin1(), response);
    }
    return files;
}

/// Names all modules in the page. Otherwise a browser would find them import by import, with a round trip for each
/// level.
QByteArray loadPage()
{
    QByteArray links;
    for (const QString &module : QDir(u":/ui"_s).entryList({u"*.js"_s}))
        links += R"(  <link rel="modulepreload" href=")" + module.toLatin1() + R"(" nonce="{{nonce}}">)" + '\n';
    return QResource(u":/ui/index.html"_s).uncompressedData().replace("</head>", links + "</head>");
}

/// Users' files have the same origin as the page. So the policy allows scripts and styles by a nonce, not by 'self'.
QByteArray contentSecurityPolicy(const QByteArray &nonce, const WebPageSettings &settings)
{
    const QByteArray provider = QUrl::fromEncoded(settings.issuer).toEncoded(QUrl::RemovePath);
    return "default-src 'none'; script-src 'nonce-" + nonce + "'; style-src 'nonce-" + nonce
        + "'; img-src 'self'; connect-src 'self'" + (provider.isEmpty() ? provider : ' ' + provider)
        + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; "
          "trusted-types 'none'";
}

Response signInSettings(const WebPageSettings &settings)
{
    if (settings.issuer.isEmpty())
        return {.body = toText(QJsonObject())};
    return {.body = toText({{u"issuer"_s, QString::fromLatin1(settings.issuer)},
                            {u"client_id"_s, QString::fromLatin1(settings.clientId)},
                            {u"scope"_s, QString::fromLatin1(settings.scope)}})};
}

Response webPageIsOff()
{
    return Response::of(unknownPath("this node was started with --ui off, so it has no web page."));
}

} // namespace

Response redirectToWebPage()
{
    Response response{.status = 302, .contentType = "text/plain", .body = "The web page is at /ui/.\n"};
    response.addField("Location", "ui/"); // It is relative, so that it also works below the prefix of a proxy.
    return response;
}

std::optional<Response> getWebPage(const ApiCall &call)
{
    if (!call.node.webPage.isEnabled)
        return webPageIsOff();
    if (!call.target.path.endsWith('/'))
        return redirectToWebPage();
    static const QByteArray page = loadPage();
    QByteArray random(16, Qt::Uninitialized);
    randombytes_buf(random.data(), size_t(random.size()));
    const QByteArray nonce = random.toHex();
    Response response{.contentType = "text/html; charset=utf-8",
                      .body = QByteArray(page).replace("{{nonce}}", nonce),
                      .isSecret = true};
    response.addField("Content-Security-Policy", contentSecurityPolicy(nonce, call.node.webPage));
    response.addField("Cross-Origin-Opener-Policy", "same-origin");
    response.addField("Referrer-Policy", "same-origin");
    response.addField("X-Content-Type-Options", "nosniff");
    response.addField("X-Frame-Options", "DENY");
    return response;
}

std::optional<Response> getWebPageFile(const ApiCall &call)
{
    if (!call.node.webPage.isEnabled)
        return webPageIsOff();
    const QByteArray name = call.target.path.split('/').at(2);
    if (name == "sign-in.json")
        return signInSettings(call.node.webPage);
    static const QHash<QByteArray, Response> files = loadPageFiles();
    const auto file = files.constFind(name);
    if (file == files.cend())
        return Response::of(unknownPath("the web page is at /ui/."));
    const auto conditions = parseConditions(call.request);
    if (!conditions)
        return Response::of(conditions.error());
    return answerConditions(*conditions, file->entityTag).value_or(*file);
}

} // namespace nesoi
