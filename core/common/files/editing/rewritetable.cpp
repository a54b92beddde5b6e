// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The part of Rewriter for the formats with statements such as `key = value` in tables: TOML, properties, env and INI.

#include "common/files/differences/difference.h"
#include "common/files/editing/rewriter.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

bool isStatement(const SourceEntry &entry)
{
    return entry.form != SourceEntry::Form::Block && entry.form != SourceEntry::Form::Implied;
}

/// Returns the beginning of all that belongs to a table. Tables below it can come before its header.
size_t firstPlaceOf(const SourceEntry &table)
{
    size_t begin = table.begin;
    for (const SourceEntry &child : table.children)
        begin = std::min(begin, isStatement(child) ? child.begin : firstPlaceOf(child));
    return begin;
}

/// Returns the end of all that belongs to a table, with the tables below it.
size_t lastPlaceOf(const SourceEntry &table)
{
    size_t end = table.end;
    for (const SourceEntry &child : table.children)
        end = std::max(end, isStatement(child) ? child.end : lastPlaceOf(child));
    return end;
}

/// Returns a statement of a file whose style new ones can follow, or null.
const SourceEntry *findModel(const SourceEntry &table)
{
    for (const SourceEntry &child : table.children) {
        if (const SourceEntry *model = isStatement(child) ? &child : findModel(child))
            return model;
    }
    return nullptr;
}

/// Returns whether a new key of INI would stand in a group such as `REALM = { … }` of krb5.conf, or is meant for one.
/// Nesoi reads the keys of all groups as those of their section.
bool touchesGroupInBraces(const SourceEntry &section, std::string_view text, size_t place,
                          const EntryPlan::Values &members)
{
    std::vector<const SourceEntry *> open;
    std::set<std::string_view> groups;
    for (const SourceEntry &entry : section.children) {
        if (entry.valueIn(text) == "{") {
            open.push_back(&entry);
        } else if (!open.empty() && entry.key == "}") {
            if (open.back()->begin < place && place <= entry.begin)
                return true;
            groups.insert(open.back()->key);
            open.pop_back();
        }
    }
    return std::ranges::any_of(members, [&groups](const ConfigValue *member) {
        return groups.contains(std::string_view(member->key).substr(0, member->key.rfind('.')));
    });
}

/// Indents all lines but the first.
std::string withIndentation(std::string_view text, std::string_view indentation)
{
    std::string result;
    for (const char c : text)
        result.append(1, c).append(c == '\n' ? indentation : "");
    return result;
}

/// Returns the sections of INI as one for each name, in the place of the last. Earlier ones lose their keys.
SourceEntry withJoinedSections(SourceEntry file)
{
    std::map<std::string, SourceEntry *> sections;
    for (SourceEntry &entry : file.children) {
        if (isStatement(entry))
            continue;
        if (SourceEntry *earlier = std::exchange(sections[entry.key], &entry)) {
            std::swap(earlier->children, entry.children);
            std::ranges::move(std::exchange(earlier->children, {}), std::back_inserter(entry.children));
        }
    }
    return file;
}

} // namespace

bool Rewriter::hasHeader(const SourceEntry &entry) const
{
    return !isStatement(entry) && m_text.substr(entry.begin, 1) == "[" && entry.keyEnd > entry.begin;
}

std::string Rewriter::section(std::string header, const ConfigValue &table, std::string_view separator) const
{
    for (const ConfigValue &member : table.children)
        header.append("\n").append(m_writer.statement(member, separator));
    return header;
}

void Rewriter::eraseTableEntry(const SourceEntry &entry)
{
    if (entry.form != SourceEntry::Form::Implied)
        m_splices.eraseLines(entry.begin, entry.end);
    if (isStatement(entry))
        return;
    for (const SourceEntry &child : entry.children)
        eraseTableEntry(child);
}

void Rewriter::rewriteStatement(const Change &change)
{
    const SourceEntry &entry = change.entry;
    if (m_format == ConfigFormat::Toml)
        return rewriteInline(change, false);
    if (!m_writer.canWrite(change.after))
        return fail(EditError::Cause::Unsupported, change.key);
    if (change.after.type == ConfigValue::Type::Null)
        return m_splices.erase(entry.keyEnd, entry.end);
    std::string text = m_writer.value(change.after, false, entry.valueIn(m_text));
    if (m_format == ConfigFormat::Ini) // Only lines that are indented more deeply continue a value.
        text = withIndentation(text, m_splices.indentation(entry.begin));
    if (entry.valueBegin == entry.keyEnd)
        text.insert(0, m_writer.separator());
    else if (m_format != ConfigFormat::Env && entry.valueBegin == entry.keyEnd + 2 && m_text[entry.keyEnd] == ' '
             && m_text[entry.keyEnd + 1] != ' ' && entry.valueBegin == entry.end)
        text.insert(0, " "); // After `key =`.
    m_splices.replace(entry.valueBegin, entry.end, text);
}

