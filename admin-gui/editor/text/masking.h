// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/differences/difference.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "common/files/masking/secrets.h"
#include "resource/resourcepath.h"

#include <QByteArray>
#include <QString>

#include <array>
#include <functional>
#include <optional>
#include <vector>

// How the console shows resources and masks their secrets.
// schemaText: the application's JSON Schema, a JSON array of several that all count, or empty.

namespace nesoi
{

/// Masks what follows a secret name, and passwords in URLs. text: a line, a URL or a message.
[[nodiscard]] QString maskedText(const QString &text);

/// Returns a document as indented JSON with its secrets masked. It has the lines of a document from a node, and the
/// text in `config_file` keeps its lines, too. It is for display: it may have the key "***" twice.
[[nodiscard]] QByteArray maskedDocument(const ResourcePath &path, const QByteArray &text,
                                        const QByteArray &schemaText = {});

/// Returns the file of an application with the same lines, but with its secrets masked. Empty if it has no file.
/// file: its path, if the application is a folder.
[[nodiscard]] QByteArray maskedFileOf(const ResourcePath &path, const QByteArray &document,
                                      const QByteArray &schemaText = {}, const std::string &file = {});

/// Masks a text as it stands in an editor. It keeps its lines and its layout.
struct EditorMasker {
    struct Outcome {
        QByteArray text;
        bool isValid = false; ///< Otherwise the secrets were only found by their names and forms.
    };

    ResourcePath path = ResourcePath::applications();
    QByteArray schemaText{};
    bool isConfiguration = false; ///< The text is the configuration of an application, and not a whole document.
    std::function<bool()>
        isOfFolder{}; ///< Optional. Tells whether the present configuration has the files of a folder.
    std::function<std::string()> pathInFolder{}; ///< Optional. The text is the file with this path.

    [[nodiscard]] Outcome mask(const QByteArray &text, ConfigFormat format) const;
};

/// A version of a resource. Invalid JSON is a single string.
struct ParsedVersion {
    ParsedVersion(const ResourcePath &path, const QByteArray &text);

    bool exists = false;
    bool isValid = false;
    ConfigValue document; ///< If it has a valid file, `config` has the values and lines of this file.
    std::optional<ConfigFile> file; ///< Nothing if programs get `config` instead, because the two disagree.
    /// The stored `config` if it disagrees with the file, although a forged checksum makes programs get the file.
    std::optional<ConfigValue> otherValues;
    SourceEntry outline; ///< Of a valid file.
};

/// Masks the secrets of some versions of a resource. A secret of one version is masked in the others, too.
class VersionMasker
{
public:
    /// The versions must outlive this object.
    VersionMasker(const ResourcePath &path, std::initializer_list<const ParsedVersion *> versions,
                  const QByteArray &schemaText);

    [[nodiscard]] const Secrets &secrets() const { return m_secrets; }
    /// Returns the version's document with its secrets masked. As indented JSON, it has the same lines.
    [[nodiscard]] ConfigValue maskedDocument(const ParsedVersion &version) const;
    /// Returns the key of a change. It is a mask if it is a part of a secret, such as a line of a private key.
    [[nodiscard]] QString maskedKey(const ValueChange &change) const;
    /// Returns the text of the version's file with its secrets masked.
    [[nodiscard]] std::string maskedFile(const ParsedVersion &version) const;
    /// Returns both texts of a folder's file with their secrets masked.
    [[nodiscard]] std::array<std::string, 2> maskedFiles(const ChangedFile &file) const;

private:
    std::vector<ConfigValue> m_schemas;
    Secrets m_secrets;
};

} // namespace nesoi
