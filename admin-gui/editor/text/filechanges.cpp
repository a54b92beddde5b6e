// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/filechanges.h"

#include "common/files/differences/difference.h"
#include "common/values/secretreferences.h"
#include "editor/text/filemap.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// The lines of a file in groups: all adjacent lines of a change, or a single other line.
struct LineGroups {
    LineGroups(const FileMap &file, bool ignoresCommas)
    {
        for (size_t line = 0; line < file.lines.size(); ++line) {
            const int owner = file.lines[line].owner;
            if (owner >= 0 && !owners.empty() && owners.back() == owner)
                continue;
            const QByteArrayView text = file.plain[line];
            const bool hasComma = ignoresCommas && owner == layoutOwner && text.endsWith(',');
            const bool isOwned = owner >= 0 || owner == headingOwner;
            begins.push_back(int(line));
            owners.push_back(owner);
            texts.push_back(isOwned ? '\n' + QByteArray::number(owner) : text.chopped(hasComma ? 1 : 0).toByteArray());
        }
        begins.push_back(int(file.lines.size()));
    }

    [[nodiscard]] LineRange linesOf(int first, int count) const
    {
        return {begins[size_t(first)], begins[size_t(first) + size_t(count)] - begins[size_t(first)]};
    }

    std::vector<int> begins; ///< The first line of each group, and then the number of lines.
    std::vector<int> owners;
    std::vector<QByteArray> texts; ///< Equal for groups that correspond to each other.
};

} // namespace

bool isSection(const ValueChange &change)
{
    return change.after->type == ConfigValue::Type::Object && change.after->spelling.empty()
        && !change.key.ends_with(']');
}

/// Fills in the members of a FileChanges.
class FileChanges::Search
{
public:
    explicit Search(FileChanges &result)
        : m_result(result)
        , m_secrets(result.m_versions.masker().secrets())
        , m_before(result.m_versions, VersionPair::Before)
        , m_after(result.m_versions, VersionPair::After)
    {
    }

    void run()
    {
        const ConfigValue *before = m_result.valuesOf(VersionPair::Before);
        if (const ConfigValue *after = m_result.valuesOf(VersionPair::After)) {
            findRepeatedKeys(m_before, before);
            findRepeatedKeys(m_after, after);
            const ChangeChoice listing{[this](const ValueChange &change) { return takeCollection(change); },
                                       [this](const ValueChange &change) { return takeValue(change); }};
            static_cast<void>(applyChosenChanges({{}, before, after}, listing));
        }
        m_result.m_valueCount = int(m_result.m_changes.size());
        compareLines();
        m_result.m_hasLayout
            = m_layout.isSecret || (m_hasLayout && m_result.m_versions.version(VersionPair::Before).exists);
        if (m_result.m_hasLayout)
            m_result.m_changes.append(m_layout);
    }

private:
    void findRepeatedKeys(FileMap &file, const ConfigValue *values, const ConfigValue *section = nullptr)
    {
        for (size_t i = 0; values && i < values->children.size(); ++i) {
            const ConfigValue &value = values->children[i];
            if (!section)
                findRepeatedKeys(file, &value, &value);
            if (!file.isRepeated(&value))
                continue;
            file.markRepeated(value, keyOfMember(section ? keyOfMember({}, section->key, true) : "", value.key, true));
            m_result.m_repeatedKeys.emplace_back(section ? std::optional(section->key) : std::nullopt, value.key);
        }
    }

    // ---- Values

    [[nodiscard]] bool isWhole(const ValueChange &change) const
    {
        const ConfigValue &after = *change.after;
        if (m_secrets.contains(after) || (change.before && m_secrets.contains(*change.before)))
            return true;
        if (change.before)
            return change.before->spelling != after.spelling
                || m_before.hasBrackets(change.before) != m_after.hasBrackets(&after);
        if (m_result.m_versions.version(VersionPair::Before).exists && isSection(change))
            return false;
        // Whatever else is added is split as far as it has secrets, so that these can be left out.
        return !change.key.empty() && !m_after.hasMaskedOwnLines(&after)
            && printCompact(m_secrets.masked(after)) == printCompact(after);
    }

