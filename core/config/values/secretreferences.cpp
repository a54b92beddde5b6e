// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/values/secretreferences.h"

#include "config/text/names.h"

namespace nesoi
{

namespace
{

void addReferredSecrets(const ConfigValue &value, SecretNames &names)
{
    for (const SecretReference &reference : findSecretReferences(value.text))
        names.emplace(reference.name);
    for (const ConfigValue &child : value.children)
        addReferredSecrets(child, names);
}

} // namespace

bool isSecretVersionId(std::string_view text)
{
    return text.size() == 16 && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

std::vector<SecretReference> findSecretReferences(std::string_view text)
{
    std::vector<SecretReference> references;
    for (std::size_t begin = text.find(secretReferenceStart); begin != std::string_view::npos;
         begin = text.find(secretReferenceStart, begin + 1)) {
        const std::size_t nameAt = begin + secretReferenceStart.size();
        const std::size_t end = text.find_first_of("()", nameAt); // Stopping at "(" keeps the search linear.
        if (end != std::string_view::npos && text[end] == ')' && isName(text.substr(nameAt, end - nameAt)))
            references.push_back({begin, end + 1, text.substr(nameAt, end - nameAt)});
    }
    return references;
}

SecretNames secretsReferredIn(const ConfigValue &value)
{
    SecretNames names;
    addReferredSecrets(value, names);
    return names;
}

SecretNames secretsReferredBy(const ConfigValue &document)
{
    SecretNames names = secretsReferredIn(document.at("config"));
    addReferredSecrets(document.at("for"), names);
    return names;
}

SecretPins secretPinsOf(const ConfigValue &document)
{
    SecretPins pins;
    for (const ConfigValue &pin : document.at(secretPinsMember).children) {
        if (pin.type == ConfigValue::Type::String && isName(pin.key) && isSecretVersionId(pin.text))
            pins.emplace(pin.key, pin.text);
    }
    return pins;
}

} // namespace nesoi
