// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Fuzzes the parsers of tokens. The first byte chooses the parser, the rest is its input.

#include "fuzzing.h"
#include "resource/resourcepath.h"
#include "resource/token.h"

#include <tuple>

using namespace nesoi;

namespace
{

void checkRules(const AccessRules &rules)
{
    for (const char *text : {"/app/a", "/app/b", "/app/a/web-hooks/h", "/srv/a/a", "/srv/a/b", "/srv/b/a"}) {
        const ResourcePath path = *ResourcePath::parse(text);
        const QByteArray collection = path.collection().text();
        for (const Right right : {Right::Read, Right::Write}) {
            const bool isAllowed = rules.allows(right, path.text());
            require(isAllowed || !rules.allowsAllBelow(collection, right), "what holds for all holds for each");
            require(!isAllowed || rules.allowsSomeBelow(collection, right), "what holds for one holds for some");
            require(isAllowed || !rules.allowsAllBelow("/", right), "what holds for everything holds for each");
            require(!isAllowed || rules.allowsSomeBelow("/", right), "what holds for one holds somewhere");
        }
        require(rules.allows(Right::Read, text) || !rules.allows(Right::Write, text), "writing includes reading");
    }
}

/// input: the value of `allow`.
void fuzzRules(QByteArrayView input)
{
    const auto token = parseCanonicalObject("{\"allow\": " + input.toByteArray() + '}', 64);
    const JsonMember *allow = token ? token->find("allow") : nullptr;
    if (!allow)
        return;
    const auto rules = AccessRules::parse(*allow);
    if (!rules) {
        require(rules.error().status == 400 && !rules.error().pointer.isEmpty(), "a refusal names the place");
        return;
    }
    checkRules(*rules);
    const auto again = AccessRules::parse({"allow", JsonMember::Type::Object, rules->print()});
    require(again && *again == *rules, "printed rules are parsed again");
}

/// input: the body of a PUT.
void fuzzDocument(QByteArrayView input)
{
    const ResourcePath path = *ResourcePath::parse("/tokens/ci");
    auto document = parseDocument(path, input, {}, {.newSecret = "first secret"});
    std::ignore = parseToken(input);
    std::ignore = shownToken(input);
    if (!document) {
        require(document.error().status == 400, "a refusal blames the client");
        return;
    }
    document->stamp("2011-08-03 18:04:21.123456");
    const auto token = parseToken(document->text);
    require(token && token->name == "ci" && token->hash == hashOf("first secret"), "a token can be found");
    const QByteArray shown = shownToken(document->text);
    require(!shown.contains(token->hash.toHex()), "the hash is not shown");
    auto again = parseDocument(path, shown, {}, {.newSecret = "second secret"});
    require(again.ok(), "what clients see can be written back");
    keepSecret(again->text, document->text);
    require(parseToken(again->text) == token, "a token keeps its secret and its rules");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{fuzzRules, fuzzDocument}, data, size);
}
