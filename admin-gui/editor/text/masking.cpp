// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/masking.h"

#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Finds the secrets of a host, a web-hook or a token.
void findSecretsOfRecord(Secrets &secrets, const ResourcePath &path, const ConfigValue &document)
{
    for (const ConfigValue &member : document.children) {
        // `"secret": true` only says that a web-hook has one. The keys of a token's rights are paths, such as /tokens.
        if (member.type != ConfigValue::Type::Boolean && isSecretName(member.key))
            secrets.add(member);
        else if (path.kind() != ResourceKind::Token)
            secrets.findInConfig(member);
    }
}

} // namespace

ParsedVersion::ParsedVersion(const ResourcePath &path, const QByteArray &text)
    : exists(!text.isEmpty())
{
    auto parsed = parseStrictJson(asStd(text));
    isValid = parsed.ok();
    document = isValid ? *std::move(parsed) : ConfigValue::string(text.toStdString());
    const ConfigValue *member = path.kind() == ResourceKind::Application ? document.find("config_file") : nullptr;
    if (!member || !hasFileMarker(*member))
        return;
    if (const std::optional<EffectiveFile> effective = effectiveFile(document)) {
        if (effective->source == EffectiveFile::Source::File)
            file = effective->file;
    } else if (const auto sent = ConfigFile::fromMember(*member)) {
        file = *sent;
        if (auto values = parseConfig(sent->format, sent->text))
            document.set("config", *std::move(values));
    }
}

VersionMasker::VersionMasker(const ResourcePath &path, std::initializer_list<const ParsedVersion *> versions,
                             const QByteArray &schemaText)
{
    if (auto schema = parseStrictJson(asStd(schemaText)))
        m_schemas.push_back(*std::move(schema));
    for (const ParsedVersion *version : versions) {
        if (path.kind() == ResourceKind::Schema)
            m_secrets.findInSchema(version->document);
        else if (path.subject().kind() == ResourceKind::Application && !path.isOfHooks())
            m_secrets.findInApplication(version->document, m_schemas);
        else
            findSecretsOfRecord(m_secrets, path, version->document);
    }
}

ConfigValue VersionMasker::masked(const ConfigValue &value, bool isInSecret) const
{
    const bool isSecret = isInSecret || m_secrets.contains(value);
    const std::string key = isInSecret ? std::string(secretMask) : maskSecretsInText(value.key);
    if (isSecret && value.children.empty())
        return {.type = ConfigValue::Type::String, .text = std::string(secretMask), .key = key};
    ConfigValue copy{.type = value.type, .key = key};
    const ConfigValue *text = value.key == "config_file" && hasFileMarker(value) ? value.find("text") : nullptr;
    for (const ConfigValue &child : value.children) {
        copy.children.push_back(masked(child, isSecret));
        if (&child == text && !isSecret)
            copy.children.back().text = m_secrets.maskedFile(child.text, nullptr, m_schemas);
    }
    copy.text = maskSecretsInText(value.text);
    return copy;
}

ConfigValue VersionMasker::maskedDocument(const ParsedVersion &version) const
{
    if (!version.isValid)
        return ConfigValue::string(m_secrets.maskedFile(version.document.text, nullptr, m_schemas));
    ConfigValue copy = masked(version.document);
    if (version.file) {
        std::ranges::find(copy.children, "config_file", &ConfigValue::key)
            ->set("text", ConfigValue::string(maskedFile(version)));
    }
    return copy;
}

std::string VersionMasker::maskedFile(const ParsedVersion &version) const
{
    return version.file ? m_secrets.maskedFile(version.file->text, version.document.find("config"), m_schemas) : "";
}

QString maskedText(const QString &text)
{
    return QString::fromStdString(maskSecretsInText(text.toStdString()));
}

QByteArray maskedDocument(const ResourcePath &path, const QByteArray &text, const QByteArray &schemaText)
{
    const ParsedVersion version(path, text);
    const ConfigValue masked = VersionMasker(path, {&version}, schemaText).maskedDocument(version);
    return toByteArray(version.isValid ? printIndented(masked) : masked.text);
}

ShownText shownText(const ResourcePath &path, const QByteArray &document)
{
    const auto file = document.contains("nesoi_file") ? ParsedVersion(path, document).file : std::nullopt;
    return file ? ShownText{file->format, toByteArray(file->text)} : ShownText{.text = document};
}

ShownText maskedShownText(const ResourcePath &path, const QByteArray &document, const QByteArray &schemaText)
{
    const ParsedVersion version(path, document);
    if (!version.file)
        return {.text = maskedDocument(path, document, schemaText)};
    return {version.file->format, toByteArray(VersionMasker(path, {&version}, schemaText).maskedFile(version))};
}

} // namespace nesoi
