// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/hookregistration.h"

#include "resource/canonicaljson.h"

#include <QUrl>

#include <utility>

namespace nesoi
{

namespace
{

constexpr int deepest = 1000; ///< Stored texts were accepted with this depth at most (--max-depth).

constexpr QByteArrayView packedSecretPrefix("whsec_?"); ///< No base64, so no signing key.

/// Returns the value of a string member in a canonical text, or an empty one if there is none. Web-hooks are parsed at
/// every change of their subject, so this avoids parsing all of the text.
QByteArray stringOf(QByteArrayView text, QByteArrayView key)
{
    const QByteArrayView value = topLevelMember(text, key);
    if (value.size() < 2 || !value.startsWith('"') || !value.endsWith('"'))
        return {};
    if (!value.contains('\\'))
        return value.sliced(1, value.size() - 2).toByteArray();
    const auto object = parseCanonicalObject("{\"value\": " + value.toByteArray() + '}', deepest);
    return object ? object->find("value")->string : QByteArray();
}

/// Splits a stored secret into the authorization, which may be empty, and the web-hook's own secret.
std::pair<HookAuthorization, QByteArray> unpackSecret(const QByteArray &stored)
{
    if (!stored.startsWith(packedSecretPrefix))
        return {{}, stored};
    const QByteArrayList parts = stored.sliced(packedSecretPrefix.size()).split(':');
    const auto part = [&parts](qsizetype index) { return QByteArray::fromBase64(parts.value(index)); };
    return {{.url = part(0), .value = part(1)}, part(2)};
}

} // namespace

QByteArray HookAuthorization::packWith(const QByteArray &secret) const
{
    return packedSecretPrefix.toByteArray() + url.toBase64() + ':' + value.toBase64() + ':' + secret.toBase64();
}

HookRegistration parseHook(QByteArrayView text)
{
    auto [authorization, secret] = unpackSecret(stringOf(text, "secret"));
    HookRegistration hook{.endpoint = stringOf(text, "endpoint"),
                          .secret = std::move(secret),
                          .refreshes = topLevelMember(text, "refreshes") == "true",
                          .seen = stringOf(text, "_seen").toULongLong(nullptr, 16),
                          .wantsLinks = topLevelMember(text, linksMember) == "true"};
    if (topLevelMember(text, authorizationMember) == "true")
        hook.authorization = std::move(authorization);
    hook.chat = ChatAddress::parse(hook.endpoint);
    if (hook.chat)
        hook.endpoint = std::exchange(hook.chat->url, hook.chat->urlIn(hook.secret));
    return hook;
}

QByteArray shownHook(QByteArrayView text)
{
    if (topLevelMember(text, "secret").isNull() && topLevelMember(text, "_seen").isNull())
        return text.toByteArray();
    auto object = parseCanonicalObject(text, deepest);
    if (!object)
        return "{}\n"; // No node stores such a text. Nothing of it may be shown.
    if (const JsonMember *secret = object->find("secret");
        secret && secret->string.startsWith(packedSecretPrefix) && unpackSecret(secret->string).second.isEmpty())
        object->remove("secret");
    else if (secret)
        object->set({"secret", JsonMember::Type::Boolean, "true"});
    object->remove("_seen");
    return object->print();
}

std::optional<QByteArray> signingKey(QByteArrayView secret)
{
    static constexpr QByteArrayView prefix("whsec_");
    if (!secret.startsWith(prefix)) {
        if (secret.size() < 16 || secret.size() > 256)
            return std::nullopt;
        return secret.toByteArray();
    }
    const auto decoded = QByteArray::fromBase64Encoding(secret.sliced(prefix.size()).toByteArray(),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded || decoded.decoded.size() < 24 || decoded.decoded.size() > 64)
        return std::nullopt;
    return decoded.decoded;
}

QByteArray receiverOf(const QByteArray &endpoint)
{
    const QUrl url = QUrl::fromEncoded(endpoint, QUrl::StrictMode);
    const QByteArray scheme = url.scheme().toLatin1();
    QByteArray host = url.host(QUrl::EncodeUnicode).toUtf8();
    if (host.contains(':'))
        host = '[' + host + ']';
    return scheme + "://" + host + ':' + QByteArray::number(url.port(scheme == "https" ? 443 : 80));
}

} // namespace nesoi
