// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/configfile.h"

#include "common/files/formats/folder.h"

#include <array>
#include <charconv>

namespace nesoi
{

namespace
{

using Type = ConfigValue::Type;

/// Returns the FNV-1a hash of a file and its values. It is stored, so it must stay the same in all releases.
std::string checksumOf(const ConfigFile &file, std::string_view values)
{
    std::uint64_t hash = 0xCBF29CE484222325;
    for (const std::string_view part :
         std::array<std::string_view, 5>{formatName(file.format), "\n", values, "\n", file.text}) {
        for (const char byte : part)
            hash = (hash ^ std::uint8_t(byte)) * 0x100000001B3;
    }
    std::array<char, 16> digits{};
    return {digits.data(), std::to_chars(digits.begin(), digits.end(), hash, 16).ptr};
}

bool agreesWith(const ConfigFile &file, const ConfigValue *checksum, const ConfigValue &config)
{
    if (checksum && checksum->text == checksumOf(file, printCompact(config)))
        return true;
    const auto values = parseConfig(file.format, file.text);
    return values && haveSameValues(*values, config);
}

} // namespace

std::string ConfigFile::bytes() const
{
    return *encodeText(text, encoding);
}

ConfigValue ConfigFile::toMember(const ConfigValue &config) const
{
    return toMemberForJson(printCompact(config));
}

ConfigValue ConfigFile::toMemberForJson(std::string_view config) const
{
    if (format == ConfigFormat::Folder)
        return folderMark();
    ConfigValue member{Type::Object};
    member.set("checksum", ConfigValue::string(checksumOf(*this, config)));
    member.set("encoding", ConfigValue::string(std::string(encodingName(encoding))));
    member.set("format", ConfigValue::string(std::string(formatName(format))));
    member.set("nesoi_file", {Type::Number, "1"});
    member.set("text", ConfigValue::string(text));
    return member;
}

Result<ConfigFile, ConfigFile::MemberError> ConfigFile::fromMember(const ConfigValue &member)
{
    const ConfigValue *formatMember = member.find("format");
    const auto format = formatMember ? parseFormat(formatMember->text) : std::nullopt;
    if (!format || format == ConfigFormat::Folder)
        return MemberError{"`format` of `config_file` must be " + formatNames() + '.'};
    const ConfigValue *text = member.find("text");
    if (!text || text->type != Type::String)
        return MemberError{"`text` of `config_file` must be a string: the text of the file."};
    const ConfigValue *encodingMember = member.find("encoding");
    const auto encoding = encodingMember ? parseEncoding(encodingMember->text) : Encoding::Utf8;
    if (!encoding)
        return MemberError{"`encoding` of `config_file` must be latin-1, or one of utf-8, utf-16le and utf-16be, with "
                           "-bom at its end for a byte order mark."};
    if (*encoding == Encoding::Latin1 && !encodeText(text->text, *encoding))
        // Compat(0.2.0): The console matches "Latin-1 lacks".
        return MemberError{.detail
                           = "`text` of `config_file` has a character that Latin-1 lacks: set `encoding` to utf-8.",
                           .isUnencodable = true};
    return ConfigFile{*format, *encoding, text->text};
}

bool hasFileMarker(const ConfigValue &member)
{
    const ConfigValue *marker = member.find("nesoi_file");
    return marker && haveSameValues(*marker, {Type::Number, "1"}); // Some JSON libraries write it back as 1.0.
}

std::optional<EffectiveFile> effectiveFile(const ConfigValue &document)
{
    using Source = EffectiveFile::Source;
    const ConfigValue *config = document.find("config");
    if (!config)
        return std::nullopt;
    if (isFolder(document))
        return EffectiveFile{
            {.format = ConfigFormat::Folder, .text = printIndented(*config)}, Source::File, ConfigFormat::Folder};
    const ConfigValue *member = document.find("config_file");
    if (!member || !hasFileMarker(*member))
        return EffectiveFile{{.text = printIndented(*config)}, Source::Config};
    auto file = ConfigFile::fromMember(*member);
    const ConfigFormat format = file ? file->format : ConfigFormat::Json;
    if (file && agreesWith(*file, member->find("checksum"), *config))
        return EffectiveFile{*std::move(file), Source::File, format};
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file.
    if (format == ConfigFormat::Text && config->type == Type::String)
        return EffectiveFile{{.format = format, .text = config->text}, Source::Mismatch, format};
    return EffectiveFile{{.text = printIndented(*config)}, Source::Mismatch, format};
}

bool contradictsConfig(const EffectiveFile &effective, const ConfigValue &document)
{
    return effective.source == EffectiveFile::Source::File
        && !agreesWith(effective.file, nullptr, document.at("config"));
}

SecretNames referenceKeysIn(const ConfigValue &value, ConfigFormat format)
{
    if (format != ConfigFormat::Folder)
        return referenceKeysIn(value);
    SecretNames keys;
    for (const ConfigValue &entry : value.children) {
        if (!referenceKeysIn(entry).empty()) // Most files need no parsing.
            keys.merge(referenceKeysIn(withParsedFiles({.type = Type::Object, .children = {entry}})));
    }
    return keys;
}

SecretNames referenceKeysOf(const ConfigValue &document)
{
    const ConfigFormat format = isFolder(document) ? ConfigFormat::Folder : ConfigFormat::Json;
    SecretNames keys = referenceKeysIn(document.at("config"), format);
    const ConfigValue &patches = document.at("for");
    if (patches.children.empty())
        keys.merge(referenceKeysIn(patches));
    for (const ConfigValue &patch : patches.children)
        keys.merge(referenceKeysIn(patch, format));
    return keys;
}

SecretNames secretsReferredBy(const ConfigValue &document)
{
    return secretsOfKeys(referenceKeysOf(document));
}

} // namespace nesoi
