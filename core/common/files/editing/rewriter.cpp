// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/rewriter.h"

#include "common/files/differences/difference.h"
#include "common/files/formats/parsers.h"
#include "common/files/formats/yamloutline.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns one level of the indentation that a file uses.
std::string indentationUnit(ConfigFormat format, const SourceEntry &outline, const Splices &text)
{
    if (format == ConfigFormat::Ini)
        return "    ";
    const auto isNested
        = [](const SourceEntry &entry) { return entry.form == SourceEntry::Form::Block && !entry.isList; };
    const auto nested = std::ranges::find_if(outline.children, isNested);
    const SourceEntry &parent = nested == outline.children.end() || outline.isList ? outline : *nested;
    const bool hasModel = !parent.children.empty() && text.beginsLine(parent.children.front().begin);
    const std::string unit = hasModel ? text.indentation(parent.children.front().begin) : "";
    return unit.empty() || unit.size() > 8 || (format == ConfigFormat::Yaml && &parent == &outline) ? "  " : unit;
}

} // namespace

Rewriter::Rewriter(const ConfigFile &file, const SourceEntry &outline, const WriterOptions &options)
    : m_format(file.format)
    , m_text(file.text)
    , m_splices(m_text)
    , m_writer(file, indentationUnit(m_format, outline, m_splices), options)
    , m_firstDocumentEnd(m_format == ConfigFormat::Properties ? endOfFirstPropertiesDocument(m_text) : m_text.size())
{
}

Result<std::string, EditError> Rewriter::rewrite(const SourceEntry &outline, const ConfigValue &before,
                                                 const ConfigValue &wanted) &&
{
    const Change change{outline, before, wanted, {}};
    if (m_format == ConfigFormat::Json)
        rewriteInline(change, true);
    else if (m_format == ConfigFormat::Yaml)
        rewriteDocument(change);
    else
        rewriteTable(change, true);
    if (m_error)
        return *std::move(m_error);
    return std::move(m_splices).apply();
}

void Rewriter::fail(EditError::Cause cause, std::string key)
{
    if (!m_error)
        m_error = EditError{cause, std::move(key)};
}

Rewriter::Change Rewriter::Change::child(const EntryPlan &plan, size_t index) const
{
    const EntryPlan::Step &step = plan.steps[index];
    return {entry.children[index], *step.before, *step.after,
            entry.isList ? key + '[' + std::to_string(step.index) + ']' : keyOfMember(key, step.after->key, true)};
}

bool Rewriter::Change::keeps(SourceEntry::Form form) const
{
    return entry.form == form && before.type == after.type
        && (after.spelling.empty() || before.spelling == after.spelling);
}

std::optional<std::string> Rewriter::indentationOf(const SourceEntry &entry) const
{
    return m_splices.beginsLine(entry.begin) ? std::optional(m_splices.indentation(entry.begin)) : std::nullopt;
}

/// Returns what stands between the key and the value of an entry, if others can have it, too.
std::string_view Rewriter::separatorOf(const SourceEntry *model) const
{
    const std::string_view written = model ? m_text.substr(model->keyEnd, model->tagBegin - model->keyEnd) : "";
    const bool isUsable = written.size() <= 3 && written.find_first_not_of(" :=") == std::string_view::npos
        && written.find_first_of(m_format == ConfigFormat::Ini ? "=" : ":=") != std::string_view::npos;
    return isUsable && m_format != ConfigFormat::Yaml && model->valueBegin < model->end ? written
                                                                                        : m_writer.separator();
}

void Rewriter::rewriteInline(const Change &change, bool isInFlow)
{
    const SourceEntry &entry = change.entry;
    if (change.keeps(SourceEntry::Form::Flow)) {
        std::vector<FlowItem> items(1);
        planFlow(change, {}, items);
        std::ranges::stable_sort(items, {}, [](const FlowItem &item) { return item.entry ? item.entry->begin : 0; });
        const bool keepsAny = !std::all_of(items.begin() + 1, items.end(), std::mem_fn(&FlowItem::isRemoved));
        if (keepsAny || entry.valueIn(m_text).find_first_of("#/") != std::string_view::npos) // Comments stay, too.
            return addAndRemoveInFlow(entry, items);
    }
    replaceValue(change, entry.end,
                 m_writer.value(change.after, isInFlow, entry.valueIn(m_text), indentationOf(entry)));
}

/// Replaces an entry's value up to this place. In YAML, its anchor stays. So does the tag of a value that keeps its
/// type.
void Rewriter::replaceValue(const Change &change, size_t end, std::string text)
{
    const SourceEntry &entry = change.entry;
    size_t begin = entry.valueBegin;
    if (m_format == ConfigFormat::Yaml) {
        const YamlProperties properties = yamlPropertiesIn(m_text, entry.tagBegin, entry.valueBegin);
        const bool keepsTag
            = entry.valueBegin < entry.end && change.before.type == change.after.type && change.after.spelling.empty();
        if (!properties.tag.empty() && !keepsTag) {
            begin = entry.tagBegin;
            text.insert(0, std::string(properties.anchor) + (properties.anchor.empty() || text.empty() ? "" : " "));
        }
        begin = std::min(begin, end);
        if (text.empty())
            begin = m_splices.blanksBefore(begin);
        else if (begin == end && begin > 0 && m_splices.blanksBefore(begin) == begin && !m_splices.beginsLine(begin))
            text.insert(0, begin == entry.keyEnd && !entry.key.empty() ? ": " : " ");
    }
    m_splices.replace(begin, end, text);
}