    /// Returns whether the collection is a single change.
    bool takeCollection(const ValueChange &change)
    {
        if (isWhole(change)) {
            m_result.m_wholes.insert(change.after);
            return true;
        }
        if (!m_after.hasBrackets(change.after) && !change.before) {
            m_after.giveToHeading(change.after);
        } else if (m_after.hasBrackets(change.after) && !m_after.placeOf(change.after).isInBrackets) {
            m_before.giveToLayout(change.before);
            m_after.giveToLayout(change.after);
        }
        return false;
    }

    bool takeValue(const ValueChange &change)
    {
        const bool isListed
            = !change.isOrder && !m_before.isRepeated(change.before) && !m_after.isRepeated(change.after);
        m_result.m_isListed.push_back(isListed);
        m_hasLayout = m_hasLayout || (change.isOrder && m_after.hasBrackets(change.after));
        if (!isListed)
            return true;
        Change entry{.label
                     = change.key.empty() ? ChangeSet::tr("File") : m_result.m_versions.masker().maskedKey(change),
                     .key = QString::fromStdString(change.key)};
        const int place = change.previous ? m_before.rangeOf(change.previous).end()
                                          : m_before.rangeOf(change.parent).begin + (change.parent ? 1 : 0);
        entry.lines = {change.before ? m_before.rangeOf(change.before) : LineRange{place, 0}, //
                       m_after.rangeOf(change.after)};
        const bool isSecret = (change.before && m_secrets.contains(*change.before))
            || (change.after && m_secrets.contains(*change.after));
        const auto describe = [&](FileMap &file, const ConfigValue *value, QString &plain, QString &masked) {
            if (!value)
                return;
            const std::string text = spellingOf(*value);
            plain = QString::fromStdString(text);
            masked = QString::fromStdString(isSecret ? std::string(secretMask) : maskedSpelling(file, *value, text));
            entry.isSecret = entry.isSecret || isSecret || masked != plain || file.hasMaskedOwnLines(value)
                || !secretsReferredIn(*value).empty();
            file.giveToChange(value, int(m_result.m_changes.size()));
        };
        describe(m_before, change.before, entry.before, entry.maskedBefore);
        describe(m_after, change.after, entry.after, entry.maskedAfter);
        m_result.m_changes.append(entry);
        return true;
    }

    static std::string spellingOf(const ConfigValue &value)
    {
        if (value.spelling.empty())
            return printCompact(value);
        return isCollection(value) ? value.spelling + ' ' + printCompact(value) : value.spelling;
    }

    [[nodiscard]] std::string maskedSpelling(const FileMap &file, const ConfigValue &value,
                                             const std::string &spelling) const
    {
        if (std::string masked = printCompact(m_secrets.masked(value)); masked != printCompact(value))
            return masked;
        // The text knows further secrets, such as the anchor that a password refers to.
        const bool isShown = !file.hasMaskedOwnLines(&value)
            || file.masked[size_t(file.rangeOf(&value).begin)].contains(QByteArrayView(spelling));
        return isShown ? spelling : std::string(secretMask);
    }

    // ---- Lines

    void compareLines()
    {
        const LineGroups before(m_before, m_result.m_valueCount > 0);
        const LineGroups after(m_after, m_result.m_valueCount > 0);
        std::vector<LineChange> gaps
            = diffLines({before.texts.begin(), before.texts.end()}, {after.texts.begin(), after.texts.end()});
        gaps.push_back({{int(before.texts.size()), 0}, {int(after.texts.size()), 0}});
        LinePair next{0, 0};
        for (const LineChange &gap : gaps) {
            for (; next.before < gap.before.begin; ++next.before, ++next.after) {
                const int owner = before.owners[size_t(next.before)];
                addPiece(before.linesOf(next.before, 1).size, after.linesOf(next.after, 1).size,
                         owner >= 0 ? owner : layoutOwner);
            }
            findLayout(
                {before.linesOf(gap.before.begin, gap.before.size), after.linesOf(gap.after.begin, gap.after.size)});
            addGap(before, after, gap);
            next = {gap.before.end(), gap.after.end()};
        }
    }

