// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/application.h"
#include "resource/schemaviolations.h"
#include "rest/access/accesscontrol.h"
#include "rest/schemas/schemachecker.h"
#include "rest/transfer/transfers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/pinning.h"
#include "store/exportreader.h"

#include <map>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

/// Of the text of a resource in a file. No release has stored a larger one with its default settings.
constexpr qint64 maxImportedBytes = 96 * 1024 * 1024;

using ImportedSchemas = std::map<ResourcePath, Document>; ///< Those that differ from the stored ones.

/// One pass over an exported file.
///
/// Schemas judge the state after the import. So the first pass reads the file once more if any schema matters, and the
/// second pass writes the schemas last.
class Import
{
public:
    /// The first pass fills `schemas` and `unchecked`.
    Import(const NodeContext &node, TokenPointer access, Pass &pass, ImportedSchemas &schemas, SomePaths &unchecked)
        : m_node(node)
        , m_access(std::move(access))
        , m_pass(pass)
        , m_schemas(schemas)
        , m_unchecked(unchecked)
    {
    }

    [[nodiscard]] std::optional<Problem> read(const Spool &file);

private:
    [[nodiscard]] ExportReader openReader(const Spool &file, std::optional<Problem> &interruption);
    [[nodiscard]] std::optional<Problem> readResources(const Spool &file);
    [[nodiscard]] std::optional<Problem> checkSchemas(const Spool &file);
    [[nodiscard]] std::optional<Problem> checkSchema(const SchemaCheck &check, const ResourcePath &inFileAt);
    [[nodiscard]] SchemaCheck checkOf(const Document &document) const;
    [[nodiscard]] std::optional<Problem> writeSchemas();
    [[nodiscard]] std::optional<Problem> writeChecked(Document &&document);
    [[nodiscard]] Result<Document, Problem> parse(const QByteArray &key, QByteArrayView text);
    [[nodiscard]] Result<Document, Problem> parseUnpinned(const QByteArray &key, QByteArrayView text);
    [[nodiscard]] std::optional<Problem> write(Document &&document);
    [[nodiscard]] bool hasWarnings(Document &application) const;
    [[nodiscard]] bool isStored(const Document &document) const;

    const NodeContext &m_node;
    const TokenPointer m_access;
    Pass &m_pass;
    ImportedSchemas &m_schemas;
    SomePaths &m_unchecked; ///< Applications to which the rules of their schemas do not apply.
    bool m_changesCheckedApplication = false; ///< One that has a stored schema.
    SomePaths m_mismatches; // Compat(0.1.0): Applications whose `config` disagrees with their file.
    SomePaths m_unsigned;
    SomePaths m_unpinned;
    SomePaths m_ambiguous; ///< Applications whose files have warnings.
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
    if (auto problem = readResources(file))
        return problem;
    const bool needsCheck = m_changesCheckedApplication || !m_schemas.empty();
    if (auto problem = m_pass.isWriting() ? writeSchemas() : needsCheck ? checkSchemas(file) : std::nullopt)
        return problem;
    if (!m_unchecked.isEmpty())
        m_pass.warn("The schema's rules for keys did not apply to " + m_unchecked.toText()
                    + R"(, because `config` is no object. Add "type": "object" to the schema.)");
    return std::nullopt;
}

/// interruption: receives why the reader gets no more input.
ExportReader Import::openReader(const Spool &file, std::optional<Problem> &interruption)
{
    const auto input = [this, &file, &interruption, position = qint64(0)]() mutable {
        const auto bytes = file.read(position);
        interruption = bytes ? m_pass.advance(position, file.size()) : bytes.error();
        position += interruption ? 0 : bytes->size();
        return interruption ? QByteArray() : *bytes;
    };
    return {input, std::max(maxImportedBytes, 4 * m_node.budget.limits.maxBody)};
}

