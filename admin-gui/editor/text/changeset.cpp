// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/changeset.h"

#include "common/files/differences/difference.h"
#include "common/values/secretreferences.h"
#include "editor/text/filechanges.h"
#include "editor/text/jsontext.h"
#include "resource/document.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <set>
#include <span>
#include <unordered_map>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

using enum VersionPair::Side;

/// Returns the old document with the chosen changes, apart from those that FileChanges has.
/// isChosen: also gets the name of the document's member. It is empty for the whole document.
ConfigValue applyToDocument(const ResourcePath &path, const VersionPair &versions,
                            const std::function<bool(const std::string &member, const ValueChange &)> &isChosen)
{
    const ParsedVersion &before = versions.version(Before);
    const ParsedVersion &after = versions.version(After);
    const Secrets &secrets = versions.masker().secrets();
    const bool comparesFiles = versions.comparesFiles();
    std::string member;
    const auto isWhole = [&](const ValueChange &change) {
        if (secrets.contains(*change.after) || (change.before && secrets.contains(*change.before))
            || versions.folderFileOf(change.after))
            return true;
        if (change.key == "config_file" && member == "config_file")
            return !comparesFiles;
        if ((before.exists && member == "config" && isSection(change)) || (versions.hasFolder() && member == "for"))
            return false;
        // Whatever else is added is split as far as it has secrets, so that these can be left out.
        return !change.before && !change.key.empty() && change.key != "for"
            && printCompact(secrets.masked(*change.after)) == printCompact(*change.after);
    };
    const ChangeChoice choice{isWhole, [&](const ValueChange &change) { return isChosen(member, change); }};
    const auto isObject
        = [](const ParsedVersion &version) { return version.document.type == ConfigValue::Type::Object; };
    if (path.kind() == ResourceKind::Schema || !isObject(after) || (before.exists && !isObject(before))) {
        const auto root = [](const ParsedVersion &version) { return version.exists ? &version.document : nullptr; };
        return applyChosenChanges({{}, root(before), root(after)}, choice).value_or(ConfigValue());
    }

    std::set<std::string> names;
    for (const ParsedVersion *version : {&before, &after}) {
        for (const ConfigValue &child : version->document.children)
            names.insert(child.key);
    }
    ConfigValue document{ConfigValue::Type::Object};
    const ConfigValue *previous = nullptr;
    for (const std::string &name : names) {
        member = name;
        const bool isConfig = name == "config" && path.kind() == ResourceKind::Application;
        const ConfigValue *value = after.document.find(name);
        const bool isImplied = !before.exists && (comparesFiles || versions.hasFolder()) && name == "config_file";
        const ValueChange change{isConfig ? "" : keyOfMember({}, name, true),
                                 isImplied ? value : before.document.find(name), value, &before.document, previous};
        if (auto result = isConfig && comparesFiles ? std::nullopt : applyChosenChanges(change, choice))
            document.children.push_back(*std::move(result));
        previous = change.before ? change.before : previous;
    }
    return document;
}

