// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/linediff.h"
#include "editor/text/masking.h"

#include <QCoreApplication>

#include <array>
#include <climits>
#include <map>
#include <vector>

namespace nesoi
{

/// A text to compare, and the same lines with their secrets masked.
struct MaskedText {
    QByteArray plain{};
    QByteArray masked{};
    /// The lines that are headings, each with the number of lines of a file that follow it. −1 is above the first line.
    std::map<int, int> headings{{-1, INT_MAX}};

    void appendHeading(const QString &title, int fileLines);
};

/// Two versions of a resource, prepared for comparing.
///
/// Their documents lack the members that nodes add. If a version has a file, its `config_file` only says how the lines
/// are stored: `format`, `encoding`, `line_ends` and `last_line_end`. Its `config` has ParsedVersion::otherValues.
class VersionPair
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::VersionPair)

public:
    enum Side { Before, After };

    /// A file of a folder or of its patches that differs.
    struct FolderFile {
        QString title; ///< Such as "site.conf (changed)"
        std::array<MaskedText, 2> texts;
    };

    /// A null text is a missing resource.
    VersionPair(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                const QByteArray &schemaText);
    Q_DISABLE_COPY_MOVE(VersionPair)
    ~VersionPair() = default;

    [[nodiscard]] const ParsedVersion &version(Side side) const { return m_versions[side]; }
    [[nodiscard]] const VersionMasker &masker() const { return m_masker; }
    [[nodiscard]] bool hasFile() const { return m_versions[Before].file || m_versions[After].file; }
    /// Returns whether the versions that exist are folders.
    [[nodiscard]] bool hasFolder() const { return m_hasFolder; }
    /// Returns null unless this value of a document is the entry of a file that differs.
    [[nodiscard]] const FolderFile *folderFileOf(const ConfigValue *entry) const;
    /// Returns whether the new version has a file, and the old one has a file of the same format or does not exist.
    /// Only then do the values have their spelling, in which all lines end with LF unless a file mixes line ends.
    [[nodiscard]] bool comparesFiles() const;
    /// Returns the file, or `config` if only the other version has a file. Of folders, it has
    /// the files that differ. Otherwise it is empty.
    [[nodiscard]] const MaskedText &configuration(Side side) const { return m_configurations[side]; }
    /// Returns whether a member of a document has *facts*: what Nesoi notes about the file, the patches or the secrets.
    [[nodiscard]] bool hasFacts(Side side, const std::string &member) const;
    /// Returns the facts that the other version lacks, each after its member.
    [[nodiscard]] std::vector<std::pair<const ConfigValue *, const ConfigValue *>> changedFacts(Side side) const;
    /// Returns whether shownTexts() leaves a member out of the JSON, because it shows it in another form.
    [[nodiscard]] bool hidesMember(Side side, const std::string &member) const;
    [[nodiscard]] bool showsJson() const;
    /// Returns what a DiffView shows: the configuration, the rest of the documents as JSON if it differs, and a line
    /// for each changed fact. Both texts have the same headings.
    [[nodiscard]] std::array<MaskedText, 2> shownTexts() const;

    [[nodiscard]] static QString labelOfFact(const std::string &member, const std::string &key);
    [[nodiscard]] static QString textOfFact(const std::string &member, const ConfigValue &fact);

    /// Returns the file that has these lines, and is stored as a `config_file` of these documents says.
    [[nodiscard]] static ConfigFile joinFile(const Lines &lines, const ConfigValue &description);

private:
    void addFolderFiles(const std::string &label, const ConfigValue &before, const ConfigValue &after);
    [[nodiscard]] QByteArray printRest(Side side, ConfigValue document) const;

    bool m_isApplication;
    std::array<ParsedVersion, 2> m_versions;
    VersionMasker m_masker;
    std::array<MaskedText, 2> m_configurations;
    std::map<const ConfigValue *, FolderFile> m_folderFiles; ///< By their entries in both documents
    bool m_hasFolder;
};

} // namespace nesoi