    [[nodiscard]] LinePair nextLines() const
    {
        const LineChange last = m_result.m_pieces.empty() ? LineChange() : m_result.m_pieces.back().lines;
        return {last.before.end(), last.after.end()};
    }

    void addPiece(int beforeSize, int afterSize, int owner)
    {
        const LinePair next = nextLines();
        m_result.m_pieces.push_back({{{next.before, beforeSize}, {next.after, afterSize}}, owner});
        if (owner >= 0 && owner < m_result.m_valueCount && m_result.m_changes[owner].before.isNull())
            m_result.m_changes[owner].lines.before = {next.before, 0};
    }

    /// Adds groups that have no counterparts.
    void addGap(const LineGroups &before, const LineGroups &after, const LineChange &gap)
    {
        const auto countUnowned = [](const LineGroups &groups, int first, int end) {
            const auto begin = groups.owners.begin() + first;
            return int(std::find_if(begin, groups.owners.begin() + end, [](int one) { return one != noOwner; })
                       - begin);
        };
        for (int b = gap.before.begin, a = gap.after.begin; b < gap.before.end() || a < gap.after.end();) {
            if (b < gap.before.end() && before.owners[size_t(b)] != noOwner) {
                addPiece(before.linesOf(b, 1).size, 0, before.owners[size_t(b)]);
                ++b;
            } else if (a < gap.after.end() && after.owners[size_t(a)] != noOwner) {
                addPiece(0, after.linesOf(a, 1).size, after.owners[size_t(a)]);
                ++a;
            } else {
                const LineChange run{before.linesOf(b, countUnowned(before, b, gap.before.end())),
                                     after.linesOf(a, countUnowned(after, a, gap.after.end()))};
                b += run.before.size;
                a += run.after.size;
                const int previous = m_result.m_pieces.empty() ? noOwner : m_result.m_pieces.back().owner;
                const int next = a < gap.after.end() ? after.owners[size_t(a)]
                    : b < gap.before.end()           ? before.owners[size_t(b)]
                                                     : noOwner;
                addOtherLines(run, next == noOwner || next == layoutOwner ? previous : next);
            }
        }
    }

    /// neighbour: the owner of the lines beside them. It also gets them if they are blank.
    void addOtherLines(const LineChange &run, int neighbour)
    {
        const auto isBlank = [](const FileMap &file, const LineRange &range) {
            return std::all_of(file.plain.begin() + range.begin, file.plain.begin() + range.end(),
                               [](QByteArrayView line) { return line.trimmed().isEmpty(); });
        };
        const bool isOfValue = neighbour == headingOwner || (neighbour >= 0 && neighbour < m_result.m_valueCount);
        if (isOfValue && isBlank(m_before, run.before) && isBlank(m_after, run.after))
            return addPiece(run.before.size, run.after.size, neighbour);
        bool isOpen = false;
        for (const LinePair &pair : pairLines(m_before.plain, m_after.plain, run))
            isOpen = addToBlock(pair, isOpen);
    }

