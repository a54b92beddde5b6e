// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/offline.h"
#include "base/foldercontent.h"
#include "base/output.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"
#include "common/files/formats/outline.h"

#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Of a file that `nesoi run` can have written: the largest document and the values of its secrets, in UTF-16.
constexpr std::size_t maxDeliveredBytes = 4 * maxFileDocumentBytes;

constexpr const char *versionAttribute = "user.nesoi.version";

/// Returns an empty path if no variable names a folder.
std::filesystem::path cacheFolder()
{
    for (const auto &[variable, rest] :
         {std::pair("XDG_CACHE_HOME", "/nesoi/run"), std::pair("CACHE_DIRECTORY", "/nesoi/run"), // A list, from systemd
          std::pair("HOME", "/.cache/nesoi/run")}) {
        const char *value = std::getenv(variable);
        const std::string folder = value != nullptr ? value : "";
        if (folder.starts_with('/'))
            return folder.substr(0, folder.find(":/")) + rest;
    }
    return {};
}

bool isPrivateFolder(const std::filesystem::path &folder)
{
    using Status = struct stat;
    Status status{};
    return lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode) && status.st_uid == geteuid()
        && (status.st_mode & 077U) == 0;
}

/// Returns the entry that stands in for an extended attribute. It has the last word of the attribute's name.
CacheEntry attributeEntry(const std::string &file, const std::string &attribute)
{
    std::error_code error;
    return {attribute.substr(attribute.rfind('.') + 1), {std::filesystem::canonical(file, error).string()}};
}

std::string readAttribute(const std::string &file, const char *attribute)
{
    std::array<char, 256> value{};
    if (getxattr(file.c_str(), attribute, value.data(), value.size() - 1) > 0)
        return value.data();
    return attributeEntry(file, attribute).read().value_or("");
}

void writeAttribute(const std::string &file, const char *attribute, const std::string &value)
{
    if (readAttribute(file, attribute) != value
        && setxattr(file.c_str(), attribute, value.data(), value.size(), 0) != 0)
        std::ignore = attributeEntry(file, attribute).write(value);
}

std::string resolvedPathOf(const std::string &file)
{
    std::error_code error;
    return std::filesystem::weakly_canonical(absolutePathOf(file), error);
}

ConfigFormat formatOfLocalFile(const std::string &file, std::string_view text)
{
    const auto hasKeys = [&](ConfigFormat format) {
        const Result<ConfigValue, SyntaxError> values = parseConfig(format, text);
        return values && values->type == ConfigValue::Type::Object;
    };
    const ConfigFormat named = formatOfFileName(file);
    if (hasKeys(ConfigFormat::Json)) // An application without a file is JSON under any name.
        return ConfigFormat::Json;
    for (const ConfigFormat format : {named, ConfigFormat::Toml, ConfigFormat::Yaml}) {
        if (hasKeys(format))
            return format;
    }
    // The remaining formats accept nearly every text, also a damaged one of another format.
    if (!text.contains('=') || text.starts_with('{') || parseConfig(ConfigFormat::Json, text))
        return named;
    const bool hasSections = text.starts_with('[') || text.contains("\n[");
    for (const ConfigFormat format : {hasSections ? ConfigFormat::Ini : ConfigFormat::Env, ConfigFormat::Properties}) {
        if (hasKeys(format))
            return format;
    }
    return named;
}

} // namespace

std::string stableHashOf(std::string_view bytes)
{
    std::uint64_t hash = 0xcbf29ce484222325;
    for (const char c : bytes)
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
    return std::to_string(hash);
}

std::filesystem::path absolutePathOf(const std::string &file)
{
    std::error_code error;
    return std::filesystem::absolute(file, error);
}

CacheEntry::CacheEntry(const std::string &name, std::vector<std::string> keys)
    : m_folder(cacheFolder())
{
    std::sort(keys.begin(), keys.end());
    std::string lines;
    for (const std::string &key : keys)
        lines += key + '\n';
    m_path = m_folder / (name + '-' + stableHashOf(lines));
}

CacheEntry CacheEntry::temporary() const
{
    // Users turn the cache off to keep secrets off the disk, so /tmp is no default.
    const char *variable = std::getenv("TMPDIR");
    const std::filesystem::path parent = variable != nullptr && *variable == '/' ? variable : "/dev/shm";
    CacheEntry entry = *this;
    entry.m_folder = parent / ("nesoi-" + std::to_string(geteuid()));
    entry.m_path = entry.m_folder / m_path.filename();
    return entry;
}

std::optional<std::string> CacheEntry::read() const
{
    return isPrivateFolder(m_folder) ? readRegularFile(m_path) : std::nullopt;
}

bool CacheEntry::write(std::string_view bytes) const
{
    std::filesystem::path folder;
    for (const std::filesystem::path &part : m_folder) {
        folder /= part;
        mkdir(folder.c_str(), 0700);
    }
    return isPrivateFolder(folder) && writeRegularFile(m_path, bytes).ok();
}

void CacheEntry::remove() const
{
    if (isPrivateFolder(m_folder))
        unlink(m_path.c_str());
}

CacheEntry cacheEntryOf(const std::string &file, const std::string &kind)
{
    return {kind, {resolvedPathOf(file)}};
}

void removeAbandonedCacheFiles()
{
    if (isPrivateFolder(cacheFolder()))
        removeAbandonedFiles(cacheFolder());
}