std::optional<Problem> Import::readResources(const Spool &file)
{
    std::optional<Problem> interruption;
    ExportReader reader = openReader(file, interruption);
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
    // Compat(0.1.0): An export may contain what such a node has stored unchecked.
    if (!m_mismatches.isEmpty())
        m_pass.warn("`config` and `config_file` disagree in " + m_mismatches.toText()
                    + ", so programs get `config` instead of the file. To import a changed file, edit `text` and "
                      "remove `config`.");
    if (!m_ambiguous.isEmpty())
        m_pass.warn("Programs may read the files of " + m_ambiguous.toText()
                    + " differently than Nesoi does. To see the lines, store them again with nesoi put.");
    if (!m_unpinned.isEmpty())
        m_pass.warn("The programs of " + m_unpinned.toText()
                    + " get a reference as ordinary text, because it has no pin. If it means a secret, store that, and "
                      "then run nesoi apply.");
    if (!m_unsigned.isEmpty())
        m_pass.warn(
            "An export has no secrets, so notifications of " + m_unsigned.toText()
            + " are not signed, or for a chat service not sent. Set new secrets or addresses, or restore a backup.");
    if (const QByteArray gaps = reader.member("gaps").text; !gaps.isEmpty() && gaps != "[]")
        m_pass.warn("The file is incomplete: its field `gaps` lists what is missing.");
    return std::nullopt;
}

std::optional<Problem> Import::checkSchemas(const Spool &file)
{
    std::optional<Problem> interruption;
    ExportReader reader = openReader(file, interruption);
    reader.skipDuplicateCheck();
    ImportedSchemas unchecked = m_schemas;
    const auto error = reader.read([&](const QByteArray &key, QByteArrayView text) -> std::optional<ExportError> {
        const ResourcePath path = *ResourcePath::fromRecordText(key);
        if (path.kind() != ResourceKind::Application)
            return std::nullopt;
        const auto application = parse(key, text);
        if (!application)
            return ExportError{inFile(application.error(), key)};
        if (isStored(*application))
            return std::nullopt;
        const auto schema = unchecked.extract(path.part(ResourceKind::Schema));
        const auto problem
            = checkSchema(schema ? SchemaCheck::ofPair(schema.mapped(), *application) : checkOf(*application), path);
        return problem ? std::optional(ExportError{*problem}) : std::nullopt;
    });
    if (interruption || error)
        return interruption ? interruption : error->problem;
    for (const auto &[path, schema] : unchecked) {
        if (auto problem = checkSchema(checkOf(schema), path))
            return problem;
    }
    return std::nullopt;
}

/// inFileAt: the resource that a violation names.
std::optional<Problem> Import::checkSchema(const SchemaCheck &check, const ResourcePath &inFileAt)
{
    const auto problem = m_node.schemaChecker->run(check, SchemaChecker::Effort::Full);
    if (problem)
        return inFile(*problem, problem->type == "bad-schema" ? check.path.text() : inFileAt.text());
    if (!check.counterparts.empty() && !check.hasHiddenCounterpart) {
        const QByteArrayView other = check.counterparts.front()->body();
        if (check.isOfSchema() ? warnOfSkippedRules(check.text, other) : warnOfSkippedRules(other, check.text))
            m_unchecked.add((check.isOfSchema() ? check.path.subject() : check.path).text());
    }
    return m_pass.checkCancelled();
}

SchemaCheck Import::checkOf(const Document &document) const
{
    return SchemaCheck::of(document, m_node.store, hasHiddenCounterpart(m_access, document.path));
}

std::optional<Problem> Import::writeSchemas()
{
    if (auto problem = m_pass.flush())
        return problem;
    for (const auto &[path, schema] : m_schemas) {
        if (auto problem = isStored(schema) ? std::nullopt : writeChecked(Document(schema)))
            return problem;
    }
    return std::nullopt;
}

/// Checks once more, because other clients may have written since the first pass.
std::optional<Problem> Import::writeChecked(Document &&document)
{
    WriteRequest request{.document = std::move(document)};
    request.hasHiddenCounterpart = hasHiddenCounterpart(m_access, request.document.path);
    if (const auto problem = m_node.schemaChecker->prepare(request))
        return inFile(*problem, request.document.path.text());
    const auto problem = m_pass.checkCancelled();
    return problem ? problem : m_pass.write(std::move(request));
}

