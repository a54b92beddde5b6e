// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/versionpair.h"

#include "common/files/formats/folder.h"
#include "common/values/secretreferences.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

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

ConfigValue describeFile(const ConfigFile &file)
{
    ConfigValue description{ConfigValue::Type::Object};
    description.set("encoding", ConfigValue::string(std::string(encodingName(file.encoding))));
    description.set("format", ConfigValue::string(std::string(formatName(file.format))));
    description.set("last_line_end", jsonBoolean(file.text.empty() || file.text.ends_with('\n')));
    description.set("line_ends", ConfigValue::string(hasOnlyCrLf(toByteArray(file.text)) ? "CRLF" : "LF"));
    return description;
}

ParsedVersion parseForComparing(const ResourcePath &path, const QByteArray &text)
{
    ParsedVersion version(path, canonicalJson(text, path.text()));
    for (const QByteArrayView member : path.traits().addedMembers)
        version.document.remove(asStd(member));
    if (const std::optional<ConfigFile> &file = version.file) {
        ConfigValue description = describeFile(*file);
        if (version.otherValues)
            description.set("config", *version.otherValues);
        version.document.set("config_file", std::move(description));
    }
    return version;
}

bool isFolderOrMissing(const ParsedVersion &version)
{
    return !version.exists || !folderEntriesOf(version.document).children.empty();
}

void appendLines(MaskedText &text, const QByteArray &plain, const QByteArray &masked)
{
    const char *lineEnd = text.plain.isEmpty() || text.plain.endsWith('\n') ? "" : "\n";
    text.plain += lineEnd + plain;
    text.masked += lineEnd + masked;
}

void appendFact(MaskedText &text, const std::string &member, const ConfigValue &fact, const ConfigValue &masked)
{
    const auto line = [&](const ConfigValue &value) {
        //: A fact about a file or a secret, such as "Line breaks: CRLF".
        const QString form = VersionPair::tr("%1: %2");
        const QString shown
            = form.arg(VersionPair::labelOfFact(member, fact.key), VersionPair::textOfFact(member, value));
        return shown.trimmed().toUtf8().replace('\n', " ⏎ ") + '\n';
    };
    appendLines(text, line(fact), line(masked));
}

/// Appends one side of a folder's file, and the facts in which it differs from the other side.
void appendFolderFile(MaskedText &text, const QString &title, MaskedText lines, const std::optional<ConfigFile> &file,
                      const std::optional<ConfigFile> &other)
{
    text.appendHeading(title, file ? static_cast<int>(splitLines(lines.plain).size()) : 0);
    if (file && file->text.empty() && !other)
        lines.plain = lines.masked = VersionPair::tr("The file is empty.").toUtf8();
    if (hasOnlyCrLf(lines.plain))
        lines = {lines.plain.replace("\r\n", "\n"), lines.masked.replace("\r\n", "\n")};
    appendLines(text, lines.plain, lines.masked);
    const ConfigValue facts = file && other ? describeFile(*file) : ConfigValue();
    for (const ConfigValue &fact : facts.children) {
        if (fact.text != describeFile(*other).at(fact.key).text)
            appendFact(text, "config_file", fact, fact);
    }
}

} // namespace

void MaskedText::appendHeading(const QString &title, int fileLines)
{
    const QByteArray line = title.toUtf8().replace('\n', ' ') + '\n';
    appendLines(*this, line, line);
    headings[static_cast<int>(plain.count('\n')) - 1] = fileLines;
}

VersionPair::VersionPair(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                         const QByteArray &schemaText)
    : m_isApplication(path.kind() == ResourceKind::Application)
    , m_versions{parseForComparing(path, before), parseForComparing(path, after)}
    , m_masker(path, {&m_versions[Before], &m_versions[After]}, schemaText)
    , m_hasFolder(m_isApplication && std::ranges::all_of(m_versions, isFolderOrMissing))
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
    if (!m_hasFolder)
        return;
    const auto &[old, next] = m_versions;
    addFolderFiles({}, old.document.at("config"), next.document.at("config"));
    for (const ConfigValue &patch : next.document.at("for").children)
        addFolderFiles(patch.key, old.document.at("for").at(patch.key), patch);
    for (const ConfigValue &patch : old.document.at("for").children) {
        if (!next.document.at("for").find(patch.key))
            addFolderFiles(patch.key, patch, {});
    }
}

/// label: of the patch that has these entries, or empty.
void VersionPair::addFolderFiles(const std::string &label, const ConfigValue &before, const ConfigValue &after)
{
    for (const ChangedFile &file : findChangedFiles(before, after)) {
        //: %1: path of a file in a folder.
        const QString form = !file.before ? tr("%1 (added)") : file.after ? tr("%1 (changed)") : tr("%1 (removed)");
        FolderFile shown{form.arg(QString::fromStdString(file.path)), {}};
        if (!label.empty())
            //: %1: name of a host or a label. %2: such as "site.conf (changed)".
            shown.title = tr("Patch for %1: %2").arg(QString::fromStdString(label), shown.title);
        const std::array masked = m_masker.maskedFiles(file);
        const std::array entries{before.find(file.path), after.find(file.path)};
        std::array files{file.before, file.after};
        for (const Side side : {Before, After}) {
            if (entries[side] && entries[side]->type == ConfigValue::Type::Null) {
                const QByteArray note = tr("The patch removes this file.").toUtf8();
                shown.texts[side] = {note, note};
                files[side].reset();
            } else if (files[side]) {
                shown.texts[side] = {toByteArray(files[side]->text), toByteArray(masked[side])};
            }
        }
        for (const Side side : {Before, After}) {
            appendFolderFile(m_configurations[side], shown.title, shown.texts[side], files[side], files[1 - side]);
            if (entries[side])
                m_folderFiles[entries[side]] = shown;
        }
    }
}

