// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/referencecheck.h"

#include "common/files/editing/secretvalues.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/instanceconfig.h"

#include <algorithm>
#include <set>

namespace nesoi
{

namespace
{

bool hasMalformedReferenceIn(const ConfigValue &value)
{
    size_t starts = 0;
    for (size_t at = 0; (at = value.text.find(secretReferenceStart, at)) != std::string::npos; ++at)
        ++starts;
    return starts > findSecretReferences(value.text).size() || value.key.contains(secretReferenceStart)
        || std::ranges::any_of(value.children, hasMalformedReferenceIn);
}

class ReferenceCheck
{
public:
    ReferenceCheck(const SecretNames &referred, const SecretPins &pins, std::string_view base)
        : m_referred(referred)
        , m_pins(pins)
    {
        for (const SecretReference &reference : findSecretReferences(base))
            m_inBase.insert(reference.key);
    }

    [[nodiscard]] std::optional<ReferenceRefusal> ofApplication(const ConfigValue &document) const
    {
        if (isFolder(document)) {
            auto problem = ofEntries(document.at("config"), {});
            for (const ConfigValue &patch : document.at("for").children)
                problem = problem ? problem : ofEntries(patch, patch.key);
            return problem;
        }
        const EffectiveFile effective = effectiveFile(document).value_or(EffectiveFile());
        if (auto problem = ofBinaryReferences(effective.file, m_referred))
            return problem;
        return effective.source == EffectiveFile::Source::File ? ofText(effective.file) : std::nullopt;
    }

private:
    [[nodiscard]] std::optional<ReferenceRefusal> ofEntries(const ConfigValue &entries, const std::string &label) const
    {
        for (const ConfigValue &entry : entries.children) {
            const auto file = referenceKeysIn(entry).empty() ? std::nullopt : fileOfEntry(entry);
            if (!file)
                continue;
            auto problem = ofBinaryReferences(*file, referenceKeysIn(InstanceConfig::ofFile(*file).values));
            problem = problem ? problem : ofText(*file);
            if (problem) {
                problem->entry = entry.key;
                problem->label = label;
                return problem;
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] std::optional<ReferenceRefusal> ofBinaryReferences(const ConfigFile &file,
                                                                     const SecretNames &keys) const
    {
        for (const std::string &key : keys) {
            if (encodingOfKey(key) == binaryEncoding && m_pins.contains(key) && binaryReferenceOf(file) != key)
                return ReferenceRefusal{
                    "A reference with base64-decode must be the whole of a file with the format text: give "
                    "it an application of its own, or a file in a folder."};
        }
        return std::nullopt;
    }

    /// The values do not show a reference in a key that occurs again, so this reads the text.
    [[nodiscard]] std::optional<ReferenceRefusal> ofText(const ConfigFile &file) const
    {
        SecretNames names;
        for (const SecretReference &reference : findSecretReferences(file.text)) {
            const bool isNew = !m_referred.contains(reference.key) && !m_inBase.contains(reference.key);
            if (isNew || m_pins.contains(reference.key))
                names.emplace(reference.key);
        }
        const std::string_view cause = names.empty() ? "" : whyReferencesAreUnusable(file, names);
        if (cause.empty())
            return std::nullopt;
        return ReferenceRefusal{"A secret cannot be written into this file. " + std::string(cause)};
    }

    const SecretNames &m_referred;
    const SecretPins &m_pins;
    std::set<std::string_view> m_inBase;
};

} // namespace

std::optional<ReferenceRefusal> findUnusableReference(const ConfigValue &document, const SecretNames &referred,
                                                      const SecretPins &pins, std::string_view base)
{
    return ReferenceCheck(referred, pins, base).ofApplication(document);
}

bool hasMalformedReference(const ConfigValue &document)
{
    const ConfigValue &config = document.at("config");
    return (isFolder(document) ? hasMalformedReferenceIn(withParsedFiles(config)) : hasMalformedReferenceIn(config))
        || hasMalformedReferenceIn(document.at("for"));
}

} // namespace nesoi
