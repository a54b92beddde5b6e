// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/linediff.h"
#include "editor/text/masking.h"

#include <array>

namespace nesoi
{

/// A text to compare, and the same lines with their secrets masked.
struct MaskedText {
    QByteArray plain{};
    QByteArray masked{};
    int heading = -1; ///< The line between a configuration and the rest of the document. −1: none.
};

/// Two versions of a resource, prepared for comparing.
///
/// Their documents lack the members that nodes add. If a version has a file, its `config_file` only says how the lines
/// are stored: `format`, `encoding`, `line_ends` and `last_line_end`. Its `config` has ParsedVersion::otherValues.
class VersionPair
{
public:
    enum Side { Before, After };

    /// A null text is a missing resource.
    VersionPair(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                const QByteArray &schemaText);
    Q_DISABLE_COPY_MOVE(VersionPair)
    ~VersionPair() = default;

    [[nodiscard]] const ParsedVersion &version(Side side) const { return m_versions[side]; }
    [[nodiscard]] const VersionMasker &masker() const { return m_masker; }
    [[nodiscard]] bool hasFile() const { return m_versions[Before].file || m_versions[After].file; }
    /// Returns whether the new version has a file, and the old one has a file of the same format or does not exist.
    /// Only then do the values have their spelling, in which all lines end with LF unless a file mixes line ends.
    [[nodiscard]] bool comparesFiles() const;
    /// Returns the file, or `config` if only the other version has a file. It is empty unless hasFile().
    [[nodiscard]] const MaskedText &configuration(Side side) const { return m_configurations[side]; }
    /// Returns whether shownTexts() leaves out this member of a document, because it only says how the file or the
    /// patches are stored, and has not changed.
    [[nodiscard]] bool hidesMember(const std::string &name) const;
    /// Returns what a DiffView shows: the configuration, and the rest of the documents as JSON if it differs.
    [[nodiscard]] std::array<MaskedText, 2> shownTexts() const;

    /// Returns the file that has these lines, and is stored as a `config_file` of these documents says.
    [[nodiscard]] static ConfigFile joinFile(const Lines &lines, const ConfigValue &description);

private:
    std::array<ParsedVersion, 2> m_versions;
    VersionMasker m_masker;
    std::array<MaskedText, 2> m_configurations;
};

} // namespace nesoi
