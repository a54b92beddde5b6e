// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The part of Rewriter for the documents and blocks of YAML.

#include "common/files/editing/rewriter.h"
#include "common/files/formats/parsers.h"
#include "common/files/formats/yamloutline.h"

#include <utility>

namespace nesoi
{

size_t Rewriter::columnOf(const SourceEntry &entry) const
{
    return entry.begin - (m_text.substr(0, entry.begin).find_last_not_of(" \t-?:") + 1);
}

void Rewriter::rewriteDocument(const Change &change)
{
    using Form = SourceEntry::Form;
    const SourceEntry &entry = change.entry;
    if (entry.form == Form::Documents) {
        if (!change.keeps(Form::Documents) || change.before.children.size() != change.after.children.size())
            return fail(EditError::Cause::Documents, {});
        for (size_t i = 0; i < entry.children.size(); ++i) {
            const Change document{entry.children[i], change.before.children[i], change.after.children[i],
                                  '[' + std::to_string(i) + ']'};
            if (!isAsWanted(document.before, document.after))
                rewriteDocument(document);
        }
    } else if (change.keeps(Form::Block) && !change.after.children.empty()) {
        rewriteBlock(change);
    } else if (entry.tagBegin == entry.end) { // It is empty.
        m_splices.insertLines(entry.end,
                              change.after.children.empty() ? m_writer.value(change.after, false)
                                                            : m_writer.blockEntries(change.after, 0));
    } else {
        rewriteInline(change, false);
    }
}

void Rewriter::rewriteBlock(const Change &change)
{
    const std::vector<SourceEntry> &entries = change.entry.children;
    const EntryPlan plan = change.plan();
    const size_t column = columnOf(entries.front());
    const std::string indentation(column, ' ');
    const bool isList = change.entry.isList;
    for (const ConfigValue *value : plan.leading)
        m_splices.insert(entries.front().begin, m_writer.blockEntry(*value, isList, column) + '\n' + indentation);
    bool sharesLine = !m_splices.beginsLine(entries.front().begin); // With the dash of an outer list.
    for (size_t i = 0; i < entries.size(); ++i) {
        const SourceEntry &entry = entries[i];
        const EntryPlan::Step &step = plan.steps[i];
        const bool isFirstInLine = !std::exchange(sharesLine, false);
        if (step.after) {
            rewriteBlockEntry(change.child(plan, i), isList);
        } else if (step.isRemoved() && isFirstInLine) {
            m_splices.eraseLines(entry.begin, entry.end);
        } else if (step.isRemoved()) {
            // The next entry moves up to the dash, unless something stands between them.
            const size_t next = m_splices.blanksAfter(m_splices.nextLine(entry.end));
            sharesLine = step.followers.empty() && i + 1 < entries.size() && entries[i + 1].begin == next;
            m_splices.erase(entry.begin, sharesLine ? next : m_splices.lineEnd(entry.end));
        }
        for (const ConfigValue *value : step.followers)
            m_splices.insertLines(m_splices.nextLine(entry.end),
                                  indentation + m_writer.blockEntry(*value, isList, column));
    }
}

void Rewriter::rewriteBlockEntry(const Change &change, bool isElement)
{
    using Form = SourceEntry::Form;
    const SourceEntry &entry = change.entry;
    if (change.keeps(Form::Block) && !change.after.children.empty())
        return rewriteBlock(change);
    if (entry.form == Form::Flow)
        return rewriteInline(change, false);
    const size_t column = columnOf(entry);
    const size_t head = isElement ? entry.keyEnd : skipSpaceAndComments(m_text, entry.keyEnd) + 1; // After - or :
    const bool hasProperties = entry.tagBegin < entry.valueBegin;
    const bool isCompact = isElement && !hasProperties;
    const auto written = m_writer.block(change.after, column, isCompact, entry.valueIn(m_text));
    if (!m_splices.beginsLine(entry.valueBegin) || entry.valueBegin == entry.end) {
        replaceValue(change, entry.end, written.head);
    } else {
        // The old value has lines of its own. The comments before them stay.
        replaceValue(change, hasProperties ? yamlPropertiesIn(m_text, entry.tagBegin, entry.valueBegin).end : head,
                     written.head);
        m_splices.eraseLines(entry.valueBegin, entry.end);
    }
    if (!written.lines.empty())
        m_splices.insertLines(m_splices.nextLine(entry.end), written.lines);
}

} // namespace nesoi
