// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/requesthead.h"

#include <QString>

#include <QByteArrayList>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int maxFields = 100;
constexpr const char *lineEnds = "Lines of a request must end in CRLF.";
constexpr qsizetype maxHost = 300;
constexpr qsizetype maxLengthDigits = 18; // Always fits into a qint64.

/// The places where an octet is allowed (RFC 9110, 5.6.2 and 5.5; RFC 3986, 3.2).
enum : quint8 { TokenOctet = 1, ValueOctet = 2, TargetOctet = 4, HostOctet = 8 };

constexpr std::array<quint8, 256> makeOctetClasses()
{
    std::array<quint8, 256> classes{};
    for (unsigned c = 0; c < 256; ++c) {
        const bool alphanumeric = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        quint8 mask = 0;
        if (alphanumeric)
            mask |= TokenOctet | HostOctet;
        if (c == '\t' || (c >= 0x20 && c != 0x7f))
            mask |= ValueOctet;
        if (c > 0x20 && c < 0x7f)
            mask |= TargetOctet;
        classes[c] = mask;
    }
    for (const char c : {'!', '#', '$', '%', '&', '\'', '*', '+', '-', '.', '^', '_', '`', '|', '~'})
        classes[static_cast<quint8>(c)] |= TokenOctet;
    for (const char c : {'.', '-', '_', ':', '[', ']', '%'})
        classes[static_cast<quint8>(c)] |= HostOctet;
    return classes;
}

constexpr std::array<quint8, 256> octetClasses = makeOctetClasses();

bool consistsOf(QByteArrayView text, quint8 octetClass)
{
    for (const char c : text) {
        if ((octetClasses[static_cast<quint8>(c)] & octetClass) == 0)
            return false;
    }
    return true;
}

bool isSameToken(QByteArrayView a, std::string_view b)
{
    return a.size() == std::ssize(b) && qstrnicmp(a.data(), a.size(), b.data(), a.size()) == 0;
}

bool isHost(QByteArrayView text)
{
    return text.size() <= maxHost && consistsOf(text, HostOctet);
}

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool hasBareLineFeed(QByteArrayView text)
{
    for (qsizetype lineFeed = text.indexOf('\n'); lineFeed >= 0; lineFeed = text.indexOf('\n', lineFeed + 1)) {
        if (lineFeed == 0 || text[lineFeed - 1] != '\r')
            return true;
    }
    return false;
}

/// Returns whether a comma-separated list of tokens contains this one.
bool listHolds(QByteArrayView list, std::string_view token)
{
    while (!list.isEmpty()) {
        const qsizetype comma = list.indexOf(',');
        if (isSameToken(list.first(comma < 0 ? list.size() : comma).trimmed(), token))
            return true;
        list = comma < 0 ? QByteArrayView() : list.sliced(comma + 1);
    }
    return false;
}

/// Appends the value of a field to those of the same name, because together they are one list (RFC 9110, 5.3).
void addToList(std::optional<QByteArray> &list, QByteArrayView value)
{
    if (list)
        list->append(", ").append(value);
    else
        list = value.toByteArray();
}

/// The values of the fields that the transport needs.
struct Fields {
    std::optional<QByteArrayView> contentLength;
    std::optional<QByteArrayView> host;
    std::optional<QByteArray> transferEncoding;
    std::optional<QByteArray> contentEncoding;
    bool close = false;
    bool keepAlive = false;
    bool upgrade = false;
    bool webSocket = false;
};

std::optional<Problem> parseRequestLine(QByteArrayView line, RequestHead &head)
{
    static const char form[] = "The request line must read \"METHOD TARGET HTTP/1.1\".";
    const qsizetype first = line.indexOf(' ');
    const qsizetype last = line.lastIndexOf(' ');
    if (first <= 0 || last == first)
        return badRequest(form);
    head.method = line.first(first);
    head.target = line.sliced(first + 1, last - first - 1);
    const QByteArrayView version = line.sliced(last + 1);
    if (!consistsOf(head.method, TokenOctet))
        return badRequest(form);
    if (head.target.isEmpty() || !consistsOf(head.target, TargetOctet))
        return badRequest("The request's target holds a space, a control character or a non-ASCII character: "
                          "percent-encode it.");
    if (version.size() != 8 || !version.startsWith("HTTP/") || !isDigit(version[5]) || version[6] != '.'
        || !isDigit(version[7]))
        return badRequest(form);
    if (version[5] != '1')
        return Problem{505, "http-version", "Nesoi speaks HTTP/1.1: use that version."};
    head.http10 = version[7] == '0';
    // Qt gets a short host. Otherwise it would parse "127.0.0.1" each time, or take "app" in "//app" for the host.
    const auto absolute = parseAbsoluteForm(head.target);
    const QByteArrayView path = absolute ? absolute->rest : head.target;
    head.forwarded.append(head.method).append(path.startsWith('/') ? " //n" : " //n/");
    head.forwarded.append(path).append(' ').append(version).append("\r\n");
    return std::nullopt;
}

