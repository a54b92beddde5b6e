// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/canonicaljson.h"

#include "common/text/encoding.h"
#include "common/values/jsonscanner.h"
#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

using Type = JsonMember::Type;

// ---- Faults

/// bytes: the fault is in the last of this many.
Problem badJson(QByteArrayView json, TextPosition place, qsizetype bytes, QByteArrayView reason, QByteArray pointer)
{
    const QByteArrayView upTo = json.first(std::clamp<qsizetype>(bytes, 1, json.size()));
    place.advance(upTo.chopped(1));
    place.column -= isUtf8Continuation(upTo.back()) ? 1 : 0;
    return {400, "bad-json", "Correct the JSON at " + place.toText() + ": " + reason.toByteArray() + ".",
            std::move(pointer)};
}

/// Returns errors for which there is a better explanation than JsonScanner's.
std::optional<Problem> refuseBeforeParsing(QByteArrayView json, TextPosition origin)
{
    if (json.trimmed().isEmpty())
        return Problem{400, "bad-json", "Send a JSON object: the body is empty.", ""};
    if (json.startsWith("\xEF\xBB\xBF"))
        return badJson(json, origin, 1, "leave out the byte order mark", "");
    if (const qsizetype nul = json.indexOf('\0'); nul >= 0)
        return badJson(json, origin, nul + 1, "leave out the NUL byte; in a string it is written \\u0000", "");
    return std::nullopt;
}

// ---- Reading

/// Maximum total indentation in bytes; real documents need far less.
constexpr size_t maxIndentation = 8 * 1024 * 1024;

/// Parses a CanonicalObject.
///
/// A member's value is first printed without white space. The members of an object in it are sorted when it ends, which
/// copies no more than its bytes. Indentation, which may be most of the text, is added when the value is complete.
class Reader
{
public:
    Reader(QByteArrayView json, int maxDepth, KeyOrder order, TextPosition origin)
        : m_json(json)
        , m_scanner(asStd(json))
        , m_maxDepth(maxDepth)
        , m_order(order)
        , m_origin(origin)
    {
        // Enough for most documents.
        m_object.members.reserve(12);
        m_frames.reserve(8);
        m_compact.reserve(asStd(json).size());
    }

    [[nodiscard]] Result<CanonicalObject, Problem> read() &&;

private:
    /// A container that is being parsed.
    struct Frame {
        Type type;
        size_t begin; ///< Start of its text in m_compact.
        size_t firstMember; ///< Start of an object's members in m_members.
        qsizetype elements = 0; ///< Number of complete elements or members.
    };
    /// A member of an object below the top level that is being parsed.
    struct Member {
        size_t key, keySize; ///< Position in m_keys.
        size_t begin, size; ///< Position in m_compact, the printed key included.
    };

    bool readAll();
    bool readNextPart(Frame &frame);
    bool readKey();
    bool readValue();
    bool readWord(Type type, std::string_view word);
    bool readString();
    void appendCanonical(const JsonScanner::String &string);
    bool readNumber();
    bool beginValue(Type type);
    void endValue();
    bool scalar(Type type, std::string_view text);
    bool start(Type type);
    bool end(const Frame &frame);
    bool endTopLevel();
    bool orderMembers(const Frame &frame);
    [[nodiscard]] bool keepsOrder() const;
    bool fail(QByteArray type, QByteArray detail);
    bool failHere(QByteArrayView fault);
    bool failNumber(std::string_view letters);
    bool failDuplicate(std::string_view key);
    [[nodiscard]] std::string_view keyOf(const Member &member) const;
    [[nodiscard]] QByteArray pointer(bool intoInnermost) const;

    QByteArrayView m_json;
    JsonScanner m_scanner;
    int m_maxDepth;
    KeyOrder m_order;
    TextPosition m_origin;
    CanonicalObject m_object;
    std::vector<Frame> m_frames; ///< From the outermost to the innermost.
    std::vector<Member> m_members; ///< Members of all open objects below the top level.
    std::string m_keys; ///< Decoded keys of m_members.
    std::string m_compact; ///< The parsed part of the value of m_object's last member.
    size_t m_indentation = 0; ///< Indentation of all values so far, in bytes.
    bool m_isAtValue = false; ///< A value comes next in the innermost container.
    std::optional<Problem> m_problem;
};

bool Reader::beginValue(Type type)
{
    if (m_frames.empty()) {
        if (type != Type::Object)
            return fail("not-an-object", "Send a JSON object, in braces.");
        return true;
    }
    m_indentation += 2 * m_frames.size();
    if (m_indentation > std::max(maxIndentation, asStd(m_json).size())) // A large export is already indented.
        return fail("too-deep", "Use less nesting: with indentation, this document would be several times as long.");
    const Frame &frame = m_frames.back();
    if (m_frames.size() == 1)
        m_object.members.back().type = type;
    else if (frame.type == Type::Array && frame.elements > 0)
        m_compact += ',';
    return true;
}

