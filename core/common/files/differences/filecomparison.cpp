// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/filecomparison.h"

#include "common/files/differences/itemchanges.h"
#include "common/files/formats/folder.h"
#include "common/files/formats/outline.h"
#include "common/files/formats/sourcedetails.h"
#include "common/text/linenumbers.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace nesoi
{

namespace
{

/// One side of a comparison.
class ComparedFile
{
public:
    explicit ComparedFile(const ConfigFile *file)
        : m_file(file)
        , m_lines(text(), LineIndex::Ends::LineFeeds)
    {
        if (!file)
            return;
        if (auto parsed = parseSource(file->format, file->text))
            m_source = *std::move(parsed);
    }

    [[nodiscard]] std::string_view text() const { return m_file ? std::string_view(m_file->text) : ""; }
    [[nodiscard]] const LineIndex &lines() const { return m_lines; }
    /// Returns null if the file is missing or invalid.
    [[nodiscard]] const ConfigValue *values() const { return m_source ? &m_source->values : nullptr; }
    [[nodiscard]] bool isText() const { return m_file && m_file->format == ConfigFormat::Text; }
    [[nodiscard]] bool hasKeysOrIsMissing() const { return !m_file || (m_source && !isText()); }
    [[nodiscard]] bool isTextOrMissing() const { return !m_file || (m_source && isText()); }

    [[nodiscard]] std::vector<SourceDetail> details() const
    {
        return m_source ? findSourceDetails(m_file->format, text(), m_source->outline) : std::vector<SourceDetail>();
    }

    [[nodiscard]] std::string masked(const Secrets *secrets, const FileMasking *masking) const
    {
        if (!secrets || !m_file)
            return std::string(text());
        if (m_source && (!isText() || secrets->contains(m_source->values)))
            return secrets->maskedFile(*m_file, m_source->values, m_source->outline);
        return secrets->maskedFile(text(), nullptr, masking->schemas);
    }

private:
    const ConfigFile *m_file;
    LineIndex m_lines;
    std::optional<ParsedSource> m_source;
};

struct ChangedDetails {
    std::vector<SourceDetail> before;
    std::vector<SourceDetail> after;
};

ChangedDetails findChangedDetails(const std::vector<SourceDetail> &before, const std::vector<SourceDetail> &after)
{
    const auto meanings = [](const std::vector<SourceDetail> &details) {
        std::vector<std::string_view> texts;
        texts.reserve(details.size());
        for (const SourceDetail &detail : details)
            texts.emplace_back(detail.meaning);
        return texts;
    };
    ChangedDetails changed;
    for (const ItemChange &change : diffItems(meanings(before), meanings(after), DiffEffort::Limited)) {
        changed.before.insert(changed.before.end(), before.data() + change.before, before.data() + change.beforeEnd);
        changed.after.insert(changed.after.end(), after.data() + change.after, after.data() + change.afterEnd);
    }
    return changed;
}

/// Keeps the lines that have one of the details.
/// needsAll: if a detail is in none of the lines, all are kept, because other lines have changed its meaning.
void keepLinesOfDetails(std::vector<ConfigDifference> &lines, const ChangedDetails &details, const ComparedFile &before,
                        const ComparedFile &after, bool needsAll)
{
    std::vector<bool> isKept(lines.size());
    for (const bool isOld : {true, false}) {
        const LineIndex &index = (isOld ? before : after).lines();
        std::vector<std::size_t> places(index.count() + 1, lines.size()); // In `lines`, by number
        for (std::size_t i = 0; i < lines.size(); ++i)
            places[isOld ? lines[i].lineBefore : lines[i].lineAfter] = i;
        for (const SourceDetail &detail : isOld ? details.before : details.after) {
            bool isShown = false;
            for (std::size_t line = index.lineAt(detail.begin); line <= index.lineAt(detail.end - 1); ++line) {
                if (places[line] < lines.size())
                    isKept[places[line]] = isShown = true;
            }
            if (!isShown && needsAll)
                return;
        }
    }
    std::vector<ConfigDifference> kept;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (isKept[i])
            kept.push_back(std::move(lines[i]));
    }
    lines = std::move(kept);
}

FileComparison compareFormsOfFiles(const ConfigFile &before, const ConfigFile &after)
{
    const LineEnds oldEnds = lineEndsOf(before.text);
    const LineEnds newEnds = lineEndsOf(after.text);
    const bool hasText = before.format == ConfigFormat::Text || after.format == ConfigFormat::Text;
    return {.changesFormat = before.format != after.format,
            .changesEncoding = before.encoding != after.encoding,
            .changesLineEnds = oldEnds != newEnds && oldEnds != LineEnds::None && newEnds != LineEnds::None,
            .changesLastLineEnd = hasText && !before.text.empty() && !after.text.empty()
                && before.text.ends_with('\n') != after.text.ends_with('\n')};
}

std::optional<ConfigFile> comparedFileOf(const ConfigValue *entry)
{
    std::optional<ConfigFile> file = entry ? fileOfEntry(*entry) : std::nullopt;
    if (entry && !file)
        return ConfigFile{.text = printIndented(*entry)};
    return file;
}

} // namespace