/// Notes a field that is not only for the transport, and forwards it.
std::optional<Problem> forwardField(QByteArrayView name, QByteArrayView value, RequestHead &head)
{
    if (isSameToken(name, "authorization")) { // It is long, and Qt reads a head byte by byte.
        if (!std::exchange(head.authorization, value).isEmpty())
            return badRequest("Authorization occurs twice: send it once.");
        return std::nullopt;
    }
    if (isSameToken(name, "cookie")) // Nesoi sets none. Those of other programs can be too long for Qt.
        return std::nullopt;
    head.forwarded.append(name).append(':').append(value).append("\r\n");
    ++head.forwardedFields;
    return std::nullopt;
}

std::optional<Problem> noteField(QByteArrayView name, QByteArrayView value, RequestHead &head, Fields &fields)
{
    if (isSameToken(name, "content-length")) {
        if (fields.contentLength)
            return badRequest("Content-Length occurs twice: send it once.");
        fields.contentLength = value;
    } else if (isSameToken(name, "transfer-encoding")) {
        addToList(fields.transferEncoding, value);
    } else if (isSameToken(name, "content-encoding")) {
        addToList(fields.contentEncoding, value);
    } else if (isSameToken(name, "host")) {
        if (fields.host)
            return badRequest("Host occurs twice: send it once.");
        fields.host = value;
    } else if (isSameToken(name, "connection")) {
        fields.close |= listHolds(value, "close");
        fields.keepAlive |= listHolds(value, "keep-alive");
        fields.upgrade |= listHolds(value, "upgrade");
    } else if (isSameToken(name, "upgrade")) {
        fields.webSocket |= listHolds(value, "websocket");
    } else if (isSameToken(name, "expect")) {
        if (!isSameToken(value, "100-continue"))
            return Problem{417, "expectation-failed",
                           "The only expectation that Nesoi supports is 100-continue: leave Expect out."};
        head.expectsContinue = true;
    } else {
        return forwardField(name, value, head);
    }
    return std::nullopt;
}

std::optional<Problem> parseField(QByteArrayView line, RequestHead &head, Fields &fields)
{
    // This comes before trimming, which treats a vertical tab or a CR as white space.
    if (auto problem = checkField(line))
        return problem;
    const qsizetype colon = line.indexOf(':');
    return noteField(line.first(colon), line.sliced(colon + 1).trimmed(), head, fields);
}

/// Parses the encodings of the body. Content-Length must already be parsed.
std::optional<Problem> parseEncodings(const Fields &fields, RequestHead &head)
{
    if (fields.transferEncoding) {
        if (!isSameToken(*fields.transferEncoding, "chunked"))
            return Problem{
                501, "unsupported-encoding",
                "The only Transfer-Encoding that Nesoi understands is chunked: send that or Content-Length."};
        head.isChunked = true;
    }
    if (!fields.contentEncoding || isSameToken(*fields.contentEncoding, "identity")
        || isSameToken(*fields.contentEncoding, "utf-8")
        || isSameToken(*fields.contentEncoding, "utf8") // A common mistake.
        || (!head.isChunked && head.contentLength == 0))
        return std::nullopt;
    head.isGzip = isSameToken(*fields.contentEncoding, "gzip") || isSameToken(*fields.contentEncoding, "x-gzip");
    if (head.isGzip)
        return std::nullopt;
    const QByteArray name = QString::fromLatin1(fields.contentEncoding->left(100)).toUtf8(); // It may be invalid UTF-8.
    return Problem{415, "unsupported-encoding",
                   "Nesoi does not understand the Content-Encoding \"" + name
                       + "\": send the body uncompressed or as gzip."};
}

