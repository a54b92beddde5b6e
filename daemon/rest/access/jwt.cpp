// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/jwt.h"

#include "store/record.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QVariant>

#include <jansson.h>
extern "C" {
#include <jose/jws.h>
}

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr double maxIssuerLeadSeconds = 60; ///< How far the clock of an issuer may be ahead.
constexpr double lastJwtSecond = 253'402'300'799; ///< The end of the year 9999.

using JanssonValue = std::unique_ptr<json_t, decltype(&json_delete)>;

QJsonDocument parseJwtPart(const QByteArray &part)
{
    const auto decoded
        = QByteArray::fromBase64Encoding(part, QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? QJsonDocument::fromJson(*decoded) : QJsonDocument();
}

bool verifySignature(const QByteArrayList &parts, const QByteArray &jwk)
{
    const JanssonValue key(json_loadb(jwk.constData(), static_cast<size_t>(jwk.size()), 0, nullptr), json_delete);
    const JanssonValue signedText(json_pack("{s:s, s:s, s:s}", "protected", parts[0].constData(), "payload",
                                            parts[1].constData(), "signature", parts[2].constData()),
                                  json_delete);
    const std::unique_ptr<jose_cfg_t, decltype(&jose_cfg_decref)> settings(jose_cfg(), jose_cfg_decref);
    if (!key || !signedText || !settings)
        return false;
    // By default, the library prints its errors.
    jose_cfg_set_err_func(
        settings.get(), [](void *, const char *, int, uint64_t, const char *, va_list) {}, nullptr);
    return jose_jws_ver(settings.get(), signedText.get(), nullptr, key.get(), true);
}

/// Returns a claim that is a string or an integer. Otherwise returns an empty text.
QByteArray claimText(const QJsonObject &claims, const QString &name)
{
    const QJsonValue value = findClaim(claims, name);
    const qint64 number = value.toInteger(-1);
    return number >= 0 ? QByteArray::number(number) : value.toString().toUtf8();
}

/// The library accepts any curve for an algorithm, but RFC 7518 names one.
bool fitsCurve(const QString &algorithm, const SigningKey &key)
{
    const QString curve = algorithm == u"ES512" ? u"P-521"_s : QString(u"P-"_s + algorithm.sliced(2));
    return !algorithm.startsWith(u'E') || QJsonDocument::fromJson(key.jwk)["crv"_L1] == curve;
}

Problem refuseClaim(const QJsonObject &claims, const QString &name)
{
    if (!findClaim(claims, name).isUndefined())
        return refusedJwt("No token trusts a JWT with this value of the claim `" + name.toUtf8()
                          + "`: ask an administrator for one.");
    const QByteArray missing = "The claim `" + name.toUtf8() + "` is missing in the JWT: ";
    if (const QString pointer = u'/' + QString(name).replace(u'.', u'/'); !findClaim(claims, pointer).isUndefined())
        return refusedJwt(missing + "ask an administrator to name it `" + pointer.toUtf8() + "` in the token.");
    return refusedJwt(missing + "request a scope that includes it, or have the issuer add it.");
}

Person identifyPerson(const QJsonObject &claims, const Trust &trust)
{
    const QByteArray sub = claimText(claims, u"sub"_s);
    const QJsonValue verified = claims["email_verified"_L1];
    const bool isEmail = trust.subject == u"email" || trust.subject == u"/email";
    const bool isUnverified = !verified.isUndefined() && !verified.isNull() && !verified.toVariant().toBool();
    return {.id = sub.isEmpty() ? sub : hashOf(hashOf(trust.issuer.toUtf8()).append(sub)),
            .hasUnprovenName = claimText(claims, trust.subject).isEmpty() || (isEmail && isUnverified)};
}

QByteArray printJwtTime(double seconds)
{
    return printExpiry(static_cast<qint64>(std::clamp(seconds, 0.0, lastJwtSecond) * 1e6)) + " UTC";
}

std::optional<Problem> checkJwtTimes(const QJsonObject &claims, qint64 now)
{
    const double seconds = static_cast<double>(now) / 1e6;
    const QJsonValue end = claims["exp"_L1];
    if (!end.isDouble())
        return refusedJwt("The JWT has no time at which it has expired: have its issuer add the claim `exp`.");
    if (end.toDouble() <= seconds)
        return refusedJwt("The JWT has expired at " + printJwtTime(end.toDouble()) + ": get a new one.");
    const QJsonValue begin = claims["nbf"_L1];
    if (!begin.isUndefined() && begin.toDouble(lastJwtSecond) > seconds + maxIssuerLeadSeconds)
        return refusedJwt("The JWT is not valid yet: wait until " + printJwtTime(begin.toDouble(lastJwtSecond))
                          + ", or check the clocks of the issuer and the nodes.");
    return std::nullopt;
}

} // namespace

