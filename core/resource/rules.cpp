// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/rules.h"

#include "config/names.h"
#include "resource/resourcepath.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace nesoi
{

namespace
{

constexpr QByteArrayView everythingElse("/"); ///< All but the tokens.
constexpr QByteArrayView tokens("/tokens");
constexpr QByteArrayView metrics("/metrics");

std::optional<Right> parseRight(QByteArrayView text)
{
    for (const Right right : {Right::None, Right::Read, Right::Write}) {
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
    return parsed && parsed->text() == example && (example.startsWith("/app") || example.startsWith("/srv"));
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
        const bool isPrefix = member.key.endsWith('*');
        const QByteArray path = isPrefix ? member.key.chopped(1) : member.key;
        if (!isRulePath(path, isPrefix))
            return Problem{
                400, "bad-rules",
                "A path in `allow` must be that of a resource or a collection below /app or /srv, such as /app/shop, "
                "or a prefix followed by \"*\", such as /app/shop*, or \"/\", /metrics or /tokens.",
                "/allow" + pointerStep(member.key)};
        const std::optional<Right> right = parseRight(member.string);
        if (!right)
            return Problem{400, "bad-rules", "A path in `allow` must have the value \"read\", \"write\" or \"none\".",
                           "/allow" + pointerStep(member.key)};
        rules.add({path, isPrefix, *right});
    }
    return rules;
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
    for (const auto &[path, isPrefix, right] : m_rules)
        object.set({isPrefix ? path + '*' : path, JsonMember::Type::String, jsonString(toText(right))});
    return object.print();
}

void AccessRules::add(Rule rule)
{
    const auto rank = [](const Rule &one) { return ruleRank(asStd(one.path), one.isPrefix); };
    m_rules.insert(std::ranges::upper_bound(m_rules, rank(rule), std::greater(), rank), std::move(rule));
}

Right AccessRules::rightAt(QByteArrayView path) const
{
    const auto decisive = std::ranges::find_if(
        m_rules, [path](const Rule &rule) { return ruleCovers(asStd(rule.path), rule.isPrefix, asStd(path)); });
    return decisive == m_rules.end() ? Right::None : decisive->right;
}

bool AccessRules::allows(Right right, QByteArrayView path) const
{
    return rightAt(path) >= right;
}

bool AccessRules::allowsAllBelow(QByteArrayView path, Right right) const
{
    const QByteArray members = below(path);
    return allows(right, members) && std::ranges::none_of(m_rules, [&](const Rule &rule) {
               return rule.right < right && rule.path.size() > members.size() && rule.path.startsWith(members);
           });
}

bool AccessRules::allowsSomeBelow(QByteArrayView path, Right right) const
{
    const QByteArray members = below(path);
    return allows(right, members) || std::ranges::any_of(m_rules, [&](const Rule &rule) {
               return rule.right >= right && rule.path.startsWith(members) && rule.path != tokens
                   && rule.path != metrics;
           });
}

} // namespace nesoi