/// Returns false if the entry must be erased, and the new value added.
bool Rewriter::rewriteTableEntry(const Change &change)
{
    const SourceEntry &entry = change.entry;
    const ConfigValue &after = change.after;
    const auto isTable = [](const ConfigValue &value) { return value.type == ConfigValue::Type::Object; };
    if (isStatement(entry)) {
        if (m_format == ConfigFormat::Ini && isTable(after))
            return false;
        rewriteStatement(change);
        return true;
    }
    if (!change.keeps(entry.form) || (entry.form == SourceEntry::Form::Implied && after.children.empty())
        || (entry.isList && !std::ranges::all_of(after.children, isTable)))
        return false;
    if (!entry.isList) {
        rewriteTable(change, false);
        return true;
    }
    const SourceEntry &first = entry.children.front();
    const auto addTables = [&](const EntryPlan::Values &tables, size_t place) {
        const std::string header(m_text.substr(first.begin, first.keyEnd - first.begin));
        for (const ConfigValue *table : tables)
            m_splices.insertLines(place, section(header, *table, separatorOf(findModel(first))), true);
    };
    const EntryPlan plan = change.plan();
    addTables(plan.leading, m_splices.blanksBefore(first.begin));
    for (size_t i = 0; i < plan.steps.size(); ++i) {
        if (plan.steps[i].after)
            rewriteTable(change.child(plan, i), false);
        else if (plan.steps[i].isRemoved())
            eraseTableEntry(entry.children[i]);
        if (!plan.steps[i].followers.empty())
            addTables(plan.steps[i].followers, m_splices.nextLine(lastPlaceOf(entry.children[i])));
    }
    return true;
}

void Rewriter::rewriteTable(const Change &given, bool isRoot)
{
    const bool joinsSections = isRoot && m_format == ConfigFormat::Ini;
    const SourceEntry joined = joinsSections ? withJoinedSections(given.entry) : SourceEntry();
    const Change change{joinsSections ? joined : given.entry, given.before, given.after, given.key};
    const EntryPlan plan = change.plan();
    EntryPlan::Values atEnd = plan.leading;
    for (size_t i = 0; i < plan.steps.size(); ++i) {
        const SourceEntry &entry = change.entry.children[i];
        const EntryPlan::Step &step = plan.steps[i];
        EntryPlan::Values added = step.followers;
        // PHP and systemd read each of the values, and Spring those of the active profiles.
        if (step.isRepeated
            && (m_format == ConfigFormat::Ini ? isStatement(entry) || step.after->type != step.before->type
                                              : m_firstDocumentEnd < m_text.size()))
            return fail(EditError::Cause::Repeated, change.child(plan, i).key);
        if (step.before && (!step.after || !rewriteTableEntry(change.child(plan, i)))) {
            eraseTableEntry(entry);
            if (step.after)
                added.insert(added.begin(), step.after);
        }
        if (isStatement(entry))
            addStatements(change, added, &entry, isRoot);
        else
            atEnd.insert(atEnd.end(), added.begin(), added.end());
    }
    addStatements(change, atEnd, nullptr, isRoot);
}

/// Adds members to a table after one of its statements, or else at its end.
void Rewriter::addStatements(const Change &table, const EntryPlan::Values &members, const SourceEntry *previous,
                             bool isRoot)
{
    if (members.empty())
        return;
    const SourceEntry &entry = table.entry;
    const SourceEntry *model = previous ? previous : findModel(entry);
    const std::string_view separator = separatorOf(model);
    const std::string indentation = model ? m_splices.indentation(model->begin) : "";
    const std::string_view path = m_text.substr(entry.begin, entry.keyEnd - entry.begin);
    size_t place = std::min(m_splices.nextLine(previous ? previous->end : entry.end), m_firstDocumentEnd);
    std::string prefix
        = m_format == ConfigFormat::Env && model && m_text.substr(model->begin, 7) == "export " ? "export " : "";
    const bool needsHeader = entry.form == SourceEntry::Form::Implied && hasHeader(entry);
    if (needsHeader) {
        place = m_splices.blanksBefore(entry.begin);
        m_splices.insertLines(place, '[' + std::string(path.substr(path.find_first_not_of('['))) + ']', true);
    } else if (entry.form == SourceEntry::Form::Implied) {
        prefix = std::string(path) + '.';
    } else if (isRoot && entry.end == 0) { // It has no statement yet.
        place = entry.children.empty() ? m_firstDocumentEnd
                                       : m_splices.blanksBefore(firstPlaceOf(entry.children.front()));
    }
    if (m_format == ConfigFormat::Ini && !isRoot && touchesGroupInBraces(entry, m_text, place, members))
        return fail(EditError::Cause::Layout, keyOfMember(table.key, members.front()->key, true));
    for (const ConfigValue *member : members) {
        if (!m_writer.canWrite(*member))
            return fail(EditError::Cause::Unsupported, keyOfMember(table.key, member->key, true));
        if (isRoot && member->type == ConfigValue::Type::Object) {
            m_splices.insertLines(m_text.size(), section('[' + m_writer.key(member->key) + ']', *member, separator),
                                  true);
        } else {
            const std::string statement = prefix + m_writer.statement(*member, separator);
            m_splices.insertLines(
                place,
                indentation + (m_format == ConfigFormat::Ini ? withIndentation(statement, indentation) : statement),
                needsHeader);
        }
    }
}

} // namespace nesoi
