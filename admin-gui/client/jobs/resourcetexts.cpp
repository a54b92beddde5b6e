// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/resourcetexts.h"

#include "common/files/formats/format.h"
#include "common/values/secretreferences.h"
#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/hookregistration.h"

namespace nesoi
{

namespace
{

std::optional<CanonicalObject> storedObject(ResourcePath::Kind kind, QByteArrayView text)
{
    auto object = parseCanonicalObject(text, maxStoredDepth, traitsOf(kind).keyOrder);
    if (!object)
        return std::nullopt;
    for (const QByteArrayView member : traitsOf(kind).addedMembers)
        object->remove(member);
    return *std::move(object);
}

} // namespace

std::optional<QByteArray> storedText(ResourcePath::Kind kind, QByteArrayView text)
{
    if (kind == ResourceKind::Schema) { // It keeps its order, and need not be an object.
        const auto schema = parseStrictJson(asStd(text));
        return schema ? std::optional(toByteArray(printIndented(*schema))) : std::nullopt;
    }
    const auto object = storedObject(kind, text);
    return object ? std::optional(object->print()) : std::nullopt;
}

QByteArray renamedText(const ResourcePath &path, const QByteArray &text)
{
    auto object = storedObject(path.kind(), text);
    if (!object)
        return text;
    const QByteArray name = path.name().toByteArray();
    object->set({"name", JsonMember::Type::String, jsonString(name), name});
    return object->print();
}

QByteArray withPinsOf(const QByteArray &text, QByteArrayView other)
{
    auto object = storedObject(ResourceKind::Application, text);
    if (!object)
        return text;
    const QByteArrayView key(secretPinsMember);
    const auto owner = storedObject(ResourceKind::Application, other);
    object->remove(key);
    if (const JsonMember *pins = owner ? owner->find(key) : nullptr)
        object->set(JsonMember(*pins));
    return object->print();
}

QByteArrayList hiddenSecretsOf(QByteArrayView text)
{
    const auto object = parseCanonicalObject(text, maxStoredDepth);
    QByteArrayList keys;
    for (const QByteArrayView key : {QByteArrayView("secret"), authorizationMember}) {
        if (const JsonMember *member = object ? object->find(key) : nullptr; member && member->text == "true")
            keys.append(key.toByteArray());
    }
    return keys;
}

bool hasHiddenSecret(QByteArrayView text)
{
    return !hiddenSecretsOf(text).isEmpty();
}

QByteArray withoutLostSecrets(const QByteArray &text, QByteArrayView current)
{
    auto object = parseCanonicalObject(text, maxStoredDepth);
    if (!object)
        return text;
    QByteArrayList kept = hiddenSecretsOf(current);
    if (topLevelMember(text, "endpoint") != topLevelMember(current, "endpoint"))
        kept.removeOne(authorizationMember.toByteArray());
    const size_t count = object->members.size();
    for (const QByteArray &key : hiddenSecretsOf(text)) {
        if (!kept.contains(key))
            object->remove(key);
    }
    return object->members.size() == count ? text : object->print();
}

QByteArray withoutIndent(QByteArrayView memberText)
{
    return memberText.toByteArray().replace("\n  ", "\n") + '\n';
}

} // namespace nesoi
