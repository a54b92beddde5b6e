// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/trust.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QStringList>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxSigningKeys = 100;

Problem badTrust(const QByteArray &detail, const QByteArray &pointer)
{
    return {400, "bad-trust", detail, "/trust" + pointer};
}

QJsonArray asJsonArray(const QJsonValue &value)
{
    return value.isArray() ? value.toArray() : QJsonArray{value};
}

/// Returns whether two values, or arrays of values, have one in common. A given integer also counts as its digits.
bool shareValue(const QJsonValue &wanted, const QJsonValue &given)
{
    const QJsonArray values = asJsonArray(given);
    const QJsonArray choices = asJsonArray(wanted);
    return std::any_of(values.begin(), values.end(), [&](const QJsonValue &one) {
        return choices.contains(one) || (one.toInteger(-1) >= 0 && choices.contains(QString::number(one.toInteger())));
    });
}

bool hasValueBeyond(const QJsonValue &values, const QJsonValue &limit)
{
    const QJsonArray all = asJsonArray(values);
    return std::any_of(all.begin(), all.end(), [&](const QJsonValue &one) { return !shareValue(limit, one); });
}

std::optional<Problem> checkRequiredClaims(const QJsonObject &claims)
{
    if (claims.isEmpty())
        return badTrust(R"(Add `claims`, such as {"sub": "system:serviceaccount:shop:web"}. Otherwise every client of )"
                        "the issuer could sign in.",
                        "/claims");
    for (auto claim = claims.begin(); claim != claims.end(); ++claim) {
        const QByteArray pointer = "/claims" + pointerStep(claim.key().toUtf8());
        const QString name = claim.key().sliced(claim.key().startsWith(u'/') ? 1 : 0);
        if (name.isEmpty() || name == u"iss" || name == u"aud")
            return badTrust("Name a claim that tells the issuer's clients apart, such as `sub`.", pointer);
        const QJsonArray values = asJsonArray(*claim);
        const auto isValid = [](const QJsonValue &one) { return one.isBool() || one.isDouble() || one.isString(); };
        if (values.isEmpty() || !std::all_of(values.begin(), values.end(), isValid))
            return badTrust(
                "A claim needs a string, a number or a boolean, or an array of the values that it may have.", pointer);
    }
    return std::nullopt;
}

std::optional<Problem> checkTrustFields(const QJsonObject &object)
{
    static const QStringList texts{u"issuer"_s, u"audience"_s, u"subject"_s, u"ca"_s};
    for (auto field = object.begin(); field != object.end(); ++field) {
        const bool isText = texts.contains(field.key());
        const QByteArray pointer = pointerStep(field.key().toUtf8());
        if (!isText && field.key() != u"claims" && field.key() != u"keys")
            return badTrust("`trust` has only the fields `issuer`, `audience`, `claims`, `subject`, `ca` and `keys`.",
                            pointer);
        if (isText && field->toString().isEmpty())
            return badTrust('`' + field.key().toUtf8() + "` must be a string that is not empty.", pointer);
    }
    return std::nullopt;
}

bool hasPrivateKey(const QJsonObject &set)
{
    const QJsonArray keys = set["keys"_L1].toArray();
    return std::any_of(keys.begin(), keys.end(), [](const QJsonValue &key) {
        return key.toObject().contains("d"_L1) || key.toObject().contains("k"_L1);
    });
}

} // namespace

SigningKeys parseSigningKeys(const QJsonObject &set)
{
    SigningKeys keys;
    const QJsonArray all = set["keys"_L1].toArray();
    for (const QJsonValue key : all) {
        const QString type = key["kty"_L1].toString();
        const QStringList numbers
            = type == u"RSA" ? QStringList{u"n"_s, u"e"_s} : QStringList{u"crv"_s, u"x"_s, u"y"_s};
        const bool isComplete = std::ranges::all_of(numbers, [&](const QString &name) { return key[name].isString(); });
        if ((type != u"RSA" && type != u"EC") || !isComplete || key["use"_L1].toString(u"sig"_s) != u"sig")
            continue;
        QJsonObject jwk{{u"kty"_s, type}};
        for (const QString &name : numbers)
            jwk[name] = key[name];
        keys.append(
            {key["kid"_L1].toString(), key["alg"_L1].toString(), QJsonDocument(jwk).toJson(QJsonDocument::Compact)});
        if (keys.size() == maxSigningKeys)
            break;
    }
    return keys;
}

