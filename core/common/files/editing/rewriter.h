// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/editing/editing.h"
#include "common/files/editing/entryplan.h"
#include "common/files/editing/splices.h"
#include "common/files/editing/valuewriter.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Writes the wanted values into the text of a file. It visits only the entries that change. editFile() checks the
/// result, so this class need not foresee each way in which a file can be written.
///
/// There are three kinds of layout, each in a file of its own: brackets, the blocks of YAML, and tables of statements.
class Rewriter
{
public:
    /// The file and the options must outlive this object.
    Rewriter(const ConfigFile &file, const SourceEntry &outline, const WriterOptions &options);

    /// An error has no detail yet.
    [[nodiscard]] Result<std::string, EditError> rewrite(const SourceEntry &outline, const ConfigValue &before,
                                                         const ConfigValue &wanted) &&;

private:
    /// An entry whose value changes.
    struct Change {
        const SourceEntry &entry;
        const ConfigValue &before;
        const ConfigValue &after;
        std::string key;

        [[nodiscard]] EntryPlan plan() const { return EntryPlan::make(entry.children, before, after); }
        [[nodiscard]] Change child(const EntryPlan &plan, std::size_t index) const;
        /// Returns whether the entry is a collection with children in this form, and stays one of its kind.
        [[nodiscard]] bool keeps(SourceEntry::Form form) const;
    };

    /// What stands between two commas. The first item has no entry: it is the opening bracket.
    struct FlowItem {
        struct Addition {
            std::string_view prefix; ///< Of a dotted key in TOML.
            const ConfigValue *value;
        };

        const SourceEntry *entry = nullptr;
        bool isRemoved = false;
        std::vector<Addition> followers{};
    };

    // rewriter.cpp: scalars, and collections in brackets
    void rewriteInline(const Change &change, bool isInFlow);
    void planFlow(const Change &change, std::string_view prefix, std::vector<FlowItem> &items);
    void addAndRemoveInFlow(const SourceEntry &flow, const std::vector<FlowItem> &items);
    void replaceValue(const Change &change, std::size_t end, std::string text);
    [[nodiscard]] std::optional<std::size_t> commaAfter(std::size_t place) const;
    [[nodiscard]] bool endsLine(std::size_t place) const;
    [[nodiscard]] std::string_view separatorOf(const SourceEntry *model) const;
    [[nodiscard]] std::optional<std::string> indentationOf(const SourceEntry &entry) const;

    // rewriteyaml.cpp
    void rewriteDocument(const Change &change);
    void rewriteBlock(const Change &change);
    void rewriteBlockEntry(const Change &change, bool isElement);
    [[nodiscard]] std::size_t columnOf(const SourceEntry &entry) const;

    // rewritetable.cpp: TOML, properties, env and INI
    void rewriteTable(const Change &given, bool isRoot);
    bool rewriteTableEntry(const Change &change);
    void rewriteStatement(const Change &change);
    void addStatements(const Change &table, const EntryPlan::Values &members, const SourceEntry *previous, bool isRoot);
    void eraseTableEntry(const SourceEntry &entry);
    [[nodiscard]] std::string section(std::string header, const ConfigValue &table, std::string_view separator) const;
    [[nodiscard]] bool hasHeader(const SourceEntry &entry) const;

    void fail(EditError::Cause cause, std::string key);

    ConfigFormat m_format;
    std::string_view m_text;
    Splices m_splices;
    ValueWriter m_writer;
    std::size_t m_firstDocumentEnd;
    std::optional<EditError> m_error;
};

} // namespace nesoi