    /// Each secret and each repeated key is a block of its own. Returns whether further lines can join the block.
    bool addToBlock(const LinePair &pair, bool isOpen)
    {
        const auto isMasked = [](const FileMap &file, int line) {
            return line >= 0 && file.plain[size_t(line)] != file.masked[size_t(line)];
        };
        const bool isReindented = pair.before >= 0 && pair.after >= 0
            && m_before.plain[size_t(pair.before)].trimmed() == m_after.plain[size_t(pair.after)].trimmed();
        const bool isSecret = !isReindented && (isMasked(m_before, pair.before) || isMasked(m_after, pair.after));
        const FileMap &file = pair.after >= 0 ? m_after : m_before;
        const auto line = size_t(pair.after >= 0 ? pair.after : pair.before);
        const QString key = QString::fromStdString(file.lines[line].repeatedKey);
        QList<Change> &changes = m_result.m_changes;
        const bool continues = isOpen && key.isEmpty() && changes.last().isSecret == isSecret
            && (!isSecret || file.masked[line].trimmed().startsWith(QByteArrayView(secretMask)));
        if (const LinePair next = nextLines(); !continues)
            changes.append({.label = key.isEmpty() ? ChangeSet::tr("Line %L1").arg(line + 1) : key,
                            .isSecret = isSecret,
                            .lines = {{next.before, 0}, {next.after, 0}}});
        Change &block = changes.last();
        appendLine(m_before, pair.before, block.before, block.maskedBefore, block.lines.before);
        appendLine(m_after, pair.after, block.after, block.maskedAfter, block.lines.after);
        addPiece(pair.before < 0 ? 0 : 1, pair.after < 0 ? 0 : 1, int(changes.size()) - 1);
        return key.isEmpty();
    }

    static void appendLine(const FileMap &file, int line, QString &plain, QString &masked, LineRange &range)
    {
        if (line < 0)
            return;
        for (const auto &[text, lines] : {std::pair(&plain, &file.plain), std::pair(&masked, &file.masked)}) {
            if (range.size == 0)
                *text = u""_s; // An empty line is not null.
            else
                *text += u'\n';
            *text += QString::fromUtf8(lines->at(size_t(line)));
        }
        range = {range.size == 0 ? line : range.begin, range.size + 1};
    }

    /// Looks at lines that differ. Inside of brackets, they change the layout unless a changed value explains them.
    void findLayout(const LineChange &gap)
    {
        const auto hasChangedValue = [](const FileMap &file, const LineRange &range) {
            return std::any_of(file.lines.begin() + range.begin, file.lines.begin() + range.end(),
                               [](const FileMap::Line &line) { return line.hasChangedValue; });
        };
        const bool isExplained = hasChangedValue(m_before, gap.before) || hasChangedValue(m_after, gap.after);
        const auto add
            = [&](const FileMap &file, const LineRange &range, QString &plain, QString &masked, LineRange &lines) {
                  for (int line = range.begin; line < range.end(); ++line) {
                      const bool isSecret = file.hasSecretComment(size_t(line));
                      if (file.lines[size_t(line)].owner != layoutOwner || (isExplained && !isSecret))
                          continue;
                      appendLine(file, line, plain, masked, lines);
                      m_hasLayout = true;
                      m_layout.isSecret = m_layout.isSecret || isSecret;
                  }
              };
        add(m_before, gap.before, m_layout.before, m_layout.maskedBefore, m_layout.lines.before);
        add(m_after, gap.after, m_layout.after, m_layout.maskedAfter, m_layout.lines.after);
    }

    FileChanges &m_result;
    const Secrets &m_secrets;
    FileMap m_before;
    FileMap m_after;
    //: A change of a file that changes no value.
    Change m_layout{.label = ChangeSet::tr("Comments, order and layout")};
    bool m_hasLayout = false;
};

FileChanges::FileChanges(const VersionPair &versions)
    : m_versions(versions)
{
    Search(*this).run();
}

/// Returns null if a file has no values to compare: it is missing, invalid, a text, or has only comments.
const ConfigValue *FileChanges::valuesOf(VersionPair::Side side) const
{
    const ParsedVersion &version = m_versions.version(side);
    const ConfigValue *values = version.document.find("config");
    const bool isEmpty
        = side == VersionPair::Before && values && values->type == ConfigValue::Type::Null && values->spelling.empty();
    return values && !isEmpty && version.file->format != ConfigFormat::Text ? values : nullptr;
}