Result<Document, Problem> Import::parse(const QByteArray &key, QByteArrayView text)
{
    auto document = parseUnpinned(key, text);
    if (!document || document->path.kind() != ResourceKind::Application || !mentionsSecrets(document->text)
        || isStored(*document))
        return document;
    const RecordPointer base = m_node.store.find(document->path);
    document = pinApplication(m_node, *std::move(document), base,
                              {.isLenient = true, .ignoresOldInstances = m_pass.isEmergency()});
    if (document || (document.error().type != "no-secret" && document.error().type != "secret-destroyed"))
        return document;
    Problem problem = document.error();
    problem.detail += " To use the versions of this cluster, store each secret first, and then remove `nesoi_secrets` "
                      "from the file.";
    return problem;
}

Result<Document, Problem> Import::parseUnpinned(const QByteArray &key, QByteArrayView text)
{
    const auto path = ResourcePath::fromRecordText(key);
    if (!path || !path->traits().isExported)
        return Problem{400, "bad-export",
                       "Only applications, schemas, hosts, their maintenance and web-hooks can be imported."};
    const auto missing = m_access ? missingRightToPut(m_access->rules, *path) : std::nullopt;
    if (missing)
        return forbidden(*m_access, *missing);
    if (auto problem = checkLevelFor(m_node, *path))
        return *std::move(problem);
    const QByteArray writable = writableText(m_node.store, *path, text.toByteArray());
    if (path->kind() == ResourceKind::Hook && writable != text)
        m_unsigned.add(key);
    auto document = parseBody(m_node, *path, writable, storedLimits);
    const bool isAdministrator = !m_access || m_access->rules.areOfAdministrator();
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
    // Compat(0.1.0): These nodes did not check files.
    if (path.kind() == ResourceKind::Application && hasFileMismatch(document.text))
        m_mismatches.add(path.text());
    if (path.kind() == ResourceKind::Application && hasWarnings(document))
        m_ambiguous.add(path.text());
    if (path.kind() == ResourceKind::Application && hasUnpinnedReference(document.text) && hasSecrets(m_node))
        m_unpinned.add(path.text());
    if (auto problem = m_pass.list(path.text(), m_node.store.holds(path) ? "replaced" : "created"))
        return problem;
    if (path.kind() == ResourceKind::Schema) {
        m_schemas.insert_or_assign(path, document);
        if (m_pass.isWriting())
            return std::nullopt;
    } else if (path.kind() == ResourceKind::Application) {
        const ResourcePath schema = path.part(ResourceKind::Schema);
        if (!m_pass.isWriting())
            m_changesCheckedApplication = m_changesCheckedApplication || m_node.store.holds(schema);
        else if (!m_schemas.contains(schema))
            return writeChecked(std::move(document));
    }
    return m_pass.write({.document = std::move(document)});
}

bool Import::hasWarnings(Document &application) const
{
    // An import parses a file only if the document lacks its values.
    auto stored = !application.parsedFile && application.text.contains("nesoi_file") ? storedFile(application.text)
                                                                                     : std::nullopt;
    if (stored && stored->source == EffectiveFile::Source::File) {
        if (auto source = parseSource(stored->file.format, stored->file.text))
            application.parsedFile
                = std::make_shared<const ParsedFile>(ParsedFile{std::move(stored->file), *std::move(source)});
    }
    const RecordPointer schema = findReadableSchema(m_node.store, m_access, application.path);
    return !takeWarnings(application, schema ? schema->body() : QByteArrayView()).empty();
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
    const auto read = [&node = call.node, access = call.access, schemas = std::make_shared<ImportedSchemas>(),
                       unchecked = std::make_shared<SomePaths>()](Spool &file, Pass &pass) {
        return Import(node, access, pass, *schemas, *unchecked).read(file);
    };
    return call.worker.transfers.begin(call, read);
}

} // namespace nesoi