void Reader::endValue()
{
    m_isAtValue = false;
    Frame &frame = m_frames.back();
    if (m_frames.size() == 1) {
        JsonMember &member = m_object.members.back();
        const bool isContainer = member.type == Type::Array || member.type == Type::Object;
        member.text = isContainer ? toByteArray(indentJson(m_compact, 1)) : toByteArray(m_compact);
        m_compact.clear();
    } else if (frame.type == Type::Object) {
        m_members.back().size = m_compact.size() - m_members.back().begin;
    }
    ++frame.elements;
}

bool Reader::scalar(Type type, std::string_view text)
{
    if (!beginValue(type))
        return false;
    m_compact += text;
    endValue();
    return true;
}

/// Reads the whole text. Not recursive, so that no input can exhaust the stack.
bool Reader::readAll()
{
    if (!readValue())
        return false;
    while (!m_frames.empty()) {
        if (!readNextPart(m_frames.back()))
            return false;
    }
    m_scanner.next();
    return m_scanner.isAtEnd() || failHere("nothing may follow the object");
}

/// Reads the next element or member of a container, or its end.
bool Reader::readNextPart(Frame &frame)
{
    const bool isObject = frame.type == Type::Object;
    const char closing = isObject ? '}' : ']';
    if (m_scanner.take(closing))
        return end(frame);
    if (frame.elements > 0 && !m_scanner.take(','))
        return failHere(isObject ? "a comma or } is missing" : "a comma or ] is missing");
    if (m_scanner.next() == closing)
        return failHere("leave out the comma before this bracket");
    m_isAtValue = !isObject;
    return (!isObject || readKey()) && readValue();
}

bool Reader::readKey()
{
    JsonScanner::String key;
    if (!m_scanner.take(key))
        return failHere(m_scanner.fault());
    m_isAtValue = true;
    if (m_frames.size() == 1) {
        m_object.members.push_back({toByteArray(key.value()), Type::Null, {}});
    } else {
        if (m_frames.back().elements > 0)
            m_compact += ',';
        const std::string value = key.value();
        m_members.push_back({m_keys.size(), value.size(), m_compact.size(), 0});
        m_keys += value;
        appendCanonical(key);
        m_compact += ':';
    }
    return m_scanner.take(':') || failHere("a colon is missing");
}

bool Reader::readValue()
{
    switch (const char first = m_scanner.next(); first) {
    case '{':
        return start(Type::Object);
    case '[':
        return start(Type::Array);
    case '"':
        return readString();
    case 't':
        return readWord(Type::Boolean, "true");
    case 'f':
        return readWord(Type::Boolean, "false");
    default:
        return first == '-' || JsonScanner::isDigit(first) ? readNumber() : readWord(Type::Null, "null");
    }
}

bool Reader::readWord(Type type, std::string_view word)
{
    return m_scanner.takeWord(word) ? scalar(type, word) : failHere(m_scanner.fault());
}

bool Reader::readString()
{
    JsonScanner::String string;
    if (!m_scanner.take(string))
        return failHere(m_scanner.fault());
    if (!beginValue(Type::String))
        return false;
    if (m_frames.size() == 1)
        m_object.members.back().string = toByteArray(string.value());
    appendCanonical(string);
    endValue();
    return true;
}

/// Appends a string to m_compact. Without escapes, it is already canonical.
void Reader::appendCanonical(const JsonScanner::String &string)
{
    if (string.hasEscapes)
        appendJsonString(m_compact, string.value());
    else
        m_compact += string.written;
}

bool Reader::readNumber()
{
    std::string_view number;
    if (!m_scanner.takeNumber(number))
        return failHere(m_scanner.fault());
    return isPortableNumber(number) || m_frames.empty() ? scalar(Type::Number, number) : failNumber(number);
}

bool Reader::start(Type type)
{
    if (!beginValue(type))
        return false;
    if (m_frames.size() >= static_cast<size_t>(m_maxDepth))
        return fail("too-deep", "Nest objects and arrays at most " + QByteArray::number(m_maxDepth) + " levels deep.");
    const char bracket = type == Type::Object ? '{' : '[';
    m_scanner.take(bracket);
    if (!m_frames.empty())
        m_compact += bracket;
    m_frames.push_back({type, m_compact.size(), m_members.size()});
    m_isAtValue = false;
    return true;
}

/// Ends the innermost container.
bool Reader::end(const Frame &frame)
{
    if (m_frames.size() == 1)
        return endTopLevel();
    const bool isObject = frame.type == Type::Object;
    if (isObject && !orderMembers(frame))
        return false;
    m_frames.pop_back();
    m_compact += isObject ? '}' : ']';
    endValue();
    return true;
}

