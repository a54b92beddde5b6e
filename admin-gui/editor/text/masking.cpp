// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/masking.h"

#include "common/files/formats/folder.h"
#include "editor/text/jsontext.h"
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

void findSecretsOfDocument(Secrets &secrets, const ResourcePath &path, const ConfigValue &document,
                           const std::vector<ConfigValue> &schemas)
{
    if (path.kind() == ResourceKind::Schema)
        secrets.findInSchema(document);
    else if (path.subject().kind() == ResourceKind::Application && !path.isOfHooks())
        secrets.findInApplication(document, schemas);
    else
        findSecretsOfRecord(secrets, path, document);
}

std::vector<ConfigValue> parseMaskingSchemas(const QByteArray &text)
{
    const auto schema = parseStrictJson(asStd(text));
    if (!schema)
        return {};
    return schema->type == ConfigValue::Type::Array ? schema->children : std::vector{*schema};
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
    const auto stored = ConfigFile::fromMember(*member);
    if (!stored)
        return;
    auto source = parseSource(stored->format, stored->text);
    const ConfigValue *config = document.find("config");
    if (config && !(source && haveSameValues(source->values, *config))) {
        if (effectiveFile(document)->source != EffectiveFile::Source::File)
            return;
        otherValues = *config;
        document.remove("config");
    }
    file = *stored;
    if (!source)
        return;
    document.set("config", std::move(source->values));
    outline = std::move(source->outline);
}

VersionMasker::VersionMasker(const ResourcePath &path, std::initializer_list<const ParsedVersion *> versions,
                             const QByteArray &schemaText)
    : m_schemas(parseMaskingSchemas(schemaText))
{
    for (const ParsedVersion *version : versions) {
        findSecretsOfDocument(m_secrets, path, version->document, m_schemas);
        if (version->otherValues) // VersionPair shows them there.
            m_secrets.findInConfig(version->document.at("config_file").at("config"), m_schemas);
    }
}

ConfigValue VersionMasker::maskedDocument(const ParsedVersion &version) const
{
    if (!version.isValid)
        return ConfigValue::string(m_secrets.maskedFile(version.document.text, nullptr, m_schemas));
    ConfigValue copy = m_secrets.maskedWithSameLines(version.document);
    const ConfigValue *member = version.document.find("config_file");
    if (const ConfigValue *text = member && hasFileMarker(*member) ? member->find("text") : nullptr) {
        const std::string masked
            = version.file ? maskedFile(version) : m_secrets.maskedFile(text->text, nullptr, m_schemas);
        std::ranges::find(copy.children, "config_file", &ConfigValue::key)->set("text", ConfigValue::string(masked));
    }
    return copy;
}

QString VersionMasker::maskedKey(const ValueChange &change) const
{
    const std::string name = m_secrets.maskedKey(change.after ? *change.after : *change.before);
    return QString::fromStdString(name == secretMask ? name : change.key);
}

std::string VersionMasker::maskedFile(const ParsedVersion &version) const
{
    if (!version.file)
        return {};
    const ConfigValue *values = version.document.find("config");
    return values ? m_secrets.maskedFile(*version.file, *values, version.outline)
                  : m_secrets.maskedFile(version.file->text, nullptr, m_schemas);
}

std::array<std::string, 2> VersionMasker::maskedFiles(const ChangedFile &file) const
{
    const ConfigFile before = file.before.value_or(ConfigFile());
    const ConfigFile after = file.after.value_or(ConfigFile());
    const std::array versions{parseConfig(before.format, before.text), parseConfig(after.format, after.text)};
    FileMasking masking{.schemas = m_schemas, .path = file.path};
    for (const auto &values : versions) {
        if (values)
            masking.known.findInConfig(*values, m_schemas, {}, file.path);
    }
    return {maskFile(before, masking), maskFile(after, masking)};
}

EditorMasker::Outcome EditorMasker::mask(const QByteArray &text, ConfigFormat format) const
{
    const bool hasFiles = isConfiguration && isOfFolder && isOfFolder(); // As in a document, each of them is a secret.
    const std::vector<ConfigValue> schemas
        = parseMaskingSchemas(hasFiles ? QByteArray(R"({"additionalProperties": {"writeOnly": true}})") : schemaText);
    const ConfigFile file{format, Encoding::Utf8, text.toStdString()};
    const auto source = parseSource(format, file.text);
    Secrets secrets;
    if (!source)
        return {toByteArray(secrets.maskedFile(file.text, nullptr, schemas))};
    if (pathInFolder)
        secrets.findInConfig(source->values, schemas, {}, pathInFolder());
    else if (isConfiguration)
        secrets.findInConfig(source->values, schemas, asStd(path.name()));
    else
        findSecretsOfDocument(secrets, path, source->values, schemas);
    QByteArray masked = toByteArray(secrets.maskedFile(file, source->values, source->outline));
    if (isConfiguration || !source->values.at("config_file").find("text"))
        return {masked, true};

    // A document has its file in one string. The line of this string is masked as a whole if the file has secrets.
    const auto place = locateInJson(text, "/config_file/text");
    const ParsedVersion version(path, text);
    if (place
        && (!version.file || VersionMasker(path, {&version}, schemaText).maskedFile(version) != version.file->text)) {
        QByteArrayList lines = masked.split('\n');
        QByteArray &line = lines[text.first(place->begin + place->size).count('\n')];
        line = line.left(line.indexOf('"')).append(R"("text": "***")");
        masked = lines.join('\n');
    }
    return {masked, true};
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

QByteArray maskedFileOf(const ResourcePath &path, const QByteArray &document, const QByteArray &schemaText,
                        const std::string &file)
{
    const ParsedVersion version(path, document);
    const VersionMasker masker(path, {&version}, schemaText);
    return toByteArray(file.empty()
                           ? masker.maskedFile(version)
                           : masker.maskedFiles({file, fileOfEntry(version.document.at("config").at(file))})[0]);
}

} // namespace nesoi