const VersionPair::FolderFile *VersionPair::folderFileOf(const ConfigValue *entry) const
{
    const auto found = m_folderFiles.find(entry);
    return found == m_folderFiles.end() ? nullptr : &found->second;
}

bool VersionPair::comparesFiles() const
{
    const ParsedVersion &before = m_versions[Before];
    const std::optional<ConfigFile> &file = m_versions[After].file;
    return file && (!before.exists || (before.file && before.file->format == file->format));
}

bool VersionPair::hasFacts(Side side, const std::string &member) const
{
    const ParsedVersion &version = m_versions[side];
    return m_isApplication && !version.document.at(member).children.empty()
        && (member == secretPinsMember || member == spellingMember || (member == "config_file" && version.file));
}

std::vector<std::pair<const ConfigValue *, const ConfigValue *>> VersionPair::changedFacts(Side side) const
{
    const ParsedVersion &other = m_versions[1 - side];
    std::vector<std::pair<const ConfigValue *, const ConfigValue *>> facts;
    for (const ConfigValue &member : m_versions[side].document.children) {
        if (!hasFacts(side, member.key))
            continue;
        for (const ConfigValue &fact : member.children) {
            const bool matters = member.key != "config_file" || other.file || fact.key == "config"
                || (fact.key == "format" && other.exists);
            const ConfigValue *same = other.document.at(member.key).find(fact.key);
            if (matters && !(same && haveSameValues(fact, *same)))
                facts.emplace_back(&member, &fact);
        }
    }
    return facts;
}

QString VersionPair::labelOfFact(const std::string &member, const std::string &key)
{
    if (member == spellingMember)
        //: %1: name of a host or a label.
        return tr("Spelling of the patch for %1").arg(QString::fromStdString(key));
    if (member == secretPinsMember)
        //: %1: name of a secret. A filter, such as "url", escapes its value.
        return (encodingOfKey(key).empty() ? tr("Version of the secret %1") : tr("Filter for the secret %1"))
            .arg(QString::fromStdString(secretOfKey(key)));
    if (key == "config")
        return tr("Values that differ from the file");
    if (key == "encoding")
        return tr("Encoding of the file");
    if (key == "last_line_end")
        return tr("Line break at the end");
    return key == "line_ends" ? tr("Line breaks") : tr("Format of the file");
}

QString VersionPair::textOfFact(const std::string &member, const ConfigValue &fact)
{
    if (fact.type == ConfigValue::Type::Boolean)
        return fact.text == "true" ? tr("yes") : tr("no");
    if (member == secretPinsMember && fact.text == resolvedMark)
        return QString::fromUtf8(encodingOfKey(fact.key));
    return QString::fromStdString(fact.type == ConfigValue::Type::String ? fact.text : printCompact(fact));
}

bool VersionPair::hidesMember(Side side, const std::string &member) const
{
    return hasFacts(side, member) || (member == "config" && (hasFile() || m_hasFolder))
        || (m_hasFolder && (member == "config_file" || member == "for"));
}

QByteArray VersionPair::printRest(Side side, ConfigValue document) const
{
    std::erase_if(document.children, [&](const ConfigValue &member) { return hidesMember(side, member.key); });
    const bool isAlone = !m_versions[1 - side].exists && (hasFile() || m_hasFolder);
    if (isAlone && document.children.size() == 1 && document.find("name"))
        return {};
    return toByteArray(m_versions[side].isValid ? printIndented(document) : document.text);
}

bool VersionPair::showsJson() const
{
    return (!hasFile() && !m_hasFolder)
        || printRest(Before, m_versions[Before].document) != printRest(After, m_versions[After].document);
}

std::array<MaskedText, 2> VersionPair::shownTexts() const
{
    const std::array facts{changedFacts(Before), changedFacts(After)};
    const bool hasJson = showsJson();
    std::array texts = m_configurations;
    for (const Side side : {Before, After}) {
        const ParsedVersion &version = m_versions[side];
        if ((hasFile() || m_hasFolder) && (hasJson || !facts[Before].empty() || !facts[After].empty()))
            texts[side].appendHeading(tr("Other fields of the document"), 0);
        if (hasJson)
            appendLines(texts[side], printRest(side, version.document),
                        printRest(side, m_masker.maskedDocument(version)));
        for (const auto &[member, fact] : facts[side]) {
            const Secrets &secrets = m_masker.secrets();
            appendFact(texts[side], member->key, *fact, secrets.masked(secrets.contains(*member) ? *member : *fact));
        }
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
