// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/newfile.h"

#include "common/files/advice/guessformat.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/text/encoding.h"

namespace nesoi::client
{

namespace
{

bool isBlankText(std::string_view text)
{
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

/// Returns whether the application is a text that is not valid in the format of this file's extension.
bool hasUncheckedText(const std::string &file, const ConfigValue &current)
{
    return current.at("config_file").at("format").text == "text"
        && contradictsExtension(file, current.at("config").text);
}

} // namespace

bool contradictsExtension(const std::string &file, std::string_view bytes)
{
    return !isNamelessFile(file) && namesFormat(file) && !parseConfig(formatOfFileName(file), decodeText(bytes).text);
}

bool hasUnknownExtension(const std::string &file)
{
    return !isNamelessFile(file) && !namesFormat(file);
}

NewFileFormat formatOfNewFile(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    if (hasUncheckedText(file, current) && contradictsExtension(file, bytes))
        return {ConfigFormat::Text,
                file + " is not valid " + std::string(formatName(formatOfFileName(file)))
                    + ", so it stays plain text like the stored file. To avoid this warning, add --format text."};
    if (!isNamelessFile(file) && namesFormat(file))
        return {formatOfFileName(file)};
    // One JSON file must not be taken for the entries of a folder.
    const std::optional<EffectiveFile> present = isFolder(current) ? std::nullopt : effectiveFile(current);
    if (isNamelessFile(file))
        return {present ? present->storedFormat : ConfigFormat::Json};
    if (!present)
        return {ConfigFormat::Text};
    const FormatFit fit = checkFormatFit(present->storedFormat, decodeText(bytes).text);
    const ConfigFormat format = fit.fits ? present->storedFormat : ConfigFormat::Text;
    if (format != ConfigFormat::Text || current.at("config").children.empty())
        return {format};
    const std::string name(formatName(present->storedFormat));
    const std::string cause
        = fit.error ? "is not valid " + name + " in line " + std::to_string(fit.error->line) : "has no keys in " + name;
    return {format,
            file + ' ' + cause
                + ", so it counts as plain text, and `config` loses its keys. To keep them, correct the file or use "
                  "--format."};
}

std::optional<ConfigFormat> evidentFormatOf(const std::string &file, const ConfigValue &current)
{
    if (hasUnknownExtension(file) || hasUncheckedText(file, current))
        return std::nullopt;
    return formatOfNewFile(file, {}, current).format;
}

ConfigFormat formatOfComparedFile(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    const std::optional<EffectiveFile> present = effectiveFile(current);
    if (present
        && (bytes == present->file.bytes() || checkFormatFit(present->file.format, decodeText(bytes).text).fits))
        return present->file.format;
    return formatOfNewFile(file, bytes, current).format;
}

std::string withPresentFormats(const std::string &folder, const ConfigValue &current)
{
    auto files = filesOfFolder(parseJsonOrNull(folder));
    const auto stored = filesOfFolder(current.at("config"));
    if (!files || !stored)
        return folder;
    for (auto &[path, file] : *files) {
        const auto present = stored->find(path);
        if (present != stored->end() && present->second.format != file.format
            && (present->second.text == file.text || checkFormatFit(present->second.format, file.text).fits))
            file.format = present->second.format;
    }
    return folderOfFiles(*files).text;
}

std::string keepUncheckedFiles(const std::string &folder, const ConfigValue &current)
{
    auto files = filesOfFolder(parseJsonOrNull(folder));
    if (!files || !isFolder(current))
        return folder;
    for (const ConfigValue &entry : current.at("config").children) {
        const auto file = entry.at("format").text == "text" ? files->find(entry.key) : files->end();
        if (file != files->end() && !parseConfig(file->second.format, file->second.text))
            file->second.format = ConfigFormat::Text;
    }
    return folderOfFiles(*files).text;
}

bool isEmptyInput(const std::string &file, std::string_view bytes)
{
    return isNamelessFile(file) && isBlankText(bytes);
}

std::optional<Error> checkEmptyInput(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    const std::optional<EffectiveFile> present = isEmptyInput(file, bytes) ? effectiveFile(current) : std::nullopt;
    const ConfigValue &config = current.at("config");
    const bool hasValues = !config.children.empty() || !isBlankText(config.text);
    if (!present || (present->source == EffectiveFile::Source::File ? isBlankText(present->file.text) : !hasValues))
        return std::nullopt;
    return Error{"Nothing was stored, because the input is empty, as after a command that has failed. To empty the "
                 "configuration, name an empty file, such as /dev/null."};
}

} // namespace nesoi::client