bool Reader::endTopLevel()
{
    std::vector<JsonMember> &members = m_object.members;
    const auto byKey = [](const JsonMember &a, const JsonMember &b) { return a.key < b.key; };
    if (!std::is_sorted(members.begin(), members.end(), byKey))
        std::sort(members.begin(), members.end(), byKey);
    const auto twice = std::adjacent_find(members.begin(), members.end(),
                                          [](const JsonMember &a, const JsonMember &b) { return a.key == b.key; });
    if (twice != members.end())
        return failDuplicate(asStd(twice->key));
    m_frames.pop_back();
    return true;
}

/// Returns whether objects in the current top-level member keep their order.
bool Reader::keepsOrder() const
{
    const QByteArray &key = m_object.members.back().key;
    return m_order == KeyOrder::Kept || (m_order == KeyOrder::Application && (key == "config" || key == "for"));
}

/// Checks the keys of a complete object, orders its members and drops them; only its text remains.
bool Reader::orderMembers(const Frame &frame)
{
    const std::span members = std::span(m_members).subspan(frame.firstMember);
    if (members.empty())
        return true;
    const size_t firstKey = members.front().key;
    const auto byKey = [this](const Member &a, const Member &b) { return keyOf(a) < keyOf(b); };
    const bool isSorted = std::is_sorted(members.begin(), members.end(), byKey);
    if (!isSorted)
        std::sort(members.begin(), members.end(), byKey);
    if (!isSorted && !keepsOrder()) {
        const std::string unordered = m_compact.substr(frame.begin);
        m_compact.resize(frame.begin);
        for (const Member &member : members)
            m_compact.append(unordered, member.begin - frame.begin, member.size) += ',';
        m_compact.pop_back();
    }
    const auto twice = std::adjacent_find(members.begin(), members.end(),
                                          [this](const Member &a, const Member &b) { return keyOf(a) == keyOf(b); });
    if (twice != members.end())
        return failDuplicate(keyOf(*twice));
    m_keys.resize(firstKey);
    m_members.resize(frame.firstMember);
    return true;
}

bool Reader::fail(QByteArray type, QByteArray detail)
{
    m_problem = Problem{400, std::move(type), std::move(detail), pointer(true)};
    return false;
}

/// Explains what is malformed at the scanner's position.
bool Reader::failHere(QByteArrayView fault)
{
    const std::string_view rest = asStd(m_json).substr(m_scanner.position());
    if (rest.starts_with("//") || rest.starts_with("/*") || rest.starts_with('#'))
        fault = "leave out this comment";
    else if (m_frames.empty() && m_object.members.empty() && !m_json.trimmed().startsWith('{'))
        fault = "this is another format, because it does not begin with {";
    m_problem
        = badJson(m_json, m_origin, static_cast<qsizetype>(m_scanner.position()) + 1, fault, pointer(m_isAtValue));
    return false;
}

bool Reader::failNumber(std::string_view letters)
{
    if (isJsonInteger(letters))
        return fail("bad-number",
                    "Use an integer from -9223372036854775808 to 18446744073709551615, or put it into a string: this "
                    "number cannot be stored exactly.");
    return fail("bad-number",
                "Use a decimal that a double (IEEE 754, 64 bits) holds to the digits given, or put it into a string: "
                "this number cannot be stored exactly.");
}

bool Reader::failDuplicate(std::string_view key)
{
    m_problem = Problem{400, "duplicate-key", "The keys of an object must be unique: this one occurs twice.",
                        pointer(false) + pointerStep(toByteArray(key))};
    return false;
}

std::string_view Reader::keyOf(const Member &member) const
{
    return std::string_view(m_keys).substr(member.key, member.keySize);
}

/// Returns the JSON Pointer of the current place. intoInnermost: of the value in the innermost container, otherwise of
/// that container.
QByteArray Reader::pointer(bool intoInnermost) const
{
    QByteArray steps("");
    for (size_t depth = 0; depth < m_frames.size(); ++depth) {
        const bool innermost = depth + 1 == m_frames.size();
        if (innermost && !intoInnermost)
            break;
        const Frame &frame = m_frames[depth];
        const size_t membersEnd = innermost ? m_members.size() : m_frames[depth + 1].firstMember;
        if (frame.type == Type::Array)
            steps += '/' + QByteArray::number(frame.elements);
        else if (depth == 0)
            steps += pointerStep(m_object.members.back().key);
        else
            steps += pointerStep(toByteArray(keyOf(m_members[membersEnd - 1])));
    }
    return steps;
}

