// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/application.h"
#include "rest/transfer/transfers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/pinning.h"
#include "rest/writes/secretwarnings.h"
#include "rest/writes/uploadslips.h"
#include "store/exportreader.h"

#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

/// Of the text of a resource in a file. No release has stored a larger one with its default settings.
constexpr qint64 maxImportedBytes = 96 * 1024 * 1024;

/// One pass over an exported file.
class Import
{
public:
    Import(const NodeContext &node, Pass &pass)
        : m_node(node)
        , m_pass(pass)
    {
    }

    [[nodiscard]] std::optional<Problem> read(const Spool &file);

private:
    [[nodiscard]] ExportReader openReader(const Spool &file, std::optional<Problem> &interruption);
    [[nodiscard]] std::optional<Problem> reserve(const QByteArray &key, QByteArrayView text);
    [[nodiscard]] Result<PendingWrite, Problem> parse(const QByteArray &key, QByteArrayView text);
    [[nodiscard]] std::optional<Problem> write(PendingWrite &&change);
    [[nodiscard]] bool hasWarnings(Document &application, const TokenPointer &access) const;

    const NodeContext &m_node;
    Pass &m_pass;
    qint64 m_bufferedBytes = 0; ///< Read since the end of the last resource.
    SomePaths m_mismatches; // Compat(0.1.0): Applications whose `config` disagrees with their file.
    SomePaths m_unsigned;
    SomePaths m_unpinned;
    SomePaths m_emptied;
    SomePaths m_ambiguous; ///< Applications whose files have warnings.
};

QByteArray explainTextReferences(const NodeContext &node)
{
    if (hasSecrets(node))
        return "it has no pin. If it means a secret, store that, and then run nesoi apply.";
    return QByteArray("this node cannot store secrets. ") + adviceWithoutSecrets;
}

/// interruption: receives why the reader gets no more input.
ExportReader Import::openReader(const Spool &file, std::optional<Problem> &interruption)
{
    const auto input = [this, &file, &interruption, position = qint64(0)]() mutable {
        const auto bytes = file.read(position);
        interruption = bytes ? m_pass.advance(position, file.size()) : bytes.error();
        if (!interruption) // The buffer grows, and an entry that is no resource is parsed without a visit.
            interruption = m_pass.memory().prepare(4 * std::exchange(m_bufferedBytes, m_bufferedBytes + bytes->size()));
        position += interruption ? 0 : bytes->size();
        return interruption ? QByteArray() : *bytes;
    };
    return {input, std::max(maxImportedBytes, 4 * m_node.budget.limits.maxBody)};
}

std::optional<Problem> Import::read(const Spool &file)
{
    std::optional<Problem> interruption;
    ExportReader reader = openReader(file, interruption);
    if (m_pass.phase() != Pass::Phase::Checking)
        reader.skipDuplicateCheck();
    const auto error = reader.read([&](const QByteArray &path, QByteArrayView text) -> std::optional<ExportError> {
        m_bufferedBytes = 0;
        if (m_pass.phase() == Pass::Phase::Schemas && !path.startsWith("/app/"))
            return std::nullopt;
        if (const auto problem = reserve(path, text))
            return ExportError{*problem};
        auto change = parse(path, text);
        if (!change) {
            const auto syntax = reader.checkSyntax(maxStoredDepth);
            return syntax ? *syntax : ExportError{inFile(change.error(), path)};
        }
        const auto problem = change->changesContent() ? write(*std::move(change)) : std::nullopt;
        return problem ? std::optional(ExportError{*problem}) : std::nullopt;
    });
    if (interruption || error)
        return interruption ? interruption : error->problem;
    // Compat(0.1.0): An export may contain what such a node has stored unchecked.
    if (!m_mismatches.isEmpty())
        m_pass.warn("file-mismatch",
                    "`config` and `config_file` disagree in " + m_mismatches.toText()
                        + ", so programs get `config` instead of the file. To import a changed file, edit `text` and "
                          "remove `config`.");
    if (!m_ambiguous.isEmpty())
        m_pass.warn("ambiguous-files",
                    "Programs may read the files of " + m_ambiguous.toText()
                        + " differently than Nesoi does. To see the lines, store them again with nesoi put.");
    if (!m_emptied.isEmpty())
        m_pass.warn("no-keys",
                    "The file removes all keys from the configuration of " + m_emptied.toText()
                        + ". Once it is imported, nesoi undo brings them back.");
    if (!m_unpinned.isEmpty())
        m_pass.warn("text-reference",
                    "The programs of " + m_unpinned.toText() + " get a reference as ordinary text, because "
                        + explainTextReferences(m_node));
    if (!m_unsigned.isEmpty())
        m_pass.warn("unsigned-hooks",
                    "An export has no secrets, so notifications of " + m_unsigned.toText()
                        + " are not signed, have no Authorization header, or for a chat service are not sent. Set new "
                          "secrets or addresses, or restore a backup.");
    if (const QByteArray gaps = reader.member("gaps").text; !gaps.isEmpty() && gaps != "[]")
        m_pass.warn("incomplete-file", "The file is incomplete: its field `gaps` lists what is missing.");
    return std::nullopt;
}

