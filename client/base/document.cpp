// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"

#include "config/encoding.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

namespace nesoi
{

namespace
{

constexpr int maxDepth = 100; ///< `nesoid` accepts documents with 64 levels.

} // namespace

std::optional<Json> parseJson(std::string_view text)
{
    bool isTooDeep = false;
    const auto checkDepth = [&](int depth, Json::parse_event_t, const Json &) {
        isTooDeep |= depth > maxDepth;
        return !isTooDeep;
    };
    Json json = Json::parse(text, checkDepth, false);
    if (json.is_discarded() || isTooDeep)
        return std::nullopt;
    return json;
}

std::string toText(const Json &json)
{
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

std::string stringMember(const Json &object, std::string_view name)
{
    const auto member = object.find(name);
    return member != object.end() && member->is_string() ? member->get<std::string>() : std::string();
}

ConfigValue parseResponse(std::string_view body)
{
    if (!isUtf8(body))
        return {};
    ParseLimits limits;
    limits.maxDepth += 2; // Collections and exports enclose the deepest documents.
    Result<ConfigValue, SyntaxError> value = parseStrictJson(body, limits);
    return value ? *std::move(value) : ConfigValue();
}

const ConfigValue &memberOf(const ConfigValue &object, std::string_view name)
{
    static const ConfigValue null;
    const ConfigValue *member = object.find(name);
    return member != nullptr ? *member : null;
}

Result<std::string, Error> readFile(const std::string &path, std::size_t maxSize)
{
    const int file = path == "-" ? dup(STDIN_FILENO) : open(path.c_str(), O_RDONLY | O_CLOEXEC);
    std::string text;
    ssize_t count = file < 0 ? -1 : 1;
    std::array<char, 65536> buffer{};
    while (count > 0 && text.size() <= maxSize) {
        count = read(file, buffer.data(), buffer.size());
        text.append(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    }
    const int error = errno;
    if (file >= 0)
        close(file);
    if (count < 0)
        return Error{path + " cannot be read: " + std::strerror(error) + '.'};
    if (text.size() > maxSize)
        return Error{path + " is larger than " + std::to_string(maxSize) + " bytes."};
    return text;
}

bool isNamelessFile(const std::string &file)
{
    return file == "-" || file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/self/fd/");
}

} // namespace nesoi