bool isHttpsUrl(const QString &text)
{
    const QUrl url(text, QUrl::StrictMode);
    return url.isValid() && url.scheme() == u"https" && !url.host().isEmpty() && url.userInfo().isEmpty();
}

QJsonValue findClaim(const QJsonObject &claims, const QString &name)
{
    if (!name.startsWith(u'/'))
        return claims[name];
    QJsonValue value = claims;
    for (QString step : name.sliced(1).split(u'/'))
        value = value.toObject().value(step.replace("~1"_L1, "/"_L1).replace("~0"_L1, "~"_L1));
    return value;
}

Result<Trust, Problem> Trust::parse(const JsonMember &member)
{
    if (member.type != JsonMember::Type::Object)
        return badTrust("`trust` must be an object with `issuer`, `audience` and `claims`.", "");
    const QJsonObject object = QJsonDocument::fromJson(member.text).object();
    if (auto problem = checkTrustFields(object))
        return *std::move(problem);
    const QJsonObject keySet = object["keys"_L1].toObject();
    Trust trust{.issuer = object["issuer"_L1].toString(),
                .audience = object["audience"_L1].toString(),
                .claims = object["claims"_L1].toObject(),
                .subject = object["subject"_L1].toString(u"sub"_s),
                .ca = object["ca"_L1].toString().toUtf8(),
                .keys = parseSigningKeys(keySet)};
    if (hasPrivateKey(keySet) || trust.ca.contains("PRIVATE KEY"))
        return badTrust("`trust` has a private key: give only public keys and certificates.", "");
    if (object.contains("keys"_L1) && trust.keys.isEmpty())
        return badTrust(R"(`keys` must be a JWK set with an RSA or EC key, such as {"keys": [{"kty": "RSA", …}]}.)",
                        "/keys");
    const bool hasDiscovery = isHttpsUrl(trust.issuer) && !trust.issuer.contains(u'?') && !trust.issuer.contains(u'#');
    if (trust.keys.isEmpty() ? !hasDiscovery : trust.issuer.isEmpty())
        return badTrust("`issuer` must be the `iss` of the JWTs. Without `keys`, it must be an https URL.", "/issuer");
    if (trust.audience.isEmpty())
        return badTrust("Add `audience`: the `aud` of the JWTs, such as \"nesoi\".", "/audience");
    if (!trust.ca.isEmpty() && !trust.ca.contains("-----BEGIN CERTIFICATE-----"))
        return badTrust("`ca` must be the text of a PEM certificate.", "/ca");
    if (auto problem = checkRequiredClaims(trust.claims))
        return *std::move(problem);
    return trust;
}

std::optional<QString> Trust::findWrongClaim(const QJsonObject &given) const
{
    for (auto claim = claims.begin(); claim != claims.end(); ++claim) {
        if (!shareValue(*claim, findClaim(given, claim.key())))
            return claim.key();
    }
    return std::nullopt;
}

bool Trust::overlaps(const Trust &other) const
{
    const auto fitsBoth = [&](const QString &name) {
        return !other.claims.contains(name) || shareValue(claims[name], other.claims[name])
            || name.contains("group"_L1, Qt::CaseInsensitive) || name.contains("role"_L1, Qt::CaseInsensitive);
    };
    return issuer == other.issuer && audience == other.audience && std::ranges::all_of(claims.keys(), fitsBoth);
}

bool Trust::narrows(const Trust &other) const
{
    bool hasFewerValues = false;
    bool hasOtherValues = false;
    for (auto claim = other.claims.begin(); claim != other.claims.end(); ++claim) {
        const QString name = claim.key();
        const QString alias = name.startsWith(u'/') ? name.sliced(1) : QString(u'/' + name);
        const QJsonValue own = claims[claims.contains(name) ? name : alias];
        if (!shareValue(own, *claim) && !shareValue(*claim, own))
            return false;
        hasFewerValues |= hasValueBeyond(*claim, own);
        hasOtherValues |= hasValueBeyond(own, *claim);
    }
    return claims.size() > other.claims.size() || (hasFewerValues && !hasOtherValues);
}

bool Trust::isAudienceOf(const QJsonObject &given) const
{
    return shareValue(audience, given["aud"_L1]);
}

} // namespace nesoi
