// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/rules.h"

#include "common/text/names.h"
#include "resource/resourcepath.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace nesoi
{

namespace
{

constexpr QByteArrayView everythingElse("/"); ///< All but the tokens and the secrets.
constexpr QByteArrayView tokens("/tokens");
constexpr QByteArrayView metrics("/metrics");

Right commonRight(Right a, Right b)
{
    return Right(quint8(a) & quint8(b));
}

bool includesRight(Right given, Right needed)
{
    return commonRight(given, needed) == needed;
}

std::optional<Right> parseRight(QByteArrayView text)
{
    for (const Right right : {Right::None, Right::Read, Right::Store, Right::Write}) {
        if (text == toText(right))
            return right;
    }
    return std::nullopt;
}

/// Returns whether a rule can have this path. isPrefix: it had a "*" at its end, so a name must be able to continue it.
bool isRulePath(const QByteArray &path, bool isPrefix)
{
    if (!isPrefix && (path == everythingElse || path == tokens || path == metrics))
        return true;
    const QByteArray example = isPrefix ? path + 'x' : path;
    const auto parsed = ResourcePath::parse(example);
    return parsed && parsed->text() == example
        && (example.startsWith("/app") || example.startsWith("/srv") || (isOfSecrets(example) && !parsed->isRecord()));
}

/// Returns the path of a rule with a text for each placeholder.
QByteArray fillPlaceholders(const QByteArray &path, const QByteArrayList &texts)
{
    const QByteArrayList parts = path.split('{');
    QByteArray filled = parts.first();
    for (qsizetype i = 0; i < texts.size(); ++i)
        filled += texts[i] + parts[i + 1];
    return filled;
}

/// Returns the path of a rule with an ordinary name for each placeholder.
QByteArray examplePathOf(const QByteArray &path)
{
    return QByteArray(path).replace('{', '0');
}

/// Returns the path of the web-hooks that a prefix covers although it is meant for hosts. Otherwise returns nothing.
QByteArray hooksBesideHosts(const QByteArray &prefix)
{
    const QByteArray hooks = prefix.first(prefix.lastIndexOf('/')) + "/web-hooks";
    const bool isForHosts = prefix.startsWith("/srv/") && prefix.count('/') == 3 && prefix != hooks;
    return isForHosts && hooks.startsWith(prefix) ? hooks : QByteArray();
}

/// Returns the beginning of the paths below this one.
QByteArray below(QByteArrayView path)
{
    return path == everythingElse ? path.toByteArray() : path.toByteArray() + '/';
}

} // namespace

QByteArrayView toText(Right right)
{
    switch (right) {
    case Right::None:
        return "none";
    case Right::Read:
        return "read";
    case Right::Store:
        return "store";
    case Right::Write:
        return "write";
    }
    return {};
}

Result<AccessRules, Problem> AccessRules::parse(const JsonMember &allow)
{
    const auto object = parseCanonicalObject(allow.text, 2);
    if (allow.type != JsonMember::Type::Object || !object || object->members.size() > maxRules)
        return Problem{400, "bad-rules",
                       "`allow` must be an object of at most 100 paths, such as {\"/app/shop\": \"write\", \"/srv\": "
                       "\"read\"}.",
                       "/allow"};
    AccessRules rules;
    for (const JsonMember &member : object->members) {
        std::optional<Rule> rule = parseRulePath(member.key);
        if (!rule && member.key.contains('{'))
            return Problem{400, "bad-rules",
                           "A claim in `allow` must stand for a name or a part of it, such as /srv/shop/{sub}, and its "
                           "path must not have a \"*\".",
                           "/allow" + pointerStep(member.key)};
        if (!rule)
            return Problem{
                400, "bad-rules",
                "A path in `allow` must be that of a resource or a collection below /app, /srv or /secrets, such as "
                "/app/shop, or a prefix followed by \"*\", such as /app/shop*, or \"/\", /metrics or /tokens.",
                "/allow" + pointerStep(member.key)};
        const std::optional<Right> right = parseRight(member.string);
        if (!right || (right == Right::Store && !isOfSecrets(rule->path)))
            return Problem{400, "bad-rules",
                           "A path in `allow` must have the value \"read\", \"write\" or \"none\". One of secrets may "
                           "also have \"store\".",
                           "/allow" + pointerStep(member.key)};
        rule->right = *right;
        rules.add(*std::move(rule));
    }
    return rules;
}

std::optional<AccessRules::Rule> AccessRules::parseRulePath(const QByteArray &text)
{
    Rule rule{.path = {}, .isPrefix = text.endsWith('*')};
    const QByteArrayList parts = text.chopped(rule.isPrefix ? 1 : 0).split('{');
    rule.path = parts.first();
    for (const QByteArray &part : parts.sliced(1)) {
        const qsizetype end = part.indexOf('}');
        if (end < 1 || rule.isPrefix || rule.path.lastIndexOf('{') > rule.path.lastIndexOf('/'))
            return std::nullopt;
        rule.claims.append(part.first(end));
        rule.path += '{' + part.sliced(end + 1);
    }
    if (!isRulePath(examplePathOf(rule.path), rule.isPrefix))
        return std::nullopt;
    if (rule.isPrefix)
        rule.hooks = hooksBesideHosts(rule.path);
    return rule;
}

QByteArrayList AccessRules::gainsOver(const AccessRules &others) const
{
    QByteArrayList gains;
    for (const AccessRules *rules : {this, &others}) { // A right changes only where a rule begins.
        for (const Rule &rule : rules->m_rules) {
            const QByteArray path = rule.path + (rule.isPrefix ? "*" : "");
            const Right right = rightAt(path);
            const QByteArray gain = toText(right).toByteArray() + " on " + QByteArray(path).replace('{', "{CLAIM}");
            if (right != Right::None && !others.allows(right, path) && !gains.contains(gain))
                gains.append(gain);
        }
    }
    return gains;
}

bool AccessRules::namesSecrets() const
{
    return std::ranges::any_of(m_rules, isOfSecrets, &Rule::path);
}

bool AccessRules::usesClaims() const
{
    return std::ranges::any_of(m_rules, [](const Rule &rule) { return !rule.claims.isEmpty(); });
}

Result<AccessRules, QByteArray>
AccessRules::withClaims(const std::function<QByteArray(const QByteArray &claim)> &valueOf) const
{
    AccessRules filled = *this;
    std::erase_if(filled.m_rules, [](const Rule &rule) { return !rule.claims.isEmpty(); });
    for (const Rule &rule : m_rules) {
        if (rule.claims.isEmpty())
            continue;
        QByteArrayList values;
        for (const QByteArray &claim : rule.claims) {
            if (!isName(asStd(values.emplace_back(valueOf(claim)))))
                return claim;
        }
        Rule one{.path = fillPlaceholders(rule.path, values), .right = rule.right};
        const auto path = ResourcePath::parse(one.path);
        if (!path || path->kind() != ResourcePath::parse(examplePathOf(rule.path))->kind())
            return rule.claims.last();
        for (const Rule &other : m_rules) {
            if (other.path.size() > rule.path.indexOf('{')
                && ruleCovers(asStd(other.path), other.isPrefix, asStd(one.path)))
                one.right = commonRight(one.right, other.right);
        }
        const auto isSame = [&one](const Rule &other) { return other.path == one.path && !other.isPrefix; };
        if (const auto same = std::ranges::find_if(filled.m_rules, isSame); same != filled.m_rules.end())
            same->right = commonRight(same->right, one.right);
        else
            filled.add(std::move(one));
    }
    return filled;
}

std::map<QByteArray, QByteArray> AccessRules::inferClaims(Right right, const QByteArray &path) const
{
    const QByteArrayList names = path.split('/');
    std::map<QByteArray, QByteArray> claims;
    for (const Rule &rule : m_rules) {
        const QByteArrayList patterns = rule.path.split('/');
        bool covers = includesRight(rule.right, right) && patterns.size() <= names.size();
        QByteArrayList values;
        for (qsizetype i = 0; covers && i < patterns.size(); ++i) {
            const QByteArrayList ends = patterns[i].split('{');
            const QByteArray &name = names[i];
            covers = ends.size() == 1
                ? name == ends[0]
                : name.size() >= patterns[i].size() && name.startsWith(ends[0]) && name.endsWith(ends[1]);
            if (covers && ends.size() > 1)
                values.append(name.sliced(ends[0].size()).chopped(ends[1].size()));
        }
        for (qsizetype i = 0; covers && i < values.size(); ++i)
            claims.emplace(rule.claims[i], values[i]);
    }
    return claims;
}

AccessRules AccessRules::everything()
{
    AccessRules rules;
    rules.add({everythingElse.toByteArray(), false, Right::Write});
    rules.add({tokens.toByteArray(), false, Right::Write});
    return rules;
}

QByteArray AccessRules::print() const
{
    CanonicalObject object;
    for (const Rule &rule : m_rules) {
        QByteArrayList placeholders;
        for (const QByteArray &claim : rule.claims)
            placeholders.append('{' + claim + '}');
        object.set({fillPlaceholders(rule.path, placeholders) + (rule.isPrefix ? "*" : ""), JsonMember::Type::String,
                    jsonString(toText(rule.right))});
    }
    return object.print();
}

void AccessRules::add(Rule rule)
{
    const auto rank = [](const Rule &one) { return ruleRank(asStd(one.path), one.isPrefix); };
    m_rules.insert(std::ranges::upper_bound(m_rules, rank(rule), std::greater(), rank), std::move(rule));
}

Right AccessRules::rightAt(QByteArrayView path) const
{
    Right limit = Right::Write;
    for (const Rule &rule : m_rules) {
        if (!ruleCovers(asStd(rule.path), rule.isPrefix, asStd(path)))
            continue;
        limit = commonRight(limit, rule.right);
        if (rule.hooks.isEmpty() || !ruleCovers(asStd(rule.hooks), false, asStd(path)))
            return limit;
    }
    return isOfSecrets(path) && areOfAdministrator() ? Right::Write : Right::None;
}

bool AccessRules::allows(Right right, QByteArrayView path) const
{
    return includesRight(rightAt(path), right);
}

bool AccessRules::allowsAllBelow(QByteArrayView path, Right right) const
{
    const QByteArray members = below(path);
    return allows(right, members) && std::ranges::none_of(m_rules, [&](const Rule &rule) {
               return !includesRight(rule.right, right) && rule.path.size() > members.size()
                   && rule.path.startsWith(members) && isOfSecrets(rule.path) == isOfSecrets(path);
           });
}

bool AccessRules::allowsReadingHosts(QByteArrayView service) const
{
    const QByteArray members = below(service);
    const QByteArray hooks = members + "web-hooks/";
    return allows(Right::Read, members) && std::ranges::none_of(m_rules, [&](const Rule &rule) {
               return !includesRight(rule.right, Right::Read) && rule.path.startsWith(members)
                   && !(rule.isPrefix ? rule.path : below(rule.path)).startsWith(hooks);
           });
}

bool AccessRules::allowsSomeBelow(QByteArrayView path, Right right) const
{
    const QByteArray members = below(path);
    return allows(right, members) || std::ranges::any_of(m_rules, [&](const Rule &rule) {
               return includesRight(rule.right, right) && rule.path.startsWith(members) && rule.path != tokens
                   && rule.path != metrics && isOfSecrets(rule.path) == isOfSecrets(path);
           });
}

} // namespace nesoi
