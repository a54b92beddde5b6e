// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "common/values/secretreferences.h"
#include "common/values/value.h"
#include "result.h"

#include <optional>
#include <string>

namespace nesoi
{

/// The member beside `for` with the spelling of the patches that need one (common/files/editing/spelling.h).
inline constexpr char spellingMember[] = "nesoi_spelling";

/// The file from which the `config` of an application was parsed. It is stored as the member `config_file`.
struct ConfigFile {
    ConfigFormat format = ConfigFormat::Json;
    Encoding encoding = Encoding::Utf8; ///< Has all characters of text.
    std::string text{}; ///< DecodedText::text.

    /// Returns the file as the user sent it.
    [[nodiscard]] std::string bytes() const;

    /// Returns the member `config_file`, which for a folder is only its mark. config: the values of this file.
    [[nodiscard]] ConfigValue toMember(const ConfigValue &config) const;
    /// Returns the same for the printCompact() of the values.
    [[nodiscard]] ConfigValue toMemberForJson(std::string_view config) const;

    struct MemberError {
        std::string detail; ///< A sentence that says what to correct.
        bool isUnencodable = false; ///< The only fault is a character that Latin-1 lacks.
    };
    /// Parses a member `config_file` that has the marker.
    [[nodiscard]] static Result<ConfigFile, MemberError> fromMember(const ConfigValue &member);

    bool operator==(const ConfigFile &) const = default;
};

/// Returns whether a member `config_file` is Nesoi's, which `"nesoi_file": 1` marks. Otherwise it is the user's.
[[nodiscard]] bool hasFileMarker(const ConfigValue &member);

/// The file that the programs of an application get.
struct EffectiveFile {
    enum class Source : std::uint8_t {
        File, ///< `config_file`, or the entries of a folder
        Config, ///< `config` as JSON, because the application has no file
        /// Compat(0.1.0): `config`, because `config_file` disagrees with it. It is JSON, or text if a file of the
        /// format `text` was replaced by another string. Nodes of that release can store such a pair. Warn the user.
        Mismatch,
    };

    ConfigFile file;
    Source source = Source::Config;
    ConfigFormat storedFormat = ConfigFormat::Json; ///< Of `config_file`. Differs from file.format only in a Mismatch.
};

/// Returns the file of an application's document, without the patches of `for`. Returns nothing if there is no
/// `config`. The file is parsed only if its checksum shows that one of the two members was changed.
[[nodiscard]] std::optional<EffectiveFile> effectiveFile(const ConfigValue &document);

/// Returns whether the file of an application has other values than `config`, although its checksum says otherwise.
/// Any writer can compute a checksum. Programs then get the file, and the variables of `config`.
[[nodiscard]] bool contradictsConfig(const EffectiveFile &effective, const ConfigValue &document);

/// Returns the referenceKeysIn() `config` or a patch. Of a folder, the values of its files count, but no comments.
[[nodiscard]] SecretNames referenceKeysIn(const ConfigValue &value, ConfigFormat format);
/// Does the same for `config` and `for` in the document of an application.
[[nodiscard]] SecretNames referenceKeysOf(const ConfigValue &document);
/// Returns the names of the secrets that these refer to.
[[nodiscard]] SecretNames secretsReferredBy(const ConfigValue &document);

} // namespace nesoi