std::optional<Problem> Import::reserve(const QByteArray &key, QByteArrayView text)
{
    TransferMemory &memory = m_pass.memory();
    if (auto problem
        = m_pass.phase() == Pass::Phase::Checking ? memory.keep(TransferMemory::bytesOfPath) : std::nullopt)
        return problem;
    // The syntax is checked even if the key is no path.
    const ResourcePath path = ResourcePath::fromRecordText(key).value_or(ResourcePath::applications());
    return memory.prepare(path, text, m_pass.hasSchemaFor(path));
}

/// Returns the write of a resource with its pins, unless it is stored as it is.
Result<PendingWrite, Problem> Import::parse(const QByteArray &key, QByteArrayView text)
{
    const auto path = ResourcePath::fromRecordText(key);
    if (!path || !path->traits().isExported)
        return Problem{400, "bad-export",
                       "Only applications, schemas, hosts, their maintenance and web-hooks can be imported."};
    PendingWrite change = m_pass.begin({.document = {*path, {}}});
    if (auto problem = change.check(PendingWrite::Stage::Path))
        return *std::move(problem);
    const QByteArray writable = writableText(m_node.store, *path, text.toByteArray());
    if (path->kind() == ResourceKind::Hook && writable != text)
        m_unsigned.add(key);
    auto document = parseBody(m_node, *path, writable, storedLimits);
    if (!document)
        return document.error();
    change.request.document = *std::move(document);
    if (auto problem = change.check(PendingWrite::Stage::Kind))
        return *std::move(problem);
    if (!change.changesContent())
        return change;
    if (change.access && !change.access->rules.areOfAdministrator()) { // It must not get around the limits of a PUT.
        DocumentLimits limits = documentLimits(m_node);
        limits.acceptsMismatch = true;
        if (const auto limited = parseBody(m_node, *path, writable, limits); !limited) {
            Problem problem = limited.error();
            problem.detail += " An administrator can import it as it is.";
            return problem;
        }
    }
    auto problem = change.check(PendingWrite::Stage::Pins);
    if (!problem)
        return change;
    if (problem->type == "no-secret" || problem->type == "secret-destroyed")
        problem->detail += " To use the versions of this cluster, store each secret first, and then remove "
                           "`nesoi_secrets` from the file.";
    return *std::move(problem);
}

std::optional<Problem> Import::write(PendingWrite &&change)
{
    if (m_pass.phase() == Pass::Phase::Schemas) // That pass has no report.
        return m_pass.write(std::move(change));
    Document &document = change.request.document;
    const ResourcePath path = document.path;
    // Compat(0.1.0): These nodes did not check files.
    if (path.kind() == ResourceKind::Application && hasFileMismatch(document.text))
        m_mismatches.add(path.text());
    if (path.kind() == ResourceKind::Application && hasWarnings(document, change.access))
        m_ambiguous.add(path.text());
    if (path.kind() == ResourceKind::Application && hasUnpinnedReference(document.text))
        m_unpinned.add(path.text());
    if (path.kind() == ResourceKind::Application && removesAllKeys(m_node.store, document))
        m_emptied.add(path.text());
    if (auto problem = m_pass.list(path.text(), m_node.store.holds(path) ? "replaced" : "created"))
        return problem;
    return m_pass.write(std::move(change));
}

bool Import::hasWarnings(Document &application, const TokenPointer &access) const
{
    // An import parses a file only if the document lacks its values.
    auto stored = !application.parsedFile && application.text.contains("nesoi_file") ? storedFile(application.text)
                                                                                     : std::nullopt;
    if (stored && stored->source == EffectiveFile::Source::File) {
        if (auto source = parseSource(stored->file.format, stored->file.text))
            application.parsedFile
                = std::make_shared<const ParsedFile>(ParsedFile{std::move(stored->file), *std::move(source)});
    }
    const RecordPointer schema = findReadableSchema(m_node.store, access, application.path);
    return !takeWarnings(application, schema ? schema->body() : QByteArrayView()).empty();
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
    const auto read = [&node = call.node](Spool &file, Pass &pass) { return Import(node, pass).read(file); };
    return call.worker.transfers.begin(call, PendingWrite::Way::Import, read);
}

} // namespace nesoi