Result<CanonicalObject, Problem> Reader::read() &&
{
    if (!readAll())
        return *std::move(m_problem);
    return std::move(m_object);
}

auto lowerBound(auto &members, QByteArrayView key)
{
    return std::lower_bound(members.begin(), members.end(), key,
                            [](const JsonMember &member, QByteArrayView sought) { return member.key < sought; });
}

} // namespace

void TextPosition::advance(QByteArrayView text)
{
    const qsizetype lineBreak = text.lastIndexOf('\n');
    if (lineBreak >= 0) {
        line += std::count(text.begin(), text.end(), '\n');
        column = 1;
    }
    column += qsizetype(countCharacters(asStd(text.sliced(lineBreak + 1))));
}

QByteArray TextPosition::toText() const
{
    return "line " + QByteArray::number(line) + ", column " + QByteArray::number(column);
}

const JsonMember *CanonicalObject::find(QByteArrayView key) const
{
    const auto place = lowerBound(members, key);
    return place != members.end() && place->key == key ? &*place : nullptr;
}

void CanonicalObject::set(JsonMember member)
{
    const auto place = lowerBound(members, member.key);
    if (place != members.end() && place->key == member.key)
        *place = std::move(member);
    else
        members.insert(place, std::move(member));
}

void CanonicalObject::remove(QByteArrayView key)
{
    const auto place = lowerBound(members, key);
    if (place != members.end() && place->key == key)
        members.erase(place);
}

QByteArray CanonicalObject::print() const
{
    if (members.empty())
        return "{}\n";
    // Characters that indentation adds per line: a comma, a line break, two spaces, two quotes, a colon, a space.
    constexpr qsizetype punctuation = 8;
    qsizetype size = 4;
    for (const JsonMember &member : members)
        size += member.key.size() + member.text.size() + punctuation;
    QByteArray out;
    out.reserve(size);
    std::string opening = "{\n  ";
    for (const JsonMember &member : members) {
        appendJsonString(opening, asStd(member.key));
        opening += ": ";
        out.append(QByteArrayView(opening)).append(member.text);
        opening = ",\n  ";
    }
    return out.append("\n}\n");
}

Result<CanonicalObject, Problem> parseCanonicalObject(QByteArrayView json, int maxDepth, KeyOrder order,
                                                      TextPosition origin)
{
    if (std::optional<Problem> problem = refuseBeforeParsing(json, origin))
        return *std::move(problem);
    return Reader(json, maxDepth, order, origin).read();
}

QByteArrayView topLevelMember(QByteArrayView canonicalText, QByteArrayView key)
{
    constexpr QByteArrayView opening("\n  \"");
    constexpr QByteArrayView closing("\": ");
    QByteArrayView rest = canonicalText;
    for (qsizetype lineBreak = 0; (lineBreak = rest.indexOf('\n')) >= 0; rest = rest.sliced(1)) {
        rest = rest.sliced(lineBreak);
        if (!rest.startsWith(opening) || !rest.sliced(opening.size()).startsWith(key))
            continue;
        const QByteArrayView afterKey = rest.sliced(opening.size() + key.size());
        if (!afterKey.startsWith(closing))
            continue;
        QByteArrayView value = afterKey.sliced(closing.size());
        if (const qsizetype end = value.indexOf('\n'); end >= 0) // Text of another node may be truncated.
            value = value.first(end);
        return value.endsWith(',') ? value.chopped(1) : value;
    }
    return {};
}

QByteArrayView nestedValueIn(QByteArrayView text, QByteArrayView key)
{
    const QByteArrayView opening = topLevelMember(text, key);
    if (opening != "{" && opening != "[")
        return {};
    const QByteArrayView closing(opening == "{" ? "\n  }" : "\n  ]");
    const QByteArrayView rest = text.sliced(opening.data() - text.data());
    const qsizetype end = rest.indexOf(closing);
    return end < 0 ? QByteArrayView() : rest.first(end + closing.size());
}

void appendIndented(QByteArray &out, QByteArrayView canonicalText, QByteArrayView indentation)
{
    QByteArrayView rest = canonicalText.isEmpty() ? canonicalText : canonicalText.chopped(1);
    for (qsizetype lineEnd = rest.indexOf('\n'); lineEnd >= 0; lineEnd = rest.indexOf('\n')) {
        out.append(rest.first(lineEnd + 1)).append(indentation);
        rest = rest.sliced(lineEnd + 1);
    }
    out.append(rest);
}

QByteArray jsonString(QByteArrayView utf8)
{
    std::string out;
    appendJsonString(out, asStd(utf8));
    return toByteArray(out);
}

QByteArray pointerStep(QByteArrayView key)
{
    return '/' + key.toByteArray().replace('~', "~0").replace('/', "~1");
}

} // namespace nesoi