FileComparison compareFiles(const ConfigFile *before, const ConfigFile *after, const FileMasking *masking)
{
    FileComparison result = before && after ? compareFormsOfFiles(*before, *after) : FileComparison();
    if (before && after && !result.changesFormat && before->text == after->text)
        return result;
    const ComparedFile old(before);
    const ComparedFile next(after);
    Secrets found = masking ? masking->known : Secrets();
    for (const ConfigValue *values : {old.values(), next.values()}) {
        if (values && masking)
            found.findInConfig(*values, masking->schemas, masking->application, masking->path);
    }
    const Secrets *secrets = masking ? &found : nullptr;
    const bool hasMixedEnds = lineEndsOf(old.text()) == LineEnds::Mixed || lineEndsOf(next.text()) == LineEnds::Mixed;
    const auto changedLines = [&] {
        return findLineDifferences({old.text(), old.masked(secrets, masking)},
                                   {next.text(), next.masked(secrets, masking)}, hasMixedEnds);
    };

    if (!old.hasKeysOrIsMissing() || !next.hasKeysOrIsMissing()) {
        const auto isSecret = [&](const ComparedFile &file) { return file.values() && found.contains(*file.values()); };
        const bool hasLines = old.lines().count() > 1 || next.lines().count() > 1;
        if (old.isTextOrMissing() && next.isTextOrMissing() && (!hasLines || isSecret(old) || isSecret(next)))
            result.values = findDifferences(old.values(), next.values(), secrets);
        else
            result.lines = changedLines();
        return result;
    }

    ExactDifferences exact = findExactDifferences(old.values(), next.values(), secrets);
    result.values = std::move(exact.differences);
    if (!after)
        return result;
    // The details of different formats cannot be compared. Those of the new file matter.
    const bool haveOneFormat = before && !result.changesFormat;
    if (haveOneFormat && (exact.changesOrder || hasMixedEnds)) {
        result.lines = changedLines();
        return result;
    }
    const ChangedDetails details
        = findChangedDetails(haveOneFormat ? old.details() : std::vector<SourceDetail>(), next.details());
    if (!details.before.empty() || !details.after.empty()) {
        result.lines = changedLines();
        keepLinesOfDetails(result.lines, details, old, next, haveOneFormat);
    }
    return result;
}

std::string maskFile(const ConfigFile &file, const FileMasking &masking)
{
    const ComparedFile parsed(&file);
    Secrets found = masking.known;
    if (const ConfigValue *values = parsed.values())
        found.findInConfig(*values, masking.schemas, masking.application, masking.path);
    return parsed.masked(&found, &masking);
}

const ConfigValue &folderEntriesOf(const ConfigValue &document)
{
    static const ConfigValue none;
    const ConfigValue &config = document.at("config");
    return isFolder(document) && config.type == ConfigValue::Type::Object ? config : none;
}

std::vector<ChangedFile> findChangedFiles(const ConfigValue &before, const ConfigValue &after)
{
    std::map<std::string_view, std::pair<const ConfigValue *, const ConfigValue *>> entries;
    for (const ConfigValue &entry : before.children)
        entries[entry.key].first = &entry;
    for (const ConfigValue &entry : after.children)
        entries[entry.key].second = &entry;
    std::vector<ChangedFile> files;
    for (const auto &[path, pair] : entries) {
        ChangedFile file{std::string(path), comparedFileOf(pair.first), comparedFileOf(pair.second)};
        if (file.before != file.after)
            files.push_back(std::move(file));
    }
    return files;
}

ConfigComparison compareConfigs(const ConfigValue &before, const ConfigValue &after, bool masksSecrets,
                                std::span<const ConfigValue> schemas)
{
    ConfigComparison result{.folder = findChangedFiles(folderEntriesOf(before), folderEntriesOf(after))};
    FileMasking masking{.schemas = schemas};
    for (const auto &[document, file] : {std::pair(&before, &result.before), std::pair(&after, &result.after)}) {
        if (masksSecrets)
            masking.known.findInApplication(*document, schemas);
        const bool hasEntries = folderEntriesOf(*document).type == ConfigValue::Type::Object;
        std::optional<EffectiveFile> effective = hasEntries ? std::nullopt : effectiveFile(*document);
        if (!effective)
            continue;
        result.hasContradiction = result.hasContradiction || contradictsConfig(*effective, *document);
        *file = std::move(effective->file);
        if (const ConfigValue *name = document->find("name"))
            masking.application = name->text;
    }
    result.files = compareFiles(result.before ? &*result.before : nullptr, result.after ? &*result.after : nullptr,
                                masksSecrets ? &masking : nullptr);
    if (result.hasContradiction)
        result.config
            = findDifferences(before.find("config"), after.find("config"), masksSecrets ? &masking.known : nullptr);
    return result;
}

} // namespace nesoi
