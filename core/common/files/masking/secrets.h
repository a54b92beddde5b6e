// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"

#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace nesoi
{

struct SourceEntry;

/// Stands for a secret. It does not tell its length.
inline constexpr std::string_view secretMask = "***";

/// Returns whether a name such as DB_PASSWORD or apiKey says that its value is a secret.
[[nodiscard]] bool isSecretName(std::string_view name);

/// Masks what follows a secret name, passwords in URLs, private keys, and the forms of maskSecretForms(). The text
/// keeps its number of lines.
[[nodiscard]] std::string maskSecretsInText(std::string_view text);

/// Returns whether a value is a string with references to secrets, and with nothing else that could be a secret.
[[nodiscard]] bool hasOnlyReferences(const ConfigValue &value);

/// Knows which parts of some values are secrets. In doubt, a part is one. The values must outlive this object.
class Secrets
{
public:
    /// Finds the secrets of a configuration: by their names, and by `writeOnly` in its JSON Schemas.
    /// application: its name. If that is a secret name, a configuration that is a string is a secret.
    /// path: if the configuration is a file of a folder. It can make a string a secret, too.
    void findInConfig(const ConfigValue &config, std::span<const ConfigValue> schemas = {},
                      std::string_view application = {}, std::string_view path = {});
    /// Finds the secrets of an application: in its configuration, in the patches of `for`, and in its other members.
    /// The text of each file of a folder is a secret here, because only its parsed values tell which parts are.
    void findInApplication(const ConfigValue &document, std::span<const ConfigValue> schemas);
    /// Finds the values, such as `default`, that a JSON Schema has for secrets.
    void findInSchema(const ConfigValue &schema);
    /// References are no secrets. So of a collection that has some, only the other values are added.
    void add(const ConfigValue &value);

    /// Returns whether this value is a secret as a whole. The values below a secret are not listed.
    [[nodiscard]] bool contains(const ConfigValue &value) const;
    /// Returns the key of a member with its secrets masked.
    [[nodiscard]] std::string maskedKey(const ConfigValue &member) const;
    /// Returns a copy in which all secrets are masked, also those inside of strings and keys.
    [[nodiscard]] ConfigValue masked(const ConfigValue &value) const;
    /// Does the same, but a secret keeps its shape. So the copy has the same lines as indented JSON.
    [[nodiscard]] ConfigValue maskedWithSameLines(const ConfigValue &value) const;
    /// Returns the text of a file with its secrets masked. It keeps its number of lines.
    ///
    /// values: from parseConfig(), and their secrets were found. If it is null, as for an invalid file, each name that
    /// the schemas may mark `writeOnly` counts as a secret name.
    [[nodiscard]] std::string maskedFile(std::string_view text, const ConfigValue *values,
                                         std::span<const ConfigValue> schemas) const;
    /// Does the same for a valid file. In a line with several values, as in compact JSON, it masks only the secret
    /// ones. values, outline: from parseSource().
    [[nodiscard]] std::string maskedFile(const ConfigFile &file, const ConfigValue &values,
                                         const SourceEntry &outline) const;

private:
    /// outline: null if the text is masked only line by line.
    [[nodiscard]] std::string maskedLines(std::string_view text, const ConfigValue *values,
                                          std::span<const ConfigValue> schemas, const SourceEntry *outline) const;
    void findByName(const ConfigValue &value);
    void addTextsOfFiles(const ConfigValue &entries);
    void findValuesInSchema(const ConfigValue &schema, bool describesSecret);

    std::unordered_set<const ConfigValue *> m_values;
    std::unordered_set<std::string_view> m_secretKeys;
    std::unordered_set<std::string_view> m_texts; ///< Of the values. They are secret under other names, too.
};

} // namespace nesoi
