// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/uri.h"

#include "common/text/spelling.h"
#include "common/text/webencoding.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace nesoi::json_schema
{

namespace
{

constexpr std::string_view unreservedMarks = "-._~";

bool isUriCharacter(char c, std::string_view marks)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || marks.contains(c);
}

/// Decodes what needs no encoding, and encodes what does.
std::string withNormalEncoding(std::string_view text)
{
    std::string normal;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string decoded = percentDecoded(text.substr(i, text[i] == '%' ? 3 : 1));
        const bool isEscape = text[i] == '%' && decoded.size() == 1 && i + 2 < text.size();
        const char c = decoded.front();
        const bool isDelimiter = !isEscape && std::string_view(":/?[]@!$&'()*+,;=").contains(c);
        normal += isDelimiter || isUriCharacter(c, unreservedMarks) ? std::string(1, c) : percentEncoded({&c, 1});
        i += isEscape ? 2 : 0;
    }
    return normal;
}

/// Returns "//user@host:port" with its host in lower case.
std::optional<std::string> normalAuthority(std::string_view text)
{
    const std::size_t begin = text.contains('@') ? text.rfind('@') + 1 : 2;
    const bool isAddress = text.substr(begin).starts_with('[') && text.contains(']');
    const std::size_t end = std::min(text.find(':', isAddress ? text.find(']') : begin), text.size());
    const std::string host = percentDecoded(text.substr(begin, end - begin));
    const std::string_view port = text.substr(std::min(end + 1, text.size()));
    const auto isOfHost = [isAddress](char c) {
        return static_cast<unsigned char>(c) >= 0x80 || isUriCharacter(c, isAddress ? "[]:.%" : "-._~");
    };
    std::uint16_t number = 0;
    const auto [rest, error] = std::from_chars(port.data(), port.data() + port.size(), number);
    if (!std::ranges::all_of(host, isOfHost) || (!port.empty() && (error != std::errc() || rest != port.end())))
        return std::nullopt;
    return std::string(text.substr(0, begin)) + withNormalEncoding(toLowerCase(host))
        + (port.empty() ? "" : ':' + std::to_string(number));
}

/// Each part has its delimiter, and is empty if it is missing.
struct UriParts {
    std::string scheme;
    std::string authority;
    std::string path;
    std::string query;

    [[nodiscard]] static std::optional<UriParts> parse(std::string_view text)
    {
        const auto take = [&text](std::size_t size) {
            const std::string part(text.substr(0, size));
            text.remove_prefix(part.size());
            return part;
        };
        UriParts parts;
        if (const std::size_t end = text.find_first_of(":/?"); end < text.size() && text[end] == ':') {
            parts.scheme = toLowerCase(take(end + 1));
            const auto isOfScheme = [](char c) { return isUriCharacter(c, "+-.:"); };
            if (parts.scheme[0] < 'a' || !std::ranges::all_of(parts.scheme, isOfScheme))
                return std::nullopt;
        }
        if (text.starts_with("//")) {
            const std::optional<std::string> authority = normalAuthority(take(text.find_first_of("/?", 2)));
            if (!authority)
                return std::nullopt;
            parts.authority = *authority;
        }
        parts.path = take(text.find('?'));
        parts.query = text;
        return parts;
    }
};

std::string withoutDotSegments(std::string_view path)
{
    std::string result(path.starts_with('/') ? "/" : "");
    const std::size_t root = result.size();
    for (std::size_t begin = root; begin < path.size();) {
        const std::size_t end = std::min(path.find('/', begin), path.size());
        const std::string_view segment = path.substr(begin, end - begin);
        if (segment == ".." && result.size() > root) {
            result.pop_back();
            result.resize(result.contains('/') ? result.rfind('/') + 1 : 0);
        } else if (segment != "." && segment != "..") {
            result += path.substr(begin, end + 1 - begin);
        }
        begin = end + 1;
    }
    return result;
}

} // namespace

std::optional<std::string> resolveUri(std::string_view base, std::string_view reference)
{
    const std::optional<UriParts> outer = UriParts::parse(base);
    std::optional<UriParts> uri = UriParts::parse(withNormalEncoding(reference));
    if (!outer || !uri)
        return std::nullopt;
    if (uri->scheme.empty() && uri->authority.empty()) {
        uri->authority = outer->authority;
        const std::string folder = outer->path.empty() && !outer->authority.empty()
            ? "/"
            : outer->path.substr(0, outer->path.contains('/') ? outer->path.rfind('/') + 1 : 0);
        if (uri->path.empty() && uri->query.empty())
            uri->query = outer->query;
        if (!uri->path.starts_with('/'))
            uri->path = uri->path.empty() ? outer->path : folder + uri->path;
    }
    return (uri->scheme.empty() ? outer->scheme : uri->scheme) + uri->authority + withoutDotSegments(uri->path)
        + uri->query;
}

} // namespace nesoi::json_schema
