// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/snapshot.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/timeparser.h"
#include "common/files/formats/format.h"
#include "common/values/secretreferences.h"
#include "editor/text/jsontext.h"
#include "resource/application.h"
#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "store/entitytag.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Ignores the pins that only one of them has.
bool isSameApplication(const QByteArray &one, const QByteArray &other)
{
    const auto file = storedFile(one);
    const auto otherFile = storedFile(other);
    if (!file || !otherFile || file->file.format != otherFile->file.format
        || file->file.bytes() != otherFile->file.bytes() || differBesideConfiguration(one, other))
        return false;
    const ConfigValue values = parseJsonOrNull(asStd(one));
    const ConfigValue otherValues = parseJsonOrNull(asStd(other));
    const auto agrees = [&pins = otherValues.at(secretPinsMember)](const ConfigValue &pin) {
        const ConfigValue *counterpart = pins.find(pin.key);
        return !counterpart || haveSameValues(pin, *counterpart);
    };
    return haveSameValues(values.at("for"), otherValues.at("for"))
        && std::ranges::all_of(values.at(secretPinsMember).children, agrees);
}

} // namespace

std::optional<ResourceSnapshot> parseSnapshot(const ResourcePath &path, const ApiResponse &response)
{
    std::optional<QByteArray> text = storedText(path.kind(), response.body);
    if (!text)
        return std::nullopt;
    ResourceSnapshot snapshot;
    snapshot.text = *std::move(text);
    snapshot.etag = response.etag;
    if (path.kind() == ResourcePath::Kind::Schema) // Nodes add no time to it.
        return snapshot;
    const QByteArrayView updatedAt = topLevelMember(response.body, "updated_at");
    if (updatedAt.size() > 2 && !isHookKind(path.kind()))
        snapshot.updatedAt = parseTime(updatedAt.sliced(1).chopped(1)).value_or(0);
    return snapshot;
}

bool isSameEtag(const QByteArray &one, const QByteArray &other)
{
    return firstPart(one) == firstPart(other);
}

bool isResultOfWrite(const ResourcePath &path, const QByteArray &stored, const QByteArray &sent,
                     const QByteArray &before)
{
    if (stored.isNull() || sent.isNull())
        return stored.isNull() == sent.isNull();
    if (stored == sent || stored == canonicalJson(sent, path.text()))
        return true;
    if (path.kind() != ResourceKind::Application || stored == before)
        return false;
    const auto document = parseDocument(path, sent, storedLimits);
    return document && isSameApplication(stored, document->text);
}

std::optional<Problem> findProblem(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot *base)
{
    if (hasConfigFile(path, text))
        return checkFileChange(path, text, base ? base->text : QByteArray());
    DocumentContext context{.newSecret = "any secret"};
    // Nodes do not show the secret. For these rules, it only matters whether there is one.
    if (base && topLevelMember(base->text, "secret") == "true")
        context.currentSecret = "a secret that is not shown";
    const Result<Document, Problem> document = parseDocument(path, text, {}, context);
    return document ? std::nullopt : std::optional(document.error());
}

QByteArray withoutName(const QByteArray &text)
{
    Result<CanonicalObject, Problem> object = parseCanonicalObject(text, DocumentLimits().maxDepth, KeyOrder::Kept);
    if (!object)
        return text;
    object->remove("updated_at");
    object->remove("name");
    return object->print();
}

} // namespace nesoi