/// Rewrites the values that change, and lists the items. Each dotted key of an inline table is an item of that table.
void Rewriter::planFlow(const Change &change, std::string_view prefix, std::vector<FlowItem> &items)
{
    const auto isDotted = [this](const SourceEntry &entry) {
        return m_format == ConfigFormat::Toml && entry.form == SourceEntry::Form::Implied;
    };
    const auto addItems = [&](const auto &self, const SourceEntry &entry, bool isRemoved) -> void {
        if (!isDotted(entry))
            return items.push_back({&entry, isRemoved});
        for (const SourceEntry &child : entry.children)
            self(self, child, isRemoved);
    };
    const auto addFollowers = [&](const EntryPlan::Values &values) {
        for (const ConfigValue *value : values)
            items.back().followers.push_back({prefix, value});
    };
    const EntryPlan plan = change.plan();
    addFollowers(plan.leading);
    for (size_t i = 0; i < plan.steps.size(); ++i) {
        const SourceEntry &entry = change.entry.children[i];
        const EntryPlan::Step &step = plan.steps[i];
        if (!step.after) {
            addItems(addItems, entry, step.isRemoved());
        } else if (const Change child = change.child(plan, i); !isDotted(entry)) {
            items.push_back({&entry});
            rewriteInline(child, true);
        } else if (child.keeps(entry.form) && !child.after.children.empty()) {
            planFlow(child, m_text.substr(entry.begin, entry.keyEnd - entry.begin), items);
        } else {
            addItems(addItems, entry, true);
            addFollowers({step.after});
        }
        addFollowers(step.followers);
    }
}

/// Returns the place of the comma that follows, after white space and comments.
std::optional<size_t> Rewriter::commaAfter(size_t place) const
{
    while ((place = m_text.find_first_not_of(" \t\r\n", place)) < m_text.size()) {
        if (m_text.substr(place, 2) == "/*")
            place = m_text.find("*/", place + 2) + 2;
        else if (m_text[place] == '#' || m_text[place] == '/')
            place = m_splices.lineEnd(place);
        else
            return m_text[place] == ',' ? std::optional(place) : std::nullopt;
    }
    return std::nullopt;
}

/// Returns whether at most a comment follows in the line.
bool Rewriter::endsLine(size_t place) const
{
    const std::string_view rest = m_text.substr(m_splices.blanksAfter(place), 2);
    return rest.empty() || rest == "//" || rest.find_first_of("#\r\n") == 0;
}

void Rewriter::addAndRemoveInFlow(const SourceEntry &flow, const std::vector<FlowItem> &items)
{
    const SourceEntry *last = items.back().entry;
    const std::string_view separator = separatorOf(last);
    const bool isTight = separator == ":" || (items.size() > 2 && m_text[items[2].entry->begin - 1] == ',');
    const auto commaFor = [isTight](const std::optional<std::string> &indentation) {
        return indentation ? ",\n" + *indentation : isTight ? "," : ", ";
    };
    std::vector<const FlowItem *> pending; // Items whose followers are not written yet, from the back.
    const auto takePending = [&](const std::optional<std::string> &indentation) {
        std::string text;
        for (; !pending.empty(); pending.pop_back()) {
            for (const auto &[prefix, value] : pending.back()->followers) {
                text.append(text.empty() ? "" : commaFor(indentation)).append(prefix).append(prefix.empty() ? "" : ".");
                if (!flow.isList)
                    text.append(m_writer.key(value->key, true)).append(separator);
                text += m_writer.value(*value, true, {}, indentation);
            }
        }
        return text;
    };

    // From the back, because an entry needs a comma if anything follows it. A comma after the last one stays.
    bool needsComma = last && commaAfter(last->end);
    const auto firstKept = std::find_if_not(items.begin() + 1, items.end(), std::mem_fn(&FlowItem::isRemoved));
    for (auto item = items.end() - 1; item->entry; --item) {
        const SourceEntry &entry = *item->entry;
        if (!item->followers.empty())
            pending.push_back(&*item);
        const auto comma = commaAfter(entry.end);
        const bool isCommaNext = comma == m_splices.blanksAfter(entry.end);
        const size_t end = isCommaNext ? *comma + 1 : entry.end;
        const auto ownLine = endsLine(end) ? indentationOf(entry) : std::nullopt;
        if (item->isRemoved) {
            if (ownLine)
                m_splices.eraseLines(entry.begin, end);
            else if (item < firstKept || m_splices.beginsLine(entry.begin))
                m_splices.erase(entry.begin, m_splices.blanksAfter(end));
            else
                m_splices.erase(m_splices.blanksBefore(entry.begin), end);
            if (comma && !isCommaNext)
                m_splices.erase(*comma, *comma + 1);
            continue;
        }
        if (!pending.empty() && ownLine && (isCommaNext || !comma)) {
            m_splices.insert(entry.end, comma ? "" : ",");
            m_splices.insertLines(m_splices.nextLine(end), *ownLine + takePending(ownLine) + (needsComma ? "," : ""));
        } else {
            if (!pending.empty())
                m_splices.insert(entry.end, commaFor({}) + takePending({}));
            if (needsComma && !comma)
                m_splices.insert(entry.end, ",");
            else if (!needsComma && comma)
                m_splices.erase(*comma, *comma + 1);
        }
        needsComma = true;
    }
    pending.push_back(&items.front());
    const auto indentation = firstKept != items.end() ? indentationOf(*firstKept->entry) : std::nullopt;
    if (const std::string text = takePending(indentation); !text.empty())
        m_splices.insert(firstKept != items.end() ? firstKept->entry->begin : flow.valueBegin + 1,
                         text + (needsComma ? commaFor(indentation) : ""));
}

} // namespace nesoi
