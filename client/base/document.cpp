// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"

#include "common/text/encoding.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns how many bytes one U+FFFD replaces: the beginning of a character that is cut off, or else one byte.
std::size_t invalidSequenceSize(std::string_view bytes)
{
    for (std::size_t size = std::min<std::size_t>(bytes.size(), 3); size > 1; --size) {
        if (utf8CharacterSize(std::string(bytes.substr(0, size)) + "\x80\x80") > size)
            return size;
    }
    return 1;
}

/// Returns how many bytes of a regular file follow the present position. Returns 0 for other files.
std::uint64_t remainingSizeOf(int file)
{
    using Status = struct stat;
    Status status{};
    if (file < 0 || fstat(file, &status) != 0 || !S_ISREG(status.st_mode))
        return 0;
    return static_cast<std::uint64_t>(std::max<off_t>(status.st_size - lseek(file, 0, SEEK_CUR), 0));
}

} // namespace

ConfigValue jsonString(std::string_view bytes)
{
    std::string text;
    while (!bytes.empty()) {
        const std::size_t size = utf8CharacterSize(bytes);
        text += size > 0 ? bytes.substr(0, size) : "\uFFFD";
        bytes.remove_prefix(size > 0 ? size : invalidSequenceSize(bytes));
    }
    return ConfigValue::string(std::move(text));
}

ConfigValue jsonArray(const std::vector<std::string> &strings)
{
    ConfigValue array{ConfigValue::Type::Array};
    for (const std::string &string : strings)
        array.children.push_back(jsonString(string));
    return array;
}

ConfigValue jsonObject(const JsonMembers &members)
{
    ObjectBuilder object;
    for (const auto &[key, value] : members)
        object.set(jsonString(key).text, value);
    return std::move(object).finish();
}

Result<std::string, Error> readFile(const std::string &path, std::size_t maxSize)
{
    const int file = path == "-" ? dup(STDIN_FILENO) : open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const std::uint64_t knownSize = remainingSizeOf(file);
    bool isTooLarge = knownSize > maxSize;
    std::string text;
    text.reserve(isTooLarge ? 0 : static_cast<std::size_t>(knownSize));
    ssize_t count = file < 0 ? -1 : 1;
    std::array<char, 65536> buffer{};
    while (count > 0 && !isTooLarge) {
        count = read(file, buffer.data(), buffer.size());
        const auto size = static_cast<std::size_t>(std::max<ssize_t>(count, 0));
        isTooLarge = size > maxSize - text.size();
        if (!isTooLarge)
            text.append(buffer.data(), size);
    }
    const int error = errno;
    if (file >= 0)
        close(file);
    if (count < 0)
        return Error{path + " cannot be read: " + std::strerror(error) + '.'};
    if (isTooLarge)
        return Error{path + " is larger than " + std::to_string(maxSize) + " bytes."};
    return text;
}

bool isNamelessFile(const std::string &file)
{
    return file == "-" || file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/self/fd/");
}

} // namespace nesoi::client