/// key: `for`, or a key below it.
QString patchLabel(const QString &key)
{
    static const QRegularExpression form(uR"re(^for\.(?|"((?:[^"\\]|\\.)*)"|([^.\[]+))\.?(.*)$)re"_s);
    const QRegularExpressionMatch parts = form.match(key);
    if (!parts.hasMatch())
        return key == "for"_L1 ? ChangeSet::tr("All patches") : key;
    if (parts.captured(2).isEmpty())
        //: %1: name of a host or a label.
        return ChangeSet::tr("Patch for %1").arg(parts.captured(1));
    //: %1: a key such as "pool.max". %2: name of a host or a label.
    return ChangeSet::tr("%1 (patch for %2)").arg(parts.captured(2), parts.captured(1));
}

/// Returns a text for each line of a change, because blocks of lines can join or split. Indexes can change, too.
QStringList identitiesOf(const ChangeSet::Change &change)
{
    static const QRegularExpression index(uR"(\[\d+\])"_s);
    const bool isRemoval = change.after.isNull();
    const QString prefix = QString(change.key).remove(index) + (isRemoval ? u'-' : u'+');
    QStringList lines = (isRemoval ? change.before : change.after).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines)
        line.prepend(prefix);
    return lines.isEmpty() ? QStringList{prefix} : lines;
}

/// Turns the changes of values into the entries of a ChangeSet.
class ChangeDescriber
{
public:
    ChangeDescriber(const ResourcePath &path, const VersionPair &versions)
        : m_isApplication(path.kind() == ResourceKind::Application)
        , m_versions(versions)
    {
        for (const VersionPair::Side side : {Before, After}) {
            const ParsedVersion &version = versions.version(side);
            const ConfigValue *config = versions.hasFile() ? version.document.find("config") : nullptr;
            if (config && !version.file)
                numberLines(*config, 0, std::nullopt);
            int line
                = versions.hasFile() ? static_cast<int>(splitLines(versions.configuration(side).plain).size()) + 1 : 0;
            if (version.exists && versions.showsJson())
                line = numberLines(version.document, line, side);
            for (const auto &[member, fact] : versions.changedFacts(side))
                m_lines[member] = m_lines[fact] = {line++, 1};
        }
    }

    ChangeSet::Change describe(const std::string &member, const ValueChange &change)
    {
        ChangeSet::Change entry{.label = labelOf(member, change),
                                .key = QString::fromStdString(change.key),
                                .isHostSpecific = m_isApplication && member == "for"};
        if (const auto *file = m_versions.folderFileOf(change.after ? change.after : change.before))
            return describeFolderFile(entry, *file);
        const int place = change.previous ? m_lines[change.previous].end() : m_lines[change.parent].begin + 1;
        entry.lines = {change.before ? m_lines[change.before] : LineRange{place, 0}, m_lines[change.after]};
        const Secrets &secrets = m_versions.masker().secrets();
        const bool isSecret
            = (change.before && secrets.contains(*change.before)) || (change.after && secrets.contains(*change.after));
        const bool isFile = member == "config_file" && change.key == member;
        const auto print = [&](VersionPair::Side side, const ConfigValue *value, QString &plain, QString &masked) {
            const ParsedVersion &version = m_versions.version(side);
            const bool hasFiles = m_versions.hasFolder() && (member.empty() || member == "for");
            if (!value || hasFiles || (member.empty() && version.file)) // The difference shows deleted files.
                return;
            const ConfigValue names = change.isOrder ? namesOf(*value) : ConfigValue();
            const ConfigValue &part = change.isOrder ? names : isFile && version.file ? *value->find("format") : *value;
            const ConfigValue shown = isFile && !version.file
                ? *m_versions.masker().maskedDocument(version).find(member)
                : secrets.masked(part);
            const bool isFact = m_versions.hasFacts(side, member) && !change.key.starts_with("config_file.config");
            plain = isFact ? textOfFacts(member, part) : QString::fromStdString(printCompact(part));
            masked = isSecret ? QString::fromUtf8(secretMask)
                : isFact      ? textOfFacts(member, shown)
                              : QString::fromStdString(printCompact(shown));
            entry.isSecret = entry.isSecret || masked != plain || !secretsReferredIn(part).empty();
        };
        // A file that is added brings all of its secrets.
        const MaskedText &file = m_versions.configuration(After);
        entry.isSecret = isFile && m_versions.version(After).file && file.plain != file.masked;
        print(Before, change.before, entry.before, entry.maskedBefore);
        print(After, change.after, entry.after, entry.maskedAfter);
        return entry;
    }

private:
    /// The values of the change are the lines from the first difference to the last one.
    static ChangeSet::Change describeFolderFile(ChangeSet::Change entry, const VersionPair::FolderFile &file)
    {
        const auto &[before, after] = file.texts;
        const std::vector<LineChange> runs = diffLines(splitLines(before.plain), splitLines(after.plain));
        const auto part = [&runs](const QByteArray &text, LineRange LineChange::*side) {
            const int begin = runs.empty() ? 0 : (runs.front().*side).begin;
            const int end = runs.empty() ? 0 : (runs.back().*side).end();
            return begin == end ? QString() : QString::fromUtf8(text).section(u'\n', begin, end - 1);
        };
        entry.label = file.title;
        entry.before = part(before.plain, &LineChange::before);
        entry.after = part(after.plain, &LineChange::after);
        entry.maskedBefore = part(before.masked, &LineChange::before);
        entry.maskedAfter = part(after.masked, &LineChange::after);
        entry.isSecret = std::ranges::any_of(file.texts, [](const MaskedText &text) {
            return text.plain != text.masked || !findSecretReferences(asStd(text.plain)).empty();
        });
        return entry;
    }

    /// Returns the text of a fact, or the names of all facts of a member.
    static QString textOfFacts(const std::string &member, const ConfigValue &value)
    {
        QStringList names;
        for (const ConfigValue &fact : value.children)
            names << QString::fromStdString(fact.key.empty() ? fact.text : fact.key);
        return names.isEmpty() ? VersionPair::textOfFact(member, value) : names.join(u", ");
    }

    /// Notes the lines of a value and its parts in indented JSON. Returns the line after them. side: of a document.
    int numberLines(const ConfigValue &value, int begin, std::optional<VersionPair::Side> side)
    {
        int line = begin + 1;
        for (const ConfigValue &child : value.children) {
            if (side && m_versions.hidesMember(*side, child.key))
                m_lines.try_emplace(&child, LineRange{line, 0});
            else
                line = numberLines(child, line, std::nullopt);
        }
        line += value.children.empty() ? 0 : 1;
        m_lines[&value] = {begin, line - begin};
        return line;
    }

    static ConfigValue namesOf(const ConfigValue &object)
    {
        ConfigValue names{ConfigValue::Type::Array};
        for (const ConfigValue &member : object.children)
            names.children.push_back(ConfigValue::string(member.key));
        return names;
    }

    [[nodiscard]] QString labelOf(const std::string &member, const ValueChange &change) const
    {
        QString key = change.key.empty() ? QString::fromStdString(member) : m_versions.masker().maskedKey(change);
        const std::string &name = (change.after ? change.after : change.before)->key;
        if (m_isApplication && member == secretPinsMember)
            return change.key == member ? ChangeSet::tr("Versions of secrets") : VersionPair::labelOfFact(member, name);
        if (m_isApplication && member == "for")
            key = patchLabel(key);
        if (change.isOrder)
            return key.isEmpty() ? ChangeSet::tr("Order of the keys") : ChangeSet::tr("Order in %1").arg(key);
        if (key.isEmpty())
            return ChangeSet::tr("The whole resource");
        if (member == "name" && !m_versions.version(Before).exists)
            return ChangeSet::tr("Create the resource");
        if (!m_isApplication || member == "config" || member == "for")
            return key;
        if (member == spellingMember)
            return change.key == member ? ChangeSet::tr("Spelling of the patches")
                                        : VersionPair::labelOfFact(member, name);
        if (member != "config_file" || !m_versions.hasFile())
            //: A key that is in the document of an application, but not in its configuration.
            return ChangeSet::tr("%1 (not in the configuration)").arg(key);
        if (key.startsWith("config_file.config"_L1))
            //: %1: a key such as "config.pool.max".
            return ChangeSet::tr("%1 (differs from the file)").arg(key.section(u'.', 1));
        return change.key == member ? ChangeSet::tr("File") : VersionPair::labelOfFact(member, name);
    }

    bool m_isApplication;
    const VersionPair &m_versions;
    std::unordered_map<const ConfigValue *, LineRange> m_lines;
};

QString editErrorText(const EditError &error)
{
    using Cause = EditError::Cause;
    const QString key = error.key.empty() ? u"config"_s : QString::fromStdString(error.key);
    switch (error.cause) {
    case Cause::InvalidFile:
        return ChangeSet::tr("This choice makes the file invalid. Choose adjacent changes together.");
    case Cause::Unsupported:
        return ChangeSet::tr("The format of the file cannot hold the chosen value of “%1”. Leave out that change, or "
                             "choose the change of the file, too.")
            .arg(key);
    case Cause::Unencodable:
        return ChangeSet::tr("This choice has a character that the file's encoding, Latin-1, cannot represent. Leave "
                             "out that change, or choose the change of the encoding, too.");
    case Cause::Repeated:
        return ChangeSet::tr("The file sets “%1” several times, so it is not clear which line to change. Leave out "
                             "that change, and edit the file.")
            .arg(key);
    case Cause::Shared:
        return ChangeSet::tr("A YAML anchor shares the value of “%1” with other keys. Choose their changes together.")
            .arg(key);
    case Cause::Documents:
        return ChangeSet::tr("This choice adds or removes only a part of a document of the file. Choose the changes "
                             "around its line “---” together.");
    case Cause::Layout:
        break;
    }
    return ChangeSet::tr("The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of "
                         "the file, or edit it.")
        .arg(key);
}

/// Returns a file with other values. Its comments and layout stay.
FileChanges::Outcome withValues(const ConfigFile &file, const ConfigValue &wanted)
{
    const auto edited = editFile(file, [&wanted](ConfigValue &values) { values = wanted; });
    return edited ? FileChanges::Outcome{edited->file} : FileChanges::Outcome{file, edited.error()};
}

/// Gives a document this file and its values. Returns why it cannot be sent, or nothing.
QString setFile(ConfigValue &document, const FileChanges::Outcome &outcome)
{
    const ConfigFile &file = outcome.file;
    const auto values = parseConfig(file.format, file.text);
    document.set("config_file", file.toMember(values ? *values : ConfigValue()));
    if (!values) {
        document.remove("config"); // The cause is not shown, because it may quote a secret.
        return ChangeSet::tr(
                   "This choice makes line %L1 of the file invalid. Choose the changes around that line together.")
            .arg(values.error().line);
    }
    document.set("config", *values);
    if (!encodeText(file.text, file.encoding))
        return editErrorText({EditError::Cause::Unencodable});
    return outcome.error ? editErrorText(*outcome.error) : QString();
}

} // namespace

ChangeSet::ChangeSet(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                     const QByteArray &schemaText)
    : m_path(path)
    , m_before(before)
    , m_after(after)
    , m_schemaText(schemaText)
{
    if (before == after)
        return;
    m_versions = std::make_shared<VersionPair>(path, before, after, schemaText);
    if (m_versions->comparesFiles()) {
        m_file = std::make_shared<FileChanges>(*m_versions);
        m_changes = m_file->changes();
    }
    ChangeDescriber describer(path, *m_versions);
    qsizetype name = -1;
    applyToDocument(path, *m_versions, [&](const std::string &member, const ValueChange &change) {
        name = member == "name" && before.isEmpty() ? m_changes.size() : name;
        m_changes.append(describer.describe(member, change));
        return true;
    });
    // A new resource needs a box for its name only if a copy would leave out everything else.
    const auto isCopied = [](const Change &change) { return !change.isSecret && !change.isHostSpecific; };
    m_impliesName = name >= 0 && std::ranges::count_if(m_changes, isCopied) > 1;
    if (m_impliesName)
        m_changes.removeAt(name);
}

qsizetype ChangeSet::chosenCount() const
{
    return std::ranges::count(m_changes, true, &Change::isChosen);
}

void ChangeSet::setAllChosen(bool isChosen)
{
    for (Change &change : m_changes)
        change.isChosen = isChosen;
}

qsizetype ChangeSet::leaveOutSecrets()
{
    const qsizetype chosen = chosenCount();
    for (Change &change : m_changes)
        change.isChosen = change.isChosen && !change.isSecret && !change.isHostSpecific;
    return chosen - chosenCount();
}

QStringList ChangeSet::leftOut() const
{
    QSet<QString> identities = m_leftOutEarlier;
    for (const Change &change : m_changes) {
        for (const QString &identity : identitiesOf(change)) {
            if (!change.isChosen)
                identities.insert(identity);
            else if (change.wasLeftOut)
                identities.remove(identity);
        }
    }
    return identities.values();
}

void ChangeSet::leaveOutAgain(const QStringList &earlier)
{
    m_leftOutEarlier = QSet<QString>(earlier.begin(), earlier.end());
    const auto isKnown = [this](const QString &identity) { return m_leftOutEarlier.contains(identity); };
    for (Change &change : m_changes) {
        change.wasLeftOut = !earlier.isEmpty() && std::ranges::any_of(identitiesOf(change), isKnown);
        change.isChosen = change.isChosen && !change.wasLeftOut;
    }
}

ChangeSet::Preview ChangeSet::preview() const
{
    if (const qsizetype chosen = chosenCount(); chosen == m_changes.size() || chosen == 0)
        return {chosen == m_changes.size() ? m_after : m_before};
    const qsizetype fileCount = m_file ? m_file->changes().size() : 0;
    qsizetype next = fileCount;
    const ParsedVersion *source = &m_versions->version(Before); // Of the file
    ConfigValue document = applyToDocument(m_path, *m_versions, [&](const std::string &member, const ValueChange &) {
        if (member == "config_file" && m_changes[next].isChosen)
            source = &m_versions->version(After);
        return (m_impliesName && member == "name") || m_changes[next++].isChosen;
    });
    if (m_before.isEmpty() && m_path.kind() != ResourceKind::Schema)
        document.set("name", ConfigValue::string(std::string(asStd(m_path.name()))));
    if (m_path.kind() == ResourceKind::Application && !document.find("config"))
        document.set("config", {ConfigValue::Type::Object});

    const std::span fileChoice(m_changes.constData(), static_cast<size_t>(fileCount));
    Preview preview;
    if (m_file)
        preview.problem = setFile(document, m_file->apply(fileChoice, document.at("config_file")));
    else if (source->file)
        preview.problem = setFile(document, withValues(*source->file, document.at("config")));
    preview.text = canonicalJson(toByteArray(printIndented(document)), m_path.text());
    if (preview.problem.isEmpty() && m_path.kind() != ResourceKind::Token) {
        const DocumentLimits limits{.maxDepth = maxStoredDepth, .acceptsMismatch = !m_file && !source->file};
        if (const auto parsed = parseDocument(m_path, preview.text, limits, {.currentSecret = "unknown"}); !parsed)
            preview.problem = tr("This choice is not valid: %1").arg(QString::fromUtf8(parsed.error().detail));
    }
    return preview;
}

Result<QByteArray, Problem> ChangeSet::result() const
{
    const Preview result = preview();
    if (!result.problem.isEmpty())
        return Problem{400, "bad-choice", result.problem.toUtf8()};
    return result.text;
}

} // namespace nesoi
