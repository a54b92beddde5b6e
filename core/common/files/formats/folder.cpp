// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/folder.h"

#include "common/text/encoding.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::size_t maxPathBytes = 1024;
constexpr std::size_t maxFileNameBytes = 200; ///< Leaves room for the names of hidden files that are derived from it.

/// Returns the end of a sentence about a path with this part, or an empty text.
std::string_view whyPartIsUnusable(std::string_view part)
{
    if (part.empty() || part == "." || part == "..")
        return "must be relative to the folder, without `.`, `..` and empty parts.";
    if (part.size() > maxFileNameBytes)
        return "has a name with more than 200 bytes: shorten it.";
    if (isNameOfHiddenFile(part))
        return "has a name that nesoi needs for its hidden files: rename it.";
    if (toLowerCase(part) == ".git") // Its files can make git run commands.
        return "belongs to git: leave it out.";
    return {};
}

} // namespace

bool isFolder(const ConfigValue &document)
{
    const ConfigValue &member = document.at("config_file");
    return !hasFileMarker(member) && haveSameValues(member.at("nesoi_folder"), jsonNumber(1));
}

ConfigValue folderMark()
{
    ConfigValue mark{ConfigValue::Type::Object};
    mark.set("nesoi_folder", jsonNumber(1));
    return mark;
}

bool isNameOfHiddenFile(std::string_view name)
{
    return name.starts_with('.') && toLowerCase(name).contains(".nesoi-");
}

std::optional<FolderError> checkFolderPath(std::string_view path)
{
    const auto isControl = [](char32_t c) { return c < ' ' || (c >= 0x7F && c < 0xA0); };
    if (!isUtf8(path) || std::ranges::any_of(toUtf32(path), isControl))
        return FolderError{"The path of a file must be UTF-8 without control characters: rename the file."};
    const auto refuse = [path](std::string_view cause, bool isOverLimit = false) {
        return FolderError{"The path \"" + abbreviate(path) + "\" " + std::string(cause), isOverLimit};
    };
    if (path.size() > maxPathBytes)
        return refuse("has more than " + std::to_string(maxPathBytes) + " bytes: shorten it.");
    if (path.contains('\\'))
        return refuse("has a backslash: separate folders with `/`.");
    if (std::cmp_greater(std::ranges::count(path, '/'), maxFolderDepth))
        return refuse("has more than " + std::to_string(maxFolderDepth) + " levels of subfolders: move the file up.",
                      true);
    for (std::size_t begin = 0; begin <= path.size();) {
        const std::string_view part = path.substr(begin, path.find('/', begin) - begin);
        if (const std::string_view cause = whyPartIsUnusable(part); !cause.empty())
            return refuse(cause);
        begin += part.size() + 1;
    }
    return std::nullopt;
}

ConfigFile fileOfBytes(std::string_view bytes, ConfigFormat format)
{
    DecodedText decoded = decodeText(bytes);
    return {format, decoded.encoding, std::move(decoded.text)};
}

std::optional<ConfigFile> fileOfEntry(const ConfigValue &entry)
{
    if (entry.type == ConfigValue::Type::String)
        return fileOfBytes(entry.text, formatOfFileName(entry.key));
    if (entry.children.size() != 3 || entry.find("encoding") == nullptr)
        return std::nullopt;
    auto file = ConfigFile::fromMember(entry);
    return file ? std::optional(*std::move(file)) : std::nullopt;
}

ConfigValue entryOfFile(const std::string &path, const ConfigFile &file)
{
    if (file.encoding == Encoding::Utf8 && file.format == formatOfFileName(path))
        return {.type = ConfigValue::Type::String, .text = file.text, .key = path};
    ConfigValue entry{.type = ConfigValue::Type::Object, .key = path};
    entry.set("encoding", ConfigValue::string(std::string(encodingName(file.encoding))));
    entry.set("format", ConfigValue::string(std::string(formatName(file.format))));
    entry.set("text", ConfigValue::string(file.text));
    return entry;
}

Result<FolderFiles, FolderError> filesOfFolder(const ConfigValue &entries)
{
    if (entries.type != ConfigValue::Type::Object)
        return FolderError{R"(A folder must be an object with the text of each file, such as {"site.conf": "…"}.)"};
    if (entries.children.empty())
        return FolderError{"A folder needs at least one file: keep one, or delete the application."};
    if (entries.children.size() > maxFolderFiles)
        return FolderError{.detail = "A folder may have at most " + std::to_string(maxFolderFiles)
                               + " files: split it into several applications.",
                           .isOverLimit = true};
    FolderFiles files;
    for (const ConfigValue &entry : entries.children) {
        if (auto problem = checkFolderPath(entry.key))
            return *std::move(problem);
        auto file = fileOfEntry(entry);
        if (!file)
            return FolderError{"The application is a folder, so \"" + abbreviate(entry.key)
                               + "\" must be a whole file: its text, or an object with a valid `encoding`, "
                                 "`format` and `text`."};
        files.emplace(entry.key, *std::move(file));
    }
    for (const auto &[path, file] : files) {
        if (const auto inner = files.lower_bound(path + '/');
            inner != files.end() && inner->first.starts_with(path + '/'))
            return FolderError{'"' + abbreviate(path)
                               + "\" cannot be both a file and a subfolder: rename one of them."};
    }
    return files;
}

Result<FolderFiles, FolderError> filesOfFolder(const ConfigFile &folder)
{
    return filesOfFolder(parseJsonOrNull(folder.text));
}

ConfigValue entriesOfFiles(const FolderFiles &files)
{
    ConfigValue entries{ConfigValue::Type::Object};
    entries.children.reserve(files.size());
    for (const auto &[path, file] : files)
        entries.children.push_back(entryOfFile(path, file));
    return entries;
}

ConfigFile folderOfFiles(const FolderFiles &files)
{
    return {.format = ConfigFormat::Folder, .text = printIndented(entriesOfFiles(files))};
}

std::size_t sizeOfFolder(const FolderFiles &files)
{
    std::size_t size = 0;
    for (const auto &[path, file] : files)
        size += path.size() + file.bytes().size();
    return size;
}

bool hasPrivateKey(std::string_view text)
{
    for (const std::string_view end : {"PRIVATE KEY-----", "PRIVATE KEY BLOCK-----"}) {
        const size_t header = text.find(end);
        const size_t key = header < text.size() ? text.find_first_not_of(" \t\r\n", header + end.size()) : header;
        if (key < text.size() && !text.substr(key).starts_with(secretReferenceStart))
            return true;
    }
    return false;
}

std::size_t bytesOfAliases(const ConfigFile &file, const ConfigValue &values)
{
    const std::size_t withoutAliases = 2 * file.text.size();
    return file.format == ConfigFormat::Yaml ? std::max(printCompact(values).size(), withoutAliases) - withoutAliases
                                             : 0;
}

ConfigValue withParsedFiles(ConfigValue entries)
{
    for (ConfigValue &entry : entries.children) {
        if (const auto file = fileOfEntry(entry)) {
            auto values = parseConfig(file->format, file->text);
            std::string path = std::move(entry.key);
            entry = values ? *std::move(values) : ConfigValue::string(file->text);
            entry.key = std::move(path);
        }
    }
    return entries;
}

} // namespace nesoi
