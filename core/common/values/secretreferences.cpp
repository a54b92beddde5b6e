// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/secretreferences.h"

#include "common/text/names.h"

namespace nesoi
{

namespace
{

void addReferenceKeys(const ConfigValue &value, SecretNames &keys)
{
    for (const SecretReference &reference : findSecretReferences(value.text))
        keys.emplace(reference.key);
    for (const ConfigValue &child : value.children)
        addReferenceKeys(child, keys);
}

} // namespace

bool isSecretVersionId(std::string_view text)
{
    return text.size() == 16 && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

bool isReferenceKey(std::string_view text)
{
    const std::string_view encoding = encodingOfKey(text);
    const bool isKnown = encoding == "url" || encoding == "json" || encoding == "xml" || encoding == binaryEncoding;
    return isName(isKnown ? text.substr(0, text.find('|')) : text);
}

std::string secretOfKey(std::string_view key)
{
    return std::string(key.substr(0, key.find('|')));
}

SecretNames secretsOfKeys(const SecretNames &keys)
{
    SecretNames names;
    for (const std::string &key : keys)
        names.insert(secretOfKey(key));
    return names;
}

std::string_view encodingOfKey(std::string_view key)
{
    const std::size_t bar = key.find('|');
    return bar == std::string_view::npos ? std::string_view() : key.substr(bar + 1);
}

std::vector<SecretReference> findSecretReferences(std::string_view text)
{
    std::vector<SecretReference> references;
    for (std::size_t begin = text.find(secretReferenceStart); begin != std::string_view::npos;
         begin = text.find(secretReferenceStart, begin + 1)) {
        const std::size_t nameAt = begin + secretReferenceStart.size();
        const std::size_t end = text.find_first_of("()", nameAt); // Stopping at "(" keeps the search linear.
        if (end != std::string_view::npos && text[end] == ')' && isReferenceKey(text.substr(nameAt, end - nameAt)))
            references.push_back({begin, end + 1, text.substr(nameAt, end - nameAt)});
    }
    return references;
}

SecretNames referenceKeysIn(const ConfigValue &value)
{
    SecretNames keys;
    addReferenceKeys(value, keys);
    return keys;
}

SecretNames secretsReferredIn(const ConfigValue &value)
{
    return secretsOfKeys(referenceKeysIn(value));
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

SecretNames secretMarksOf(const ConfigValue &document)
{
    SecretNames marks;
    for (const ConfigValue &mark : document.at(secretPinsMember).children) {
        if (mark.text == resolvedMark && isReferenceKey(mark.key) && !encodingOfKey(mark.key).empty())
            marks.insert(mark.key);
    }
    return marks;
}

} // namespace nesoi