/// sideOfValues: the file that gives the lines of all values. Nothing: the choice decides for each.
Lines FileChanges::mixLines(std::span<const Change> choice, std::optional<VersionPair::Side> sideOfValues) const
{
    const bool hasNewLayout = m_hasLayout ? choice.back().isChosen : !m_versions.version(VersionPair::Before).exists;
    const std::array files{splitLines(m_versions.configuration(VersionPair::Before).plain),
                           splitLines(m_versions.configuration(VersionPair::After).plain)};
    Lines lines;
    for (const Piece &piece : m_pieces) {
        const bool isNew = piece.owner == layoutOwner ? hasNewLayout
            : sideOfValues && piece.owner < m_valueCount
            ? sideOfValues == VersionPair::After
            : piece.owner == headingOwner || choice[size_t(piece.owner)].isChosen;
        const Lines &file = files[isNew ? VersionPair::After : VersionPair::Before];
        const LineRange &range = isNew ? piece.lines.after : piece.lines.before;
        lines.insert(lines.end(), file.begin() + range.begin, file.begin() + range.end());
    }
    return lines;
}

void FileChanges::setChosenValues(ConfigValue &values, std::span<const Change> choice) const
{
    size_t next = 0;
    size_t listed = 0;
    const ChangeChoice chosen{[this](const ValueChange &change) { return m_wholes.contains(change.after); },
                              [&](const ValueChange &) { return m_isListed[next++] && choice[listed++].isChosen; }};
    const ConfigValue *after = valuesOf(VersionPair::After);
    const ConfigValue none{values.type == ConfigValue::Type::Null ? values.type : after->type};
    ConfigValue wanted = applyChosenChanges({{}, valuesOf(VersionPair::Before), after}, chosen).value_or(none);
    for (const auto &[section, key] : m_repeatedKeys) { // The chosen lines decide about these.
        const ConfigValue *value = (section ? values.at(*section) : values).find(key);
        if (section && value && !wanted.find(*section))
            wanted.set(*section, {ConfigValue::Type::Object});
        const auto part = std::ranges::find(wanted.children, section, &ConfigValue::key);
        ConfigValue *parent = !section ? &wanted : part == wanted.children.end() ? nullptr : &*part;
        if (value)
            parent->set(key, *value);
        else if (parent)
            parent->remove(key);
    }
    values = std::move(wanted);
}

FileChanges::Outcome FileChanges::apply(std::span<const Change> choice, const ConfigValue &description) const
{
    const auto finish
        = [&description](QByteArrayView text) { return VersionPair::joinFile(splitLines(text), description); };
    const bool exists = m_versions.version(VersionPair::Before).exists;
    const bool isAll = std::ranges::all_of(choice, &Change::isChosen);
    if (isAll || (exists && std::ranges::none_of(choice, &Change::isChosen)))
        return {finish(m_versions.configuration(isAll ? VersionPair::After : VersionPair::Before).plain)};
    if (!valuesOf(VersionPair::After))
        return {VersionPair::joinFile(mixLines(choice, std::nullopt), description)};

    ConfigValue withLineFeeds = description; // As in the spelling of the values.
    withLineFeeds.set("line_ends", ConfigValue::string("LF"));
    withLineFeeds.set("encoding", ConfigValue::string(std::string(encodingName(Encoding::Utf8))));
    const auto edit = [&](std::optional<VersionPair::Side> sideOfValues) -> Outcome {
        ConfigFile draft = VersionPair::joinFile(mixLines(choice, sideOfValues), withLineFeeds);
        if (!exists && m_hasLayout && !choice.back().isChosen && draft.format == ConfigFormat::Json)
            draft.text += draft.text.empty() || draft.text.ends_with('\n') ? "{}\n" : "\n{}";
        const auto edited = editFile(draft, [&](ConfigValue &values) { setChosenValues(values, choice); });
        return {finish(QByteArrayView(edited ? edited->file.text : draft.text)),
                edited ? std::nullopt : std::optional(edited.error())};
    };
    Outcome outcome = edit(std::nullopt);
    if (!outcome.error)
        return outcome;
    // The lines of the two files do not fit together, for example because of their indentation.
    const auto blocks = choice.subspan(size_t(m_valueCount));
    Outcome other
        = edit(!exists || std::ranges::any_of(blocks, &Change::isChosen) ? VersionPair::After : VersionPair::Before);
    return other.error ? std::move(outcome) : std::move(other);
}

} // namespace nesoi