std::optional<Problem> parseFields(const Fields &fields, RequestHead &head)
{
    if (fields.transferEncoding && (fields.contentLength || head.http10))
        return badRequest(
            "Transfer-Encoding together with Content-Length, or in HTTP/1.0, is ambiguous: send Content-Length alone.");
    if (fields.contentLength) {
        const QByteArrayView digits = *fields.contentLength;
        if (digits.isEmpty() || digits.size() > maxLengthDigits)
            return badRequest("Content-Length must be a number of bytes.");
        for (const char c : digits) {
            if (!isDigit(c))
                return badRequest("Content-Length must be a number of bytes.");
            head.contentLength = head.contentLength * 10 + (c - '0');
        }
    }
    if (auto problem = parseEncodings(fields, head))
        return problem;
    if (!fields.host && !head.http10)
        return badRequest("HTTP/1.1 requires a Host header: send \"Host: ADDRESS:PORT\".");
    if (fields.host) {
        if (!isHost(*fields.host))
            return badRequest("Host must be a name or an address, with or without a port.");
        head.host = *fields.host;
    }
    if (const auto absolute = parseAbsoluteForm(head.target)) {
        if (absolute->authority.isEmpty() || !isHost(absolute->authority)) // RFC 9110, 4.2.1 and 4.2.4.
            return badRequest("The target must name a host between \"//\" and the path, and no user.");
        head.host = absolute->authority;
    }
    if (fields.upgrade && fields.webSocket)
        return badRequest("Nesoi offers no WebSocket: see /events for a stream of changes.");
    head.expectsContinue = head.expectsContinue && !head.http10; // RFC 9110, 10.1.1.
    head.keepAlive = !fields.close && (!head.http10 || fields.keepAlive);
    return std::nullopt;
}

} // namespace

std::optional<AbsoluteForm> parseAbsoluteForm(QByteArrayView target)
{
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (target.size() < std::ssize(scheme) || !isSameToken(target.first(std::ssize(scheme)), scheme))
            continue;
        const QByteArrayView behind = target.sliced(std::ssize(scheme));
        const auto isEnd = [](char c) { return c == '/' || c == '?' || c == '#'; };
        const qsizetype size = std::ranges::find_if(behind, isEnd) - behind.begin();
        return AbsoluteForm{behind.first(size), behind.sliced(size)};
    }
    return std::nullopt;
}

ParsedHead parseRequestHead(QByteArrayView input, qint64 maxHead)
{
    constexpr std::string_view end("\r\n\r\n");
    const std::string_view searched(input.data(), static_cast<size_t>(qMin<qsizetype>(input.size(), maxHead)));
    const auto found = static_cast<qsizetype>(searched.find(end));
    if (found < 0) {
        if (input.size() >= maxHead)
            return Problem{431, "head-too-large",
                           "The request line and the headers together may hold at most " + QByteArray::number(maxHead)
                               + " bytes: send fewer or shorter headers."};
        // Input that can never become a request is refused at once. Otherwise a client with another protocol would wait
        // forever.
        if (!input.isEmpty() && (octetClasses[static_cast<quint8>(input.front())] & TokenOctet) == 0)
            return badRequest("This is not an HTTP request: it must begin with a method such as GET.");
        if (hasBareLineFeed(input))
            return badRequest(lineEnds);
        return IncompleteHead{};
    }

    RequestHead head;
    head.size = found + std::ssize(end);
    head.forwarded.reserve(head.size);
    QByteArrayView lines = input.first(found + 2);
    Fields fields;
    for (int line = 0; !lines.isEmpty(); ++line) {
        const qsizetype lineEnd = lines.indexOf('\n'); // Always found, because the last line still has its line break.
        if (lineEnd == 0 || lines[lineEnd - 1] != '\r')
            return badRequest(lineEnds);
        const QByteArrayView text = lines.first(lineEnd - 1);
        if (line > maxFields)
            return Problem{431, "head-too-large",
                           "A request may hold at most " + QByteArray::number(maxFields) + " headers."};
        if (auto problem = line == 0 ? parseRequestLine(text, head) : parseField(text, head, fields))
            return *std::move(problem);
        lines = lines.sliced(lineEnd + 1);
    }
    if (auto problem = parseFields(fields, head))
        return *std::move(problem);
    head.forwarded.append("\r\n");
    return head;
}

std::optional<Problem> checkField(QByteArrayView line)
{
    const qsizetype colon = line.indexOf(':');
    if (colon <= 0 || !consistsOf(line.first(colon), TokenOctet))
        return badRequest("A header must read \"Name: value\", on one line, with no space before the colon.");
    if (!isFieldText(line))
        return badRequest("A header contains a control character: leave it out.");
    return std::nullopt;
}

bool isFieldText(QByteArrayView text)
{
    return consistsOf(text, ValueOctet);
}

Problem badRequest(QByteArray detail)
{
    return {400, "bad-request", std::move(detail)};
}

std::optional<QByteArray> RequestHead::field(QByteArrayView name) const
{
    const QByteArray start = name.toByteArray().toLower() + ':';
    QByteArrayList values;
    for (const QByteArray &line : forwarded.split('\n')) {
        if (line.left(start.size()).toLower() == start)
            values.append(line.sliced(start.size()).trimmed());
    }
    return values.isEmpty() ? std::nullopt : std::optional(values.join(", "));
}

} // namespace nesoi
