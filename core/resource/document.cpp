// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/document.h"

#include "common/text/encoding.h"
#include "common/values/jsonsyntax.h"
#include "resource/hookendpoint.h"
#include "resource/hookregistration.h"

#include <QUrl>

#include <algorithm>
#include <charconv>
#include <cstring>
#include <optional>

namespace nesoi
{

namespace
{

constexpr QByteArrayView unstamped("0000-00-00 00:00:00.000000");
constexpr double maxSeconds = 10.0 * 365 * 24 * 3600;

using Type = JsonMember::Type;

/// Compat(0.3.0): The console takes the first word in backquotes of the detail for the member's name.
Problem badMember(const char *type, QByteArrayView key, const QByteArray &detail, const QByteArray &innerPointer = {})
{
    Problem problem{400, type, detail, pointerStep(key) + innerPointer};
    problem.facts.field = asStd(key);
    return problem;
}

/// Finds a required member of a type. what: the type in words, "a string".
Result<const JsonMember *, Problem> require(const CanonicalObject &object, QByteArrayView key, Type type,
                                            QByteArrayView what)
{
    const JsonMember *member = object.find(key);
    if (!member)
        return missingMember(key, what);
    if (member->type != type)
        return wrongType(key, what);
    return member;
}

std::optional<Problem> checkEndpoints(const CanonicalObject &object, const DocumentLimits &limits)
{
    const auto endpoints = require(object, "endpoints", Type::Object, "an object of strings, such as {}");
    if (!endpoints)
        return endpoints.error();
    const auto entries = parseCanonicalObject((*endpoints)->text, limits.maxDepth);
    if (!entries)
        return entries.error();
    const auto wrong = std::find_if(entries->members.begin(), entries->members.end(),
                                    [](const JsonMember &entry) { return entry.type != Type::String; });
    if (wrong == entries->members.end())
        return std::nullopt;
    return badMember("wrong-type", "endpoints", "Every value in `endpoints` must be a string.",
                     pointerStep(wrong->key));
}

/// Seconds: a number above 0, at most 10 years.
std::optional<Problem> checkSeconds(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    if (!member)
        return std::nullopt;
    if (member->type != Type::Number)
        return wrongType(key, "a number of seconds, or be left out");
    double seconds = 0;
    std::from_chars(member->text.cbegin(), member->text.cend(), seconds);
    if (seconds > 0 && seconds <= maxSeconds)
        return std::nullopt;
    return badMember("bad-number", key,
                     "`" + key.toByteArray() + "` must be above 0 and at most 315360000 seconds (10 years).");
}

std::optional<Problem> checkHost(const CanonicalObject &object, const DocumentLimits &limits)
{
    if (auto problem = checkEndpoints(object, limits))
        return problem;
    const JsonMember *master = object.find("master");
    if (master && master->type != Type::Boolean)
        return wrongType("master", "true or false, or be left out");
    if (auto problem = checkSeconds(object, "ttl"))
        return problem;
    return checkSeconds(object, "reap");
}

/// The message does not repeat the input, because it may be a secret.
Problem badSecret(QByteArrayView what)
{
    return {400, "bad-secret", "`secret` must be " + what.toByteArray() + '.', "/secret"};
}

std::optional<Problem> checkSecret(const CanonicalObject &object)
{
    const JsonMember *secret = object.find("secret");
    if (!secret || secret->type == Type::Boolean || (secret->type == Type::String && signingKey(secret->string)))
        return std::nullopt;
    return badSecret("\"whsec_\" and base64 of 24 to 64 bytes, or a string of 16 to 256 characters; true keeps the "
                     "current secret, and false means no secret");
}

/// Replaces a client's `secret` by the text to store.
std::optional<Problem> resolveSecret(CanonicalObject &object, const QByteArray &currentSecret)
{
    const JsonMember *secret = object.find("secret");
    if (!secret || secret->type == Type::String)
        return std::nullopt;
    if (secret->text == "false") {
        object.remove("secret");
        return std::nullopt;
    }
    if (currentSecret.isEmpty() || isChatSecret(currentSecret))
        return badSecret("a string, because the web-hook has no secret yet that true could keep");
    object.set({"secret", Type::String, jsonString(currentSecret), currentSecret});
    return std::nullopt;
}

/// Moves the URL of a chat web-hook from `endpoint` to `secret`. An endpoint as clients see it keeps the current URL.
std::optional<Problem> hideChatUrl(CanonicalObject &object, ChatAddress address, const QByteArray &currentSecret)
{
    const JsonMember *secret = object.find("secret");
    if (secret && secret->type == Type::String)
        return badSecret("left out, because chat services check no signatures: their address is the secret");
    if (const JsonMember *refreshes = object.find("refreshes"); refreshes && refreshes->text == "true")
        return wrongType("refreshes", "left out, because no chat messages are sent for heartbeats");
    const QByteArray shown = address.shownEndpoint();
    if (address.isOriginOnly())
        address.url = address.urlIn(currentSecret);
    if (address.url.isEmpty() && secret && secret->text == "true")
        return Problem{400, "bad-endpoint", "`endpoint` must be the whole address that the chat service has given you.",
                       "/endpoint"};
    object.set({"endpoint", Type::String, jsonString(shown), shown});
    object.remove("secret");
    if (!address.url.isEmpty())
        object.set({"secret", Type::String, jsonString(address.toSecret()), address.toSecret()});
    return std::nullopt;
}

/// The message does not repeat the input.
Problem badAuthorization(QByteArrayView what)
{
    return {400, "bad-secret", "`nesoi_authorization` must be " + what.toByteArray() + '.', "/nesoi_authorization"};
}

bool isAuthorizationValue(const QByteArray &text)
{
    constexpr qsizetype maxBytes = 8192;
    const auto isPrintable = [](char c) { return c >= ' ' && c < '\x7F'; };
    return !text.isEmpty() && text.size() <= maxBytes && text == text.trimmed()
        && std::ranges::all_of(text, isPrintable);
}

/// Moves a client's `nesoi_authorization` into `secret`. Call it when `endpoint` and `secret` are those to store.
std::optional<Problem> hideAuthorization(CanonicalObject &object, const std::optional<HookAuthorization> &current)
{
    const JsonMember *given = object.find(authorizationMember);
    if (!given || given->text == "false") {
        object.remove(authorizationMember);
        return std::nullopt;
    }
    const bool isKept = given->text == "true";
    if (!isKept && !isAuthorizationValue(given->string))
        return badAuthorization("one line of at most 8192 ASCII characters, such as \"Bearer TOKEN\"; true keeps the "
                                "current value, and false means none");
    if (given->string.toLower().startsWith("authorization:"))
        return badAuthorization("only the value of the header, without its name, such as \"Bearer TOKEN\"");
    const HookRegistration hook = parseHook(object.print());
    if (!QUrl::fromEncoded(hook.url()).userInfo().isEmpty())
        return badAuthorization("left out, because the user and password of `endpoint` are sent in the same header");
    if (isKept && !current)
        return std::nullopt;
    const HookAuthorization authorization{hook.url(), isKept ? current->valueFor(hook.url()) : given->string};
    if (authorization.value.isEmpty())
        return badAuthorization(current && current->value.isEmpty()
                                    ? "a string, because the web-hook has no value yet that true could keep"
                                    : "given again as a string, because the endpoint changes");
    const QByteArray packed = authorization.packWith(hook.secret);
    object.set({"secret", Type::String, jsonString(packed), packed});
    object.set({authorizationMember.toByteArray(), Type::Boolean, "true"});
    return std::nullopt;
}

std::optional<Problem> checkHook(const CanonicalObject &object)
{
    const JsonMember *refreshes = object.find("refreshes");
    if (refreshes && refreshes->type != Type::Boolean)
        return wrongType("refreshes", "true or false, or be left out");
    if (auto problem = checkSecret(object))
        return problem;
    const auto endpoint = require(object, "endpoint", Type::String, "a string, the URI that notifications are sent to");
    if (!endpoint)
        return endpoint.error();
    const auto chat = ChatAddress::parse((*endpoint)->string);
    if (const auto fault = findFaultOfEndpoint(chat ? chat->url : (*endpoint)->string))
        return Problem{400, "bad-endpoint", *fault, "/endpoint"};
    return std::nullopt;
}

/// Checks what is special about a PrefixHook, and sets `covers`.
std::optional<Problem> completePrefixHook(CanonicalObject &object, const ResourcePath &path)
{
    const std::optional<QByteArray> prefix = path.coveredPrefix();
    if (!prefix)
        return Problem{
            400, "bad-name",
            "Begin the prefix with \"app.\": a web-hook for /app/prod-* is at /prefix-hooks/app.prod-/NAME."};
    const QByteArray covers = "/app/" + *prefix + '*';
    if (const JsonMember *given = object.find("covers"); given && given->string != covers)
        return Problem{400, "name-mismatch", "`covers` must be " + jsonString(covers) + ", as in the path.", "/covers"};
    object.set({"covers", Type::String, jsonString(covers), covers});
    return std::nullopt;
}

bool isControlOrLineBreak(char32_t character)
{
    return (character < 0x20 && character != '\t') || (character >= 0x7F && character <= 0x9F) || character == 0x2028
        || character == 0x2029;
}

/// Returns a text with a space for each character that Nesoi-Reason must not have.
/// Compat(0.2.0): Programs could send any text as the reason of a maintenance, so it is not refused.
QByteArray withoutControlCharacters(const QByteArray &text)
{
    QString line = QString::fromUtf8(text);
    const auto isControl = [](QChar character) { return isControlOrLineBreak(character.unicode()); };
    std::ranges::replace_if(line, isControl, QChar(QChar::Space));
    return line.toUtf8();
}

/// Parses an object whose `name` must equal the path's name.
Result<CanonicalObject, Problem> parseNamed(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits)
{
    auto object = parseCanonicalObject(body, limits.maxDepth);
    if (auto problem = object ? checkName(*object, path) : std::nullopt)
        return *std::move(problem);
    return object;
}

} // namespace

Problem wrongType(QByteArrayView key, QByteArrayView what)
{
    return badMember("wrong-type", key, "`" + key.toByteArray() + "` must be " + what.toByteArray() + ".");
}

void Document::stamp(QByteArrayView updatedAt)
{
    Q_ASSERT(updatedAt.size() == unstamped.size());
    if (updatedAtOffset >= 0)
        std::memcpy(text.data() + updatedAtOffset, updatedAt.data(), static_cast<size_t>(unstamped.size()));
}

Result<Document, Problem> parseDocument(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits,
                                        const DocumentContext &context)
{
    const bool isTooLarge = body.size() > limits.maxJsonBytes && path.kind() != ResourceKind::Application
        && qint64(compactJsonSize(asStd(body))) > limits.maxJsonBytes; // An application may have a file besides.
    if (isTooLarge)
        return Problem{413, "body-too-large",
                       "As compact JSON, a document may hold at most " + QByteArray::number(limits.maxJsonBytes)
                           + " bytes: send less, or raise --max-body."};
    if (path.traits().parse && !(path.traits().hasIssuedSecret && context.newSecret.isEmpty()))
        return path.traits().parse(path, body, limits, context);
    if (const auto object = parseNamed(path, body, limits); !object)
        return object.error();
    return Problem{400, "not-a-document",
                   "Write to an application, a host or a web-hook: " + path.text() + " is none of these."};
}

Result<Document, Problem> parseHostDocument(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits,
                                            const DocumentContext &)
{
    auto object = parseCanonicalObject(body, limits.maxDepth);
    if (!object)
        return object.error();
    if (object->find("name") == nullptr) // The Nesoi of 2011 needs only `endpoints`.
        object->set({"name", Type::String, jsonString(path.name()), path.name().toByteArray()});
    if (auto problem = checkName(*object, path))
        return *std::move(problem);
    if (auto problem = checkHost(*object, limits))
        return *std::move(problem);
    return printDocument(path, *std::move(object));
}

Result<Document, Problem> parseHookDocument(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits,
                                            const DocumentContext &context)
{
    auto object = parseNamed(path, body, limits);
    if (auto problem = object ? checkHook(*object) : object.error())
        return *std::move(problem);
    const bool hasPrefix = path.kind() == ResourceKind::PrefixHook;
    if (auto problem = hasPrefix ? completePrefixHook(*object, path) : std::nullopt)
        return *std::move(problem);
    const auto chat = ChatAddress::parse(object->find("endpoint")->string);
    if (auto problem
        = chat ? hideChatUrl(*object, *chat, context.currentSecret) : resolveSecret(*object, context.currentSecret))
        return *std::move(problem);
    if (auto problem = hideAuthorization(*object, context.currentAuthorization))
        return *std::move(problem);
    for (const QByteArrayView member : path.traits().addedMembers)
        object->remove(member);
    const quint64 state = !chat || hasPrefix ? context.seen : context.seenByChat ? context.seenByChat() : 0;
    const QByteArray seen = QByteArray::number(state, 16).rightJustified(16, '0');
    object->set({"_seen", Type::String, jsonString(seen), seen});
    return Document{path, object->print()};
}

Result<Document, Problem> parseMaintenanceDocument(const ResourcePath &path, QByteArrayView body,
                                                   const DocumentLimits &limits, const DocumentContext &)
{
    auto object = parseCanonicalObject(body.isEmpty() ? "{}" : body, limits.maxDepth);
    if (!object)
        return object.error();
    if (const JsonMember *reason = object->find("reason")) {
        if (reason->type != Type::String)
            return wrongType("reason", "a string, or be left out");
        const QByteArray line = withoutControlCharacters(reason->string);
        object->set({"reason", Type::String, jsonString(line), line});
    }
    const QByteArray host = path.collection().name().toByteArray();
    if (const JsonMember *given = object->find("host"); given && given->string != host)
        return Problem{400, "name-mismatch", "`host` must be " + jsonString(host) + ", as in the path.", "/host"};
    object->set({"host", Type::String, jsonString(host), host});
    return printDocument(path, *std::move(object));
}

Result<Document, Problem> parseNewHook(const ResourcePath &hooks, QByteArrayView body, const DocumentLimits &limits,
                                       const DocumentContext &context)
{
    Result<CanonicalObject, Problem> object = parseCanonicalObject(body, limits.maxDepth);
    if (!object)
        return object.error();
    const auto name = require(*object, "name", Type::String, "a string, the name of the web-hook");
    if (!name)
        return name.error();
    Result<ResourcePath, Problem> path = hooks.member((*name)->string);
    if (!path) {
        Problem problem = path.error();
        problem.pointer = "/name";
        return problem;
    }
    return parseDocument(*path, body, limits, context);
}

std::optional<Problem> checkName(const CanonicalObject &object, const ResourcePath &path)
{
    const JsonMember *name = object.find("name");
    if (name && name->string == path.name()) // Only strings have one.
        return std::nullopt;
    const QByteArray expected = jsonString(path.name()) + ", as in the path";
    if (const auto string = require(object, "name", Type::String, "the string " + expected); !string)
        return string.error();
    return Problem{400, "name-mismatch", "`name` must be " + expected + ".", "/name"};
}

Document printDocument(const ResourcePath &path, CanonicalObject &&object)
{
    object.set({"updated_at", Type::String, jsonString(unstamped), unstamped.toByteArray()});
    Document document{path, object.print()};
    const QByteArrayView quoted = topLevelMember(document.text, "updated_at");
    document.updatedAtOffset = quoted.data() - document.text.constData() + 1;
    return document;
}

bool isOneLineOfUtf8(QByteArrayView text)
{
    return isUtf8(asStd(text)) && std::ranges::none_of(toUtf32(asStd(text)), isControlOrLineBreak);
}

bool isMaster(QByteArrayView hostText)
{
    return topLevelMember(hostText, "master") == "true";
}

std::optional<RolloutState> rolloutStateOf(QByteArrayView text)
{
    const std::string_view quoted = asStd(topLevelMember(text, "state"));
    return quoted.size() > 2 && quoted.starts_with('"') ? parseRolloutState(quoted.substr(1, quoted.size() - 2))
                                                        : std::nullopt;
}

} // namespace nesoi
