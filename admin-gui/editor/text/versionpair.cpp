// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/versionpair.h"

#include "common/values/secretreferences.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"

#include <QCoreApplication>

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns whether all lines end with CRLF. Otherwise, a CR counts as a part of its line.
bool hasOnlyCrLf(const QByteArray &text)
{
    return text.contains('\n') && text.count("\r\n") == text.count('\n') && !text.contains("\r\r\n")
        && !text.endsWith('\r');
}

void changeSpellings(ConfigValue &value, void (*change)(std::string &spelling))
{
    change(value.spelling);
    for (ConfigValue &child : value.children)
        changeSpellings(child, change);
}

ParsedVersion parseForComparing(const ResourcePath &path, const QByteArray &text)
{
    ParsedVersion version(path, canonicalJson(text, path.text()));
    for (const QByteArrayView member : path.traits().addedMembers)
        version.document.remove(asStd(member));
    if (const std::optional<ConfigFile> &file = version.file) {
        const bool hasLastEnd = file->text.empty() || file->text.ends_with('\n');
        ConfigValue description{ConfigValue::Type::Object};
        if (version.otherValues)
            description.set("config", *version.otherValues);
        description.set("encoding", ConfigValue::string(std::string(encodingName(file->encoding))));
        description.set("format", ConfigValue::string(std::string(formatName(file->format))));
        description.set("last_line_end", {ConfigValue::Type::Boolean, hasLastEnd ? "true" : "false"});
        description.set("line_ends", ConfigValue::string(hasOnlyCrLf(toByteArray(file->text)) ? "CRLF" : "LF"));
        version.document.set("config_file", std::move(description));
    }
    return version;
}

/// Replaces the keys in the description of a file with the labels that their changes have.
void labelDescription(ConfigValue &description)
{
    description.key = QCoreApplication::translate("nesoi::ChangeSet", "File").toStdString();
    for (ConfigValue &member : description.children) {
        if (member.key == "last_line_end")
            member.key = QCoreApplication::translate("nesoi::ChangeSet", "Line break at the end").toStdString();
        else if (member.key == "line_ends")
            member.key = QCoreApplication::translate("nesoi::ChangeSet", "Line breaks").toStdString();
    }
}

/// Returns whether an application consists only of its name and its file.
bool hasOnlyFile(const ParsedVersion &version)
{
    return version.file && !version.otherValues
        && std::ranges::all_of(version.document.children, [](const ConfigValue &member) {
               return member.key == "name" || member.key == "config" || member.key == "config_file";
           });
}

} // namespace

VersionPair::VersionPair(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                         const QByteArray &schemaText)
    : m_versions{parseForComparing(path, before), parseForComparing(path, after)}
    , m_masker(path, {&m_versions[Before], &m_versions[After]}, schemaText)
{
    for (const Side side : {Before, After}) {
        ParsedVersion &version = m_versions[side];
        MaskedText &text = m_configurations[side];
        if (version.file) {
            text = {toByteArray(version.file->text), toByteArray(m_masker.maskedFile(version))};
            if (hasOnlyCrLf(text.plain)) {
                text = {text.plain.replace("\r\n", "\n"), text.masked.replace("\r\n", "\n")};
                changeSpellings(version.document, [](std::string &spelling) { std::erase(spelling, '\r'); });
            }
            if (!comparesFiles())
                changeSpellings(version.document, [](std::string &spelling) { spelling.clear(); });
        } else if (const ConfigValue *config = hasFile() ? version.document.find("config") : nullptr) {
            text = {toByteArray(printIndented(*config)),
                    toByteArray(printIndented(m_masker.secrets().maskedWithSameLines(*config)))};
        }
    }
}

bool VersionPair::comparesFiles() const
{
    const ParsedVersion &before = m_versions[Before];
    const std::optional<ConfigFile> &file = m_versions[After].file;
    return file && (!before.exists || (before.file && before.file->format == file->format));
}

bool VersionPair::hidesMember(const std::string &name) const
{
    const auto &[before, after] = m_versions;
    return before.file && after.file && (name == "config_file" || name == spellingMember)
        && haveSameValues(before.document.at(name), after.document.at(name));
}

std::array<MaskedText, 2> VersionPair::shownTexts() const
{
    if ((!m_versions[Before].exists && hasOnlyFile(m_versions[After]))
        || (!m_versions[After].exists && hasOnlyFile(m_versions[Before])))
        return m_configurations;
    const auto print = [this](Side side, ConfigValue document) {
        if (hasFile())
            document.remove("config");
        std::erase_if(document.children, [this](const ConfigValue &member) { return hidesMember(member.key); });
        const auto spelling = std::ranges::find(document.children, spellingMember, &ConfigValue::key);
        if (m_versions[side].file && spelling != document.children.end())
            spelling->key = QCoreApplication::translate("nesoi::ChangeSet", "Spelling of the patches").toStdString();
        const auto description = std::ranges::find(document.children, "config_file", &ConfigValue::key);
        if (m_versions[side].file && description != document.children.end())
            labelDescription(*description);
        const auto pins = std::ranges::find(document.children, secretPinsMember, &ConfigValue::key);
        if (pins != document.children.end() && !pins->children.empty())
            pins->key = QCoreApplication::translate("nesoi::ChangeSet", "Versions of secrets").toStdString();
        return toByteArray(m_versions[side].isValid ? printIndented(document) : document.text);
    };
    const std::array rests{print(Before, m_versions[Before].document), print(After, m_versions[After].document)};
    std::array texts = m_configurations;
    for (const Side side : {Before, After}) {
        if (hasFile() && rests[Before] == rests[After])
            break;
        MaskedText &text = texts[side];
        // The heading stands for a line that both sides have, and hardly any file.
        const char *heading = !hasFile() ? "" : text.plain.isEmpty() || text.plain.endsWith('\n') ? "\1\n" : "\n\1\n";
        text.heading = static_cast<int>(text.plain.append(heading).count('\n')) - 1;
        text.plain += rests[side];
        text.masked += heading + print(side, m_masker.maskedDocument(m_versions[side]));
    }
    return texts;
}

ConfigFile VersionPair::joinFile(const Lines &lines, const ConfigValue &description)
{
    ConfigFile file{parseFormat(description.find("format")->text).value_or(ConfigFormat::Text),
                    parseEncoding(description.find("encoding")->text).value_or(Encoding::Utf8)};
    const bool isCrLf = description.find("line_ends")->text == "CRLF";
    for (const QByteArrayView &line : lines) {
        file.text += asStd(line);
        if (&line != &lines.back() || description.find("last_line_end")->text == "true")
            file.text += isCrLf && !line.endsWith('\r') ? "\r\n" : "\n";
    }
    return file;
}

} // namespace nesoi