SideFile::SideFile(const std::string &file, const std::string &kind)
    : m_beside(absolutePathOf(file).replace_filename('.' + absolutePathOf(file).filename().string() + ".nesoi-" + kind))
    , m_entry(cacheEntryOf(file, kind))
{
}

SideFile::SideFile(CacheEntry entry)
    : m_entry(std::move(entry))
{
}

/// Returns an empty path if something of another user is there, which may happen in a folder such as /tmp.
std::string SideFile::usablePath() const
{
    using Status = struct stat;
    Status status{};
    const bool isForeign
        = lstat(m_beside.c_str(), &status) == 0 && (!S_ISREG(status.st_mode) || status.st_uid != geteuid());
    return isForeign ? std::string() : m_beside;
}

std::optional<std::string> SideFile::read() const
{
    std::optional<std::string> bytes = readRegularFile(usablePath());
    if (!bytes)
        bytes = m_entry.read();
    return bytes ? std::move(bytes) : m_entry.temporary().read();
}

bool SideFile::write(std::string_view bytes) const
{
    const std::string beside = usablePath();
    if (!beside.empty() && writeRegularFile(beside, bytes).ok())
        return true;
    if (!m_entry.write(bytes))
        return false;
    unlink(beside.c_str()); // It would hide the entry.
    return true;
}

bool SideFile::overwrite(std::string_view bytes) const
{
    if (const std::string beside = usablePath(); readRegularFile(beside))
        return writeRegularFile(beside, bytes, Overwrite::Always).ok();
    return m_entry.read() && writeRegularFile(m_entry.path(), bytes, Overwrite::Always).ok();
}

std::string SideFile::writeOutsideFolder(std::string_view bytes) const
{
    remove(); // A new file is private, whatever mode the last one was given.
    for (const CacheEntry &entry : {m_entry, m_entry.temporary()}) {
        if (entry.write(bytes))
            return entry.path();
    }
    return {};
}

void SideFile::remove() const
{
    unlink(usablePath().c_str());
    m_entry.remove();
    m_entry.temporary().remove();
}

std::optional<std::string> readRegularFile(const std::string &path, std::size_t maxBytes)
{
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error))
        return std::nullopt;
    Result<std::string, Error> bytes = readFile(std::filesystem::absolute(path, error), maxBytes);
    return bytes ? std::optional(*std::move(bytes)) : std::nullopt;
}

void recordFormat(const std::string &file, ConfigFormat format)
{
    writeAttribute(file, formatAttribute, std::string(formatName(format)));
}

std::optional<ConfigFormat> recordedFormat(const std::string &file)
{
    return parseFormat(readAttribute(file, formatAttribute));
}

void recordPosition(const std::string &file, const std::string &position)
{
    writeAttribute(file, versionAttribute, position);
}

std::string recordedPosition(const std::string &file)
{
    return readAttribute(file, versionAttribute);
}

std::optional<Configuration> readLastFile(const std::string &file)
{
    const std::optional<std::string> bytes = readRegularFile(file, maxDeliveredBytes);
    const std::optional<ConfigFormat> recorded = recordedFormat(file);
    if (!bytes || (bytes->empty() && !recorded)) // Users create an empty file to set its permissions.
        return std::nullopt;
    const ConfigFormat format = recorded ? *recorded : formatOfLocalFile(file, decodeText(*bytes).text);
    std::optional<Configuration> configuration = parseLastFile(*bytes, format);
    if (configuration && !recorded && format != ConfigFormat::Json)
        configuration->warning = "The format of " + file + " is guessed: " + std::string(formatName(format)) + '.';
    return configuration;
}

std::optional<Configuration> parseLastFile(const std::string &bytes, ConfigFormat format)
{
    if (format == ConfigFormat::Folder) {
        const std::optional<FolderContent> folder = bytes.empty() ? std::nullopt : FolderContent::parse(bytes);
        return folder ? std::optional(Configuration{bytes, format, entriesOfFiles(folder->files)}) : std::nullopt;
    }
    if (bytes.size() > maxDeliveredBytes)
        return std::nullopt;
    const std::string text = decodeText(bytes).text;
    Result<ParsedSource, SyntaxError> source = parseSource(format, text);
    if (!source)
        return std::nullopt;
    return Configuration{.bytes = bytes, .format = format, .values = std::move(source->values)};
}

bool keepEditedFile(const std::string &file, const std::optional<std::string> &edit)
{
    const std::string copy = edit ? SideFile(cacheEntryOf(file, "edited")).writeOutsideFolder(*edit) : "";
    if (!copy.empty())
        log("The edit of " + file + " is kept in " + copy + '.');
    else
        log("Warning: The edit of " + file + " is overwritten without a copy, because "
            + (edit ? "neither the cache nor a temporary folder can be written."
                    : "it is too large or cannot be read."));
    return !copy.empty();
}

bool keepGoodFile(const std::string &file, const Configuration &good)
{
    return SideFile(file, "good").write(std::string(formatName(good.format)) + '\n' + good.bytes);
}

std::optional<Configuration> readGoodFile(const std::string &file)
{
    const std::optional<std::string> content = SideFile(file, "good").read();
    const std::size_t lineEnd = content ? content->find('\n') : std::string::npos;
    if (lineEnd == std::string::npos)
        return std::nullopt;
    return Configuration{.bytes = content->substr(lineEnd + 1),
                         .format = parseFormat(content->substr(0, lineEnd)).value_or(ConfigFormat::Text)};
}

void removeGoodFile(const std::string &file)
{
    SideFile(file, "good").remove();
}

} // namespace nesoi::client
