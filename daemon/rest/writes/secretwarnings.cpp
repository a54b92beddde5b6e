// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/secretwarnings.h"

#include "common/files/editing/secretvalues.h"
#include "common/files/formats/configfile.h"
#include "resource/somenames.h"
#include "rest/access/tokenindex.h"
#include "rest/writes/pinning.h"
#include "secrets/secretversion.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns whether a request can afford to write the values into a file. Many references can make a small file huge.
bool isCheapToResolve(const ConfigFile &file, const SecretValues &values)
{
    constexpr size_t maxBytes = size_t(256) << 10U;
    size_t bytes = 0;
    for (const SecretReference &reference : findSecretReferences(file.text)) {
        if (const auto value = values.find(reference.key); value != values.end())
            bytes += value->second.size();
    }
    return bytes > 0 && bytes <= maxBytes;
}

struct ValueWarnings {
    std::vector<std::string> lines{};
    bool isRefusal = false; ///< The value cannot be written into the file. Instances with only --env accept that.
};

ValueWarnings warnOfValuesIn(const ConfigValue &document, SecretValues secrets)
{
    const auto values = withEncodedValues(std::move(secrets), secretMarksOf(document));
    if (!values)
        return {{values.error().detail}};
    const std::optional<EffectiveFile> effective = effectiveFile(document);
    if (!effective || !isCheapToResolve(effective->file, *values))
        return {};
    if (const auto file = withSecretValues(effective->file, *values); !file)
        return {{file.error().detail}, true};
    return {warnOfMisreadSecrets(effective->file, *values)};
}

SecretValues findReadableValues(const NodeContext &node, const TokenPointer &access, const SecretPins &pins)
{
    SecretValues values;
    for (const auto &[name, id] : pins) {
        const auto secret = ResourcePath::secrets().member(QByteArrayView(name));
        if (!secret || !mayRead(access, secret->text()))
            continue;
        const auto record = findSecretVersion(node.store, name, id);
        if (const auto value = record ? decryptSecret(*node.secretKeys.get(), *record) : record.error())
            values.emplace(name, asStd(*value));
    }
    return values;
}

ApiWarnings warnOfUnresolvableReferences(const Document &application, bool isCheck)
{
    SomeNames<3> references;
    for (const std::string &name : secretsReferredInText(application.text))
        references.add(toByteArray(std::string(secretReferenceStart) + name + ')'));
    if (references.isEmpty())
        return {};
    ApiWarning warning = warningOf("text-reference",
                                   "This node cannot store secrets, so a program will get the text "
                                       + references.toText() + " instead of a value. " + adviceWithoutSecrets);
    warning.isAdvisory = isCheck; // A job may check the files of production with such a node.
    return {warning};
}

} // namespace

ApiWarnings warnOfPinnedSecrets(const NodeContext &node, const TokenPointer &access, const Document &application,
                                bool isCheck)
{
    if (application.path.kind() != ResourceKind::Application || !mentionsSecrets(application.text))
        return {};
    if (!hasSecrets(node))
        return warnOfUnresolvableReferences(application, isCheck);
    MemoryReservation memory(node.memory);
    if (memory.waitFor(memoryToTrySecrets(application.text))) // Instances warn, too.
        return {};
    const ConfigValue document = parseJsonOrNull(asStd(application.text));
    auto [lines, isRefusal] = warnOfValuesIn(document, findReadableValues(node, access, secretPinsOf(document)));
    ApiWarnings warnings;
    for (const std::string &line : lines)
        warnings.emplace_back(ApiWarning::of("misread-secret", line)).isAdvisory = isRefusal && isCheck;
    const SecretNames marks = secretMarksOf(document);
    const auto isText
        = [&marks](const std::string &key) { return !encodingOfKey(key).empty() && !marks.contains(key); };
    if (!isCheck && std::ranges::any_of(referenceKeysOf(document), isText))
        warnings.push_back(warningOf("text-reference",
                                     "A reference with a filter stays ordinary text, which a program will get as it "
                                     "is. To resolve it, store its secret, and use nesoi apply or ?pin=latest."));
    return warnings;
}

ApiWarnings warnOfNewValue(const Store &store, const TokenPointer &access, const ResourcePath &secret,
                           QByteArrayView value)
{
    const std::string name(asStd(secret.name()));
    ApiWarnings warnings;
    bool hasHiddenWarning = false;
    for (const RecordPointer &application : store.recordsMentioning(secret, ResourceKind::Application)) {
        if (!secretPinsIn(application->body()).contains(name))
            continue;
        const ConfigValue document = parseJsonOrNull(asStd(application->body()));
        const ValueWarnings found = warnOfValuesIn(document, {{name, std::string(asStd(value))}});
        for (const std::string &warning : found.lines) {
            if (mayRead(access, application->pathText())) // The header may not have room for all.
                warnings.insert(found.isRefusal ? warnings.begin() : warnings.end(),
                                ApiWarning::of("misread-secret", warning).about(asStd(application->pathText())));
            else if (!std::exchange(hasHiddenWarning, true))
                warnings.push_back(warningOf("misread-secret",
                                             "The value may not suit the file of an application that the token cannot "
                                             "read. For a password, letters, digits, - and _ are safe."));
        }
    }
    return warnings;
}

} // namespace nesoi
