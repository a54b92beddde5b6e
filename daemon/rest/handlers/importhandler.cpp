// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/importhandler.h"

#include "http/httpworker.h"
#include "resource/application.h"
#include "rest/access/accesscontrol.h"
#include "rest/exportfile.h"
#include "rest/jsontext.h"
#include "store/version.h"

#include <QHttpServerRequest>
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

} // namespace

ImportHandler::ImportHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox)
    : m_node(node)
    , m_worker(worker)
    , m_inbox(std::move(inbox))
    , m_records(node, *this)
{
}

std::optional<Response> ImportHandler::handle(const Request &request, const Target &target, const TokenPointer &access,
                                              const QByteArray &client)
{
    const auto isDryRun = target.flag("dry_run");
    if (!isDryRun)
        return Response::of(isDryRun.error());
    auto differences = compare(request.body, access);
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

    {
        const std::lock_guard lock(m_mutex);
        m_imports[request.token]
            = {.response = std::move(response), .total = differences->size(), .outstanding = differences->size()};
    }
    for (Difference &difference : *differences) {
        auto refusal = m_node.writer.submit({.operation = WriteRequest::Operation::Put,
                                             .document = std::move(difference.document),
                                             .listener = this,
                                             .token = request.token,
                                             .client = client});
        if (refusal)
            written({*std::move(refusal)});
    }
    return std::nullopt;
}

/// Returns the resources that differ from the current ones. If any resource in the file is invalid, or the client must
/// not write it, nothing is imported.
Result<std::vector<ImportHandler::Difference>, Problem> ImportHandler::compare(QByteArrayView file,
                                                                               const TokenPointer &access) const
{
    const auto resources = parseExport(file, m_node.budget.limits.maxDepth);
    if (!resources)
        return resources.error();
    std::vector<Difference> differences;
    for (const JsonMember &resource : *resources) {
        auto difference = compare(resource, access);
        if (!difference)
            return inFile(difference.error(), resource.key);
        if (*difference)
            differences.push_back(**std::move(difference));
    }
    return differences;
}

Result<std::optional<ImportHandler::Difference>, Problem> ImportHandler::compare(const JsonMember &resource,
                                                                                 const TokenPointer &access) const
{
    const auto path = ResourcePath::fromRecordText(resource.key);
    if (!path || path->kind() == ResourcePath::Kind::Token)
        return Problem{400, "bad-export", "Only applications, hosts and web-hooks can be imported."};
    const auto missing = access ? missingRightToPut(access->rules, *path) : std::nullopt;
    if (missing)
        return forbidden(*access, *missing);
    const bool isHook = path->kind() == ResourcePath::Kind::Hook;
    DocumentLimits limits = m_records.limits();
    limits.maxJsonBytes = DocumentLimits().maxJsonBytes; // Only the whole import has a limit.
    limits.acceptsMismatch = true;
    auto document
        = m_records.parse(*path, isHook ? restorableHook(m_node.store, *path, resource.text) : resource.text, limits);
    if (!document)
        return document.error();
    const RecordPointer current = m_node.store.find(*path);
    if (current && textHashOf(*path, current->body()) == textHashOf(*path, document->text))
        return std::optional<Difference>();
    return std::optional(Difference{.document = *std::move(document), .isNew = !current});
}

void ImportHandler::written(std::vector<WriteOutcome> &&outcomes)
{
    const std::lock_guard lock(m_mutex);
    for (const WriteOutcome &outcome : outcomes) {
        const auto found = m_imports.find(outcome.token);
        Import &import = found->second;
        if (outcome.problem) {
            ++import.failed;
            import.problem = *outcome.problem;
        }
        if (--import.outstanding > 0)
            continue;
        if (import.failed > 0) {
            import.problem.detail = QByteArray::number(qint64(import.failed)) + " of "
                + QByteArray::number(qint64(import.total))
                + " changes were not written. Import the file again to write them. " + import.problem.detail;
            import.response = Response::refusal(import.problem);
        }
        m_inbox->put([this, token = outcome.token, response = std::move(import.response)] {
            m_worker.answer(token, Response(response));
        });
        m_imports.erase(found);
    }
}

} // namespace nesoi
