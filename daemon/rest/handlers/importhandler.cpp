// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/application.h"
#include "rest/access/accesscontrol.h"
#include "rest/handlers/recordhandler.h"
#include "rest/transfer/transfers.h"
#include "store/exportreader.h"

#include <utility>

namespace nesoi
{

namespace
{

/// Of the text of a resource in a file. No release has stored a larger one with its default settings.
constexpr qint64 maxImportedBytes = 96 * 1024 * 1024;

/// The first few paths for a warning.
class SomePaths
{
public:
    void add(const QByteArray &path)
    {
        constexpr qint64 maxNamed = 5;
        if (++m_count <= maxNamed)
            m_named.append(path);
    }
    [[nodiscard]] bool isEmpty() const { return m_count == 0; }
    [[nodiscard]] QByteArray toText() const
    {
        const qint64 more = m_count - m_named.size();
        return m_named.join(", ") + (more > 0 ? " and " + QByteArray::number(more) + " more" : QByteArray());
    }

private:
    QByteArrayList m_named;
    qint64 m_count = 0;
};

/// One pass over an exported file.
class Import
{
public:
    Import(const NodeContext &node, TokenPointer access, Pass &pass)
        : m_node(node)
        , m_access(std::move(access))
        , m_pass(pass)
    {
    }

    [[nodiscard]] std::optional<Problem> read(const Spool &file);

private:
    [[nodiscard]] Result<Document, Problem> parse(const QByteArray &key, QByteArrayView text);
    [[nodiscard]] std::optional<Problem> write(Document &&document);
    [[nodiscard]] bool isStored(const Document &document) const;

    const NodeContext &m_node;
    const TokenPointer m_access;
    Pass &m_pass;
    SomePaths m_mismatches;
    SomePaths m_unsigned;
};

/// Returns a Problem of a resource as one of the whole file.
Problem inFile(Problem problem, const QByteArray &path)
{
    constexpr qsizetype maxShown = 1024;
    problem.detail = QString::fromUtf8(path.left(maxShown)).toUtf8() + ": " + problem.detail;
    problem.pointer = "/resources" + (path.size() > maxShown ? "" : pointerStep(path) + problem.pointer);
    return problem;
}

std::optional<Problem> Import::read(const Spool &file)
{
    qint64 position = 0;
    std::optional<Problem> interruption;
    const auto input = [&] {
        const auto bytes = file.read(position);
        interruption = bytes ? m_pass.advance(position, file.size()) : bytes.error();
        position += interruption ? 0 : bytes->size();
        return interruption ? QByteArray() : *bytes;
    };
    ExportReader reader(input, std::max(maxImportedBytes, 4 * m_node.budget.limits.maxBody));
    if (m_pass.isWriting())
        reader.skipDuplicateCheck();
    const auto error = reader.read([&](const QByteArray &path, QByteArrayView text) -> std::optional<ExportError> {
        auto document = parse(path, text);
        if (!document) {
            const auto syntax = reader.checkSyntax(maxStoredDepth);
            return syntax ? *syntax : ExportError{inFile(document.error(), path)};
        }
        const auto problem = isStored(*document) ? std::nullopt : write(*std::move(document));
        return problem ? std::optional(ExportError{*problem}) : std::nullopt;
    });
    if (interruption || error)
        return interruption ? interruption : error->problem;
    if (!m_mismatches.isEmpty())
        m_pass.warn("`config` and `config_file` disagree in " + m_mismatches.toText()
                    + ", so programs get `config` instead of the file. To import a changed file, edit `text` and "
                      "remove `config`.");
    if (!m_unsigned.isEmpty())
        m_pass.warn("An export has no secrets, so notifications of " + m_unsigned.toText()
                    + " are not signed. Set new secrets, or restore a backup.");
    if (const QByteArray gaps = reader.member("gaps").text; !gaps.isEmpty() && gaps != "[]")
        m_pass.warn("The file is incomplete: its member `gaps` lists what is missing.");
    return std::nullopt;
}

Result<Document, Problem> Import::parse(const QByteArray &key, QByteArrayView text)
{
    const auto path = ResourcePath::fromRecordText(key);
    if (!path || !path->traits().isExported)
        return Problem{400, "bad-export", "Only applications, hosts and web-hooks can be imported."};
    const auto missing = m_access ? missingRightToPut(m_access->rules, *path) : std::nullopt;
    if (missing)
        return forbidden(*m_access, *missing);
    if (const int level = path->traits().level; level > 0) {
        if (auto problem = checkLevel(m_node.gossip.view()->members, level, path->text()))
            return *std::move(problem);
    }
    const QByteArray writable = writableText(m_node.store, *path, text.toByteArray());
    if (path->kind() == ResourceKind::Hook && writable != text)
        m_unsigned.add(key);
    auto document = parseBody(m_node, *path, writable, storedLimits);
    const bool isAdministrator = !m_access || m_access->rules.allowsAllBelow("/tokens", Right::Write);
    if (!document || isAdministrator || isStored(*document))
        return document;
    // Other tokens must not get around the limits of a PUT.
    DocumentLimits limits = documentLimits(m_node);
    limits.acceptsMismatch = true;
    document = parseBody(m_node, *path, writable, limits);
    if (document)
        return document;
    Problem problem = document.error();
    problem.detail += " An administrator can import it as it is.";
    return problem;
}

std::optional<Problem> Import::write(Document &&document)
{
    const ResourcePath path = document.path;
    if (path.kind() == ResourceKind::Application && hasFileMismatch(document.text))
        m_mismatches.add(path.text());
    const auto problem = m_pass.list(path.text(), m_node.store.holds(path) ? "replaced" : "created");
    return problem ? problem : m_pass.write({.document = std::move(document)});
}

bool Import::isStored(const Document &document) const
{
    const RecordPointer current = m_node.store.find(document.path);
    return current && haveSameContent(document.path, current->body(), document.text);
}

} // namespace

/// Writes the resources of an exported file that differ from the current ones. If any resource in the file is invalid,
/// or the client must not write it, nothing is imported.
std::optional<Response> postImport(const ApiCall &call)
{
    // Other unknown parameters are ignored, as in all releases. With these, a client expects less to be written.
    for (const auto &[name, value] : call.target.query) {
        if (name == "path" || (name.toLower().startsWith("dry") && name != "dry_run"))
            return Response::of({400, "bad-query",
                                 "An import takes the whole file, and its only parameters are ?dry_run and ?copies."});
    }
    return call.worker.transfers.begin(call, [&node = call.node, access = call.access](Spool &file, Pass &pass) {
        return Import(node, access, pass).read(file);
    });
}

} // namespace nesoi