Problem refusedJwt(const QByteArray &detail)
{
    return {.status = 401, .type = "unknown-token", .detail = detail, .subtype = "jwt"};
}

Result<Jwt, Problem> Jwt::parse(const QByteArray &text)
{
    static const QRegularExpression form(u"\\A[\\w-]+\\.[\\w-]+\\.[\\w-]*\\z"_s);
    static const QRegularExpression asymmetric(u"\\A[RPE]S(256|384|512)\\z"_s);
    const Problem malformed = refusedJwt("This is not a signed JWT of at most 16 KiB: check that it is complete.");
    if (text.size() > maxSize || !form.match(QString::fromLatin1(text)).hasMatch())
        return malformed;
    Jwt jwt;
    jwt.m_parts = text.split('.');
    const QJsonDocument header = parseJwtPart(jwt.m_parts[0]);
    const QJsonDocument payload = parseJwtPart(jwt.m_parts[1]);
    if (!header.isObject() || !payload.isObject())
        return malformed;
    jwt.m_algorithm = header["alg"_L1].toString();
    jwt.m_keyId = header["kid"_L1].toString();
    jwt.m_claims = payload.object();
    if (!asymmetric.match(jwt.m_algorithm).hasMatch())
        return refusedJwt("The algorithm of the JWT is not accepted: use RS256, PS256, ES256 or a longer variant.");
    if (!header["crit"_L1].isUndefined())
        return refusedJwt("The JWT needs an extension that Nesoi does not know: get one without `crit`.");
    return jwt;
}

QString Jwt::issuer() const
{
    return m_claims["iss"_L1].toString();
}

std::optional<SigningKey> Jwt::findSigningKey(const SigningKeys &keys) const
{
    for (const SigningKey &key : keys) {
        const bool isMeant = key.id == m_keyId || key.id.isEmpty() || m_keyId.isEmpty();
        // The library does not notice every other algorithm in a key.
        if (isMeant && (key.algorithm.isEmpty() || key.algorithm == m_algorithm) && fitsCurve(m_algorithm, key)
            && verifySignature(m_parts, key.jwk))
            return key;
    }
    return std::nullopt;
}

bool Jwt::namesKeyIn(const SigningKeys &keys) const
{
    return !m_keyId.isEmpty() && std::ranges::count(keys, m_keyId, &SigningKey::id) > 0;
}

Result<Token, Problem> Jwt::signInAs(Token token, qint64 now) const
{
    const Trust &trust = token.trust.value();
    if (auto problem = checkJwtTimes(m_claims, now))
        return *std::move(problem);
    if (!trust.isAudienceOf(m_claims))
        return refusedJwt("The JWT is for another audience: ask an administrator which `aud` it needs.");
    if (const auto claim = trust.findWrongClaim(m_claims))
        return refuseClaim(m_claims, *claim);
    auto rules = token.rules.withClaims(
        [this](const QByteArray &claim) { return claimText(m_claims, QString::fromUtf8(claim)); });
    if (!rules)
        return refusedJwt("The token \"" + token.name + "\" uses the claim `" + rules.error()
                          + "` as a name in a path, but the JWT has no valid name there.");
    token.rules = *std::move(rules);
    token.expires
        = std::min(token.expires, static_cast<qint64>(std::min(m_claims["exp"_L1].toDouble(), lastJwtSecond) * 1e6));
    QByteArray subject = claimText(m_claims, trust.subject);
    if (subject.isEmpty())
        subject = claimText(m_claims, u"sub"_s);
    token.subject = subject.toPercentEncoding(plainSubjectCharacters)
                        .left(std::max<qsizetype>(Record::maxClientSize - token.name.size() - 1, 0));
    token.person = identifyPerson(m_claims, trust);
    return token;
}

} // namespace nesoi
