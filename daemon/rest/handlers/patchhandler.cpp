// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/patchhandler.h"

#include "common/text/encoding.h"
#include "resource/application.h"
#include "resource/folderchecks.h"
#include "resource/mergepatch.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"

#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr char mergePatchType[] = "application/merge-patch+json";

QByteArray bareContentType(const Request &request)
{
    return request.field("Content-Type").value_or(QByteArray()).split(';').constFirst().trimmed().toLower();
}

/// It reserves by itself, because the Writer calls it again if the resource has changed meanwhile.
Result<Document, Problem> patchWithinMemory(const Record &base, QByteArrayView patch, const DocumentLimits &limits)
{
    std::optional<Result<Document, Problem>> document;
    const auto apply = [&] { document.emplace(patchDocument(base.path(), base.body(), patch, limits)); };
    if (auto problem = limits.memory->runWith(MemoryCost::editingOf(base.body()), apply))
        return *std::move(problem);
    return *std::move(document);
}

/// Returns how the request's patch makes a document. Its base is still null.
Result<WriteRequest::Derivation, Problem> parsePatchRequest(const ApiCall &call)
{
    const QByteArray patch = toByteArray(normalizeUnicode(asStd(call.request.body)));
    const bool hasOtherType = hasPatchType(call.request) && bareContentType(call.request) != mergePatchType;
    if (hasOtherType || QByteArrayView(patch).trimmed().startsWith('['))
        return Problem{415, "unsupported-patch",
                       R"(Send a JSON merge patch (RFC 7396), such as {"config": {"pool": {"max": 30}}}. Other )"
                       "formats, such as JSON Patch (RFC 6902), are not supported."};
    const DocumentLimits limits = documentLimits(call.node);
    if (auto problem = checkMergePatch(patch, limits))
        return *std::move(problem);
    // Compat(0.2.0): Its `nesoi set` expects a refusal for a file, so its patch ignores the file's keys and types.
    const bool isOfApplication = call.resource->kind() == ResourceKind::Application;
    const QByteArray agent = call.request.field("User-Agent").value_or(QByteArray());
    const bool refusesFile = isOfApplication && agent == "nesoi/0.2.0";
    // Compat(0.5.0): Its `nesoi set` would replace a whole file by one value.
    const bool refusesFolder = isOfApplication && agent.startsWith("nesoi/");
    const auto derive = [path = *call.resource, patch, limits, refusesFile,
                         refusesFolder](const RecordPointer &base) -> Result<Document, Problem> {
        if (!base)
            return Problem{404, "not-found",
                           path.text() + " does not exist, so it cannot be patched: create it with PUT."};
        if (auto problem = refusesFolder ? checkKeepsKind(path, base->body(), false) : std::nullopt)
            return *std::move(problem);
        const auto stored = refusesFile ? storedFile(base->body()) : std::nullopt;
        if (stored && stored->source != EffectiveFile::Source::Config)
            return Problem{
                409, "config-is-file",
                "The configuration of " + path.text()
                    + " is a file, which this release of nesoi cannot change: upgrade nesoi, or use `nesoi edit "
                    + path.text() + "`.",
                "/config"};
        return patchWithinMemory(*base, patch, limits);
    };
    return WriteRequest::Derivation{{}, derive};
}

} // namespace

bool hasPatchType(const Request &request)
{
    return bareContentType(request).contains("patch");
}

Result<Document, Problem> patchedDocument(const ApiCall &call)
{
    const auto derivation = parsePatchRequest(call);
    return derivation ? derivation->derive(call.node.store.find(*call.resource)) : derivation.error();
}

std::optional<Response> patchRecord(const ApiCall &call)
{
    auto derivation = parsePatchRequest(call);
    if (!derivation) {
        Response response = Response::of(derivation.error());
        response.addField("Accept-Patch", mergePatchType);
        return response;
    }
    return submitChange(call, *std::move(derivation));
}

} // namespace nesoi
