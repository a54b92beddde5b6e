// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/importhandler.h"

#include "resource/application.h"
#include "rest/access/accesscontrol.h"
#include "rest/handlers/recordhandler.h"
#include "rest/jsontext.h"
#include "store/exportdocument.h"
#include "store/version.h"

#include <QJsonObject>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns a Problem of a resource as one of the whole file.
Problem inFile(Problem problem, const QByteArray &path)
{
    problem.detail = path + ": " + problem.detail;
    problem.pointer = "/resources" + pointerStep(path) + problem.pointer;
    return problem;
}

QByteArray mismatchWarning(const QByteArrayList &paths)
{
    constexpr qsizetype maxNamed = 5;
    const qsizetype more = paths.size() - maxNamed;
    return "`config` and `config_file` disagree in " + paths.mid(0, maxNamed).join(", ")
        + (more > 0 ? " and " + QByteArray::number(more) + " more" : QByteArray())
        + ", so programs get `config` instead of the file. To import a changed file, edit `text` and remove `config`.";
}

/// A resource that differs.
struct Difference {
    Document document;
    bool isNew = false;
};

Result<std::optional<Difference>, Problem> compareResource(const NodeContext &node, const QByteArray &key,
                                                           const QByteArray &text, const TokenPointer &access)
{
    const auto path = ResourcePath::fromRecordText(key);
    if (!path || !path->traits().isExported)
        return Problem{400, "bad-export", "Only applications, hosts and web-hooks can be imported."};
    const auto missing = access ? missingRightToPut(access->rules, *path) : std::nullopt;
    if (missing)
        return forbidden(*access, *missing);
    DocumentLimits limits = documentLimits(node);
    limits.maxJsonBytes = DocumentLimits().maxJsonBytes; // Only the whole import has a limit.
    limits.acceptsMismatch = true;
    auto document = parseBody(node, *path, writableText(node.store, *path, text), limits);
    if (!document)
        return document.error();
    const RecordPointer current = node.store.find(*path);
    if (current && textHashOf(*path, current->body()) == textHashOf(*path, document->text))
        return std::optional<Difference>();
    return std::optional(Difference{.document = *std::move(document), .isNew = !current});
}

/// Returns the resources that differ from the current ones. If any resource in the file is invalid, or the client must
/// not write it, nothing is imported.
Result<std::vector<Difference>, Problem> compareFile(const ApiCall &call)
{
    const auto file = ExportDocument::parse(call.request.body, call.node.budget.limits.maxDepth);
    if (!file)
        return file.error().problem;
    std::vector<Difference> differences;
    for (const auto &[path, text] : file->resources) {
        auto difference = compareResource(call.node, path, text, call.access);
        if (!difference)
            return inFile(difference.error(), path);
        if (*difference)
            differences.push_back(**std::move(difference));
    }
    return differences;
}

} // namespace

/// Writes the resources of an exported file that differ from the current ones.
std::optional<Response> postImport(const ApiCall &call)
{
    const auto isDryRun = call.target.flag("dry_run");
    if (!isDryRun)
        return Response::of(isDryRun.error());
    auto differences = compareFile(call);
    if (!differences)
        return Response::of(differences.error());
    QJsonObject summary;
    for (const Difference &difference : *differences)
        summary[QString::fromLatin1(difference.document.path.text())] = difference.isNew ? u"created"_s : u"replaced"_s;
    Response response{.body = toText(summary)};
    QByteArrayList mismatches;
    for (const auto &[document, isNew] : *differences) {
        if (document.path.kind() == ResourcePath::Kind::Application && hasFileMismatch(document.text))
            mismatches.append(document.path.text());
    }
    if (!mismatches.isEmpty())
        response.addField("Nesoi-Warning", mismatchWarning(mismatches));
    if (*isDryRun || differences->empty())
        return response;

    call.worker.imports.begin(call.request.token, call.request.reply(), std::move(response), differences->size());
    for (Difference &difference : *differences) {
        auto refusal = call.node.writer.submit({.operation = WriteRequest::Operation::Put,
                                                .document = std::move(difference.document),
                                                .listener = &call.worker.writes,
                                                .token = call.request.token,
                                                .client = call.client()});
        if (refusal)
            call.worker.writes.written({*std::move(refusal)});
    }
    return std::nullopt;
}

void Imports::begin(quint64 token, Reply &&reply, Response &&response, size_t writes)
{
    m_imports.emplace(token, Import{std::move(reply), std::move(response), writes, writes});
}

bool Imports::count(const WriteOutcome &outcome)
{
    const auto found = m_imports.find(outcome.token);
    if (found == m_imports.end())
        return false;
    Import &import = found->second;
    if (outcome.problem) {
        ++import.failed;
        import.problem = *outcome.problem;
    }
    if (--import.outstanding > 0)
        return true;
    if (import.failed > 0) {
        import.problem.detail = QByteArray::number(qint64(import.failed)) + " of "
            + QByteArray::number(qint64(import.total))
            + " changes were not written. Import the file again to write them. " + import.problem.detail;
        import.response = Response::refusal(import.problem);
    }
    import.reply.send(std::move(import.response));
    m_imports.erase(found);
    return true;
}

} // namespace nesoi
