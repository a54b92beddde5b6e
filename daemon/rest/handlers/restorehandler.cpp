// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"
#include "logging.h"
#include "resource/pathfilter.h"
#include "resource/token.h"
#include "rest/streams/eventfilter.h"
#include "rest/transfer/restoredsecrets.h"
#include "rest/transfer/transfers.h"
#include "rollout/requests/policyrules.h"
#include "storage/backupfile.h"
#include "store/expiryindex.h"
#include "store/exportdocument.h"
#include "store/keepalive.h"
#include "store/revocation.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// What a client has asked for.
struct RestoreOptions {
    std::vector<QByteArray> paths; ///< As the client has named them.
    std::vector<QByteArray> withBelow; ///< withAllBelow() these.
    bool prunes = false;
    QByteArray client{}; ///< For the log, because records that return as they are do not name it.
    bool listsDocuments = false;
};

/// One pass over a backup.
///
/// If the cluster knows nothing newer than a record of the backup, the record returns as it is, with its time and its
/// entity tag. Otherwise its text is written again, so that it wins against later changes and deletions.
class Restore
{
public:
    Restore(const NodeContext &node, const RestoreOptions &options, RestoredSecrets &secrets, Pass &pass)
        : m_node(node)
        , m_options(options)
        , m_secrets(secrets)
        , m_pass(pass)
    {
        for (const QByteArray &path : options.paths)
            m_unmatched.push_back(withAllBelow({path}));
    }

    [[nodiscard]] std::optional<Problem> read(Spool &file);

private:
    [[nodiscard]] std::optional<Problem> visit(const RecordPointer &record);
    [[nodiscard]] std::optional<Problem> reserve(const Record &record);
    void visitSecret(const RecordPointer &record);
    [[nodiscard]] std::optional<Problem> restoreDeletion(const RecordPointer &record, const RecordPointer &current);
    [[nodiscard]] std::optional<Problem> restoreApplication(const RecordPointer &record, const RecordPointer &current);
    [[nodiscard]] std::optional<Problem> restoreValue(const RecordPointer &record, const RecordPointer &current,
                                                      bool isEdited = false);
    [[nodiscard]] std::optional<Problem> list(const Record &record, QByteArrayView change);
    [[nodiscard]] std::optional<Problem> noteLoss(const Record &unknown);
    [[nodiscard]] std::optional<Problem> handleOthers();

    const NodeContext &m_node;
    const RestoreOptions &m_options;
    RestoredSecrets &m_secrets;
    Pass &m_pass;
    qint64 m_rows = 0;
    qint64 m_roomForDocuments = qint64(64) << 20; ///< A client keeps them in memory.
    QByteArray m_lastPath;
    qint64 m_reservedForPaths = 0; ///< For m_present and RestoredSecrets.
    QSet<size_t> m_present; ///< Hashes of the selected paths that the backup decides.
    std::vector<std::vector<QByteArray>> m_unmatched; ///< For each path that has selected nothing yet: its filter.
    BackupNotes m_notes;
    /// The cluster has never seen an earlier change. Nothing once a record from before that time was found.
    std::optional<HybridTime> m_clusterOldest = m_node.writer.historyBounds().oldest;
    bool m_hasSkippedTokens = false;
    bool m_hasSkippedSecrets = false;
};

std::optional<qint64> ttlOf(const Record &record)
{
    return record.pathKind() == ResourceKind::Host ? lifetimeOf(record.body()).ttl : std::nullopt;
}

/// Returns whether the cluster has deleted the secret of a token. current: later than the record.
bool isRevoked(const Record &token, const Record &current)
{
    const auto then = parseToken(token.body());
    const auto now = current.isTombstone() ? std::nullopt : parseToken(current.body());
    return !then || !now || then->hash != now->hash;
}

/// Returns the write of a record's text with a new time.
WriteRequest writeAgain(const Record &record, const Record &current)
{
    constexpr qsizetype quotedTimeSize = 28;
    Document document{record.path(), record.body().toByteArray()};
    const QByteArrayView time = topLevelMember(document.text, "updated_at");
    if (time.size() == quotedTimeSize && record.pathKind() != ResourceKind::Schema)
        document.updatedAtOffset = time.data() - document.text.constData() + 1;
    WriteRequest request{.document = std::move(document)};
    if (record.traits().hasIssuedSecret) // It must not return if it is deleted meanwhile.
        request.precondition.ifMatch = EntityTagList::parse(entityTag(current));
    return request;
}

std::optional<Problem> Restore::read(Spool &file)
{
    const auto beginning = file.read(0);
    if (beginning && !beginning->startsWith("SQLite format 3"))
        return Problem{400, "bad-backup",
                       "Send a backup, which is an SQLite file. For an export, use `nesoi import` or POST /import."};
    const auto name = file.fileName();
    if (!name)
        return name.error();
    if (m_pass.isWriting())
        qCInfo(lcStorage, "Restoring a backup of %lld bytes for %s.", file.size(), m_options.client.constData());
    std::optional<Problem> problem = m_secrets.begin(m_pass);
    if (problem)
        return problem;
    const auto error = readBackup(
        *name,
        [&](const RecordPointer &record) {
            problem = m_pass.advance(++m_rows);
            if (!problem)
                problem = reserve(*record);
            if (record->pathKind() == ResourceKind::SecretVersion)
                visitSecret(record);
            else if (!problem && isRestorable(*record) && anySelects(m_options.withBelow, *record))
                problem = visit(record);
            return !problem;
        },
        &m_notes);
    if (problem || error)
        return problem ? *problem : Problem{400, "bad-backup", error->sentence.toUtf8()};
    if (m_rows == 0)
        return Problem{400, "bad-backup", emptyBackupSentence};
    if (!m_unmatched.empty())
        return Problem{404, "not-found",
                       "The backup has nothing at " + m_unmatched.front().front()
                           + ": check the path, or use another backup."};
    if (m_hasSkippedTokens)
        m_pass.warn("no-cluster-key", "Tokens are left out, because this node has no cluster key.");
    if (m_hasSkippedSecrets)
        m_pass.warn("no-cluster-key", "Secrets are left out, because this node has no cluster key.");
    problem = m_secrets.end(m_pass);
    return problem ? problem : handleOthers();
}

/// Reserves what the records so far have made this object keep, and the copies of the next one.
std::optional<Problem> Restore::reserve(const Record &record)
{
    if (m_pass.phase() != Pass::Phase::Checking)
        return std::nullopt;
    const qint64 kept = m_present.size() * TransferMemory::bytesOfPath + m_secrets.keptBytes();
    const auto problem = m_pass.memory().keep(kept - std::exchange(m_reservedForPaths, kept));
    return problem ? problem : m_pass.memory().prepare(4 * record.body().size());
}

/// A version is not listed, so anySelects() would select it only by its own path.
void Restore::visitSecret(const RecordPointer &record)
{
    const auto selects = [path = record->pathText()](const std::vector<QByteArray> &filter) {
        return std::ranges::any_of(
            filter, [path](const QByteArray &one) { return one.endsWith('/') ? path.startsWith(one) : path == one; });
    };
    std::erase_if(m_unmatched, selects);
    if (!m_node.tokens.isOpen())
        m_secrets.visitVersion(record, selects(m_options.withBelow), m_pass);
    else if (!record->isTombstone() && selects(m_options.withBelow))
        m_hasSkippedSecrets = true;
}

/// Takes the records of a path, the newest first.
std::optional<Problem> Restore::visit(const RecordPointer &record)
{
    std::erase_if(m_unmatched, [&record](const auto &filter) { return anySelects(filter, *record); });
    if (record->traits().needsClusterKey && m_node.tokens.isOpen()) {
        m_hasSkippedTokens = m_hasSkippedTokens || !record->isTombstone();
        return std::nullopt;
    }
    if (record->pathText() != m_lastPath) {
        m_lastPath = record->pathText().toByteArray();
        const RecordPointer current = m_node.store.findIncludingTombstone(record->path());
        if (auto problem = current ? std::nullopt : noteLoss(*record))
            return problem;
        if (!record->traits().isKnown) // Only its own version can tell what writing it again would mean.
            return !current || supersedes(*record, *current) ? m_pass.merge(record) : std::nullopt;
        auto problem = record->isTombstone()                  ? restoreDeletion(record, current)
            : record->pathKind() == ResourceKind::Application ? restoreApplication(record, current)
                                                              : restoreValue(record, current);
        if (problem || !current || !supersedes(*current, *record))
            return problem;
    }
    // An old version of a token may show that a secret was deleted. It replaces nothing.
    if (auto problem = record->traits().hasIssuedSecret && m_pass.isWriting() ? m_pass.merge(record) : std::nullopt)
        return problem;
    return record->isRefresh() ? std::nullopt : m_pass.addHistory(record);
}

std::optional<Problem> Restore::restoreDeletion(const RecordPointer &record, const RecordPointer &current)
{
    if (current && !supersedes(*record, *current))
        return std::nullopt;
    if (!current || current->isTombstone())
        return m_pass.merge(record);
    if (!record->traits().hasIssuedSecret)
        return std::nullopt; // handleOthers() decides.
    m_present.insert(qHash(record->pathText()));
    const auto problem = m_pass.list(record->pathText(), "deleted");
    return problem ? problem : m_pass.merge(record);
}

std::optional<Problem> Restore::restoreApplication(const RecordPointer &record, const RecordPointer &current)
{
    const auto pinned = m_secrets.visitApplication(record, current);
    return pinned ? restoreValue(*pinned, current, *pinned != record) : pinned.error();
}

/// isEdited: the text is not that of the backup, so it needs a new time.
std::optional<Problem> Restore::restoreValue(const RecordPointer &record, const RecordPointer &current, bool isEdited)
{
    const ResourcePath path = record->path();
    m_present.insert(qHash(record->pathText()));
    const bool exists = current && !current->isTombstone();
    const bool isNewer = !current || (!isEdited && supersedes(*record, *current));
    if (exists && haveSameContent(path, current->body(), record->body())) {
        m_pass.noteUnchanged(path);
        return isNewer ? m_pass.merge(record) : std::nullopt;
    }

    if (auto problem = m_pass.memory().prepare(path, record->body(), false))
        return problem;
    if (const auto error = checkRestoredText(*record))
        return Problem{400, "bad-backup", error->sentence.toUtf8()};
    const std::optional<qint64> ttl = ttlOf(*record);
    const bool isExpired = ttl && record->updatedAt().toMicroseconds() + *ttl < m_node.liveness.now();
    const QByteArrayView change = isExpired ? "expired" : exists ? "replaced" : "created";
    // A protected application is always written again, so that its history shows the mark.
    const auto isAlive = [this](const ResourcePath &host) { return m_node.liveness.isAlive(host); };
    if (policyOfUntestedCreation(m_node.store, isAlive, path)) {
        const auto problem = list(*record, change);
        return problem ? problem : m_pass.write(m_pass.begin(writeAgain(*record, *record)));
    }
    if (!current || (isNewer && !enforcePolicy(m_node.store, *record))) {
        const auto problem = list(*record, isSecretRevoked(m_node.store, *record) ? "revoked" : change);
        // Without the mark, the host would be alive until the next expiry, and on a new node for a whole ttl.
        return problem ? problem : m_pass.merge(isExpired ? markExpired(*record, 0) : record);
    }
    if (record->traits().hasIssuedSecret && isRevoked(*record, *current))
        return m_pass.list(path.text(), "revoked");
    if (exists && ttlOf(*current) && m_node.liveness.isAlive(path)) // Its instance knows better.
        return m_pass.list(path.text(), "kept");
    const auto problem = list(*record, change);
    return problem || isExpired ? problem : m_pass.write(m_pass.begin(writeAgain(*record, *current)));
}

/// Lists a record of the backup. Its text is needed to show what it replaces, and that of a schema to mask secrets.
std::optional<Problem> Restore::list(const Record &record, QByteArrayView change)
{
    const bool isNeeded = record.pathKind() == ResourceKind::Schema
        || ((record.pathKind() == ResourceKind::Application || record.pathKind() == ResourceKind::Policy)
            && change == "replaced");
    // A schema has priority: without it, the client would show the secrets of its application.
    const bool isSent = m_options.listsDocuments && isNeeded && !m_pass.isWriting()
        && (record.body().size() <= m_roomForDocuments || record.pathKind() == ResourceKind::Schema);
    m_roomForDocuments -= isSent ? record.body().size() : 0;
    return m_pass.list(record.pathText(), change, isSent ? record.body() : QByteArrayView());
}

/// If the backup is from before the first change that the cluster knows, the history in between is lost.
std::optional<Problem> Restore::noteLoss(const Record &unknown)
{
    if (!m_clusterOldest || unknown.changedAt >= *m_clusterOldest)
        return std::nullopt;
    m_clusterOldest.reset();
    HistoryBounds bounds = m_notes.boundsAfterLoss(HybridTime::fromMicroseconds(m_node.liveness.now()));
    if (m_options.paths.front() != "/")
        bounds.lostAfter = {};
    return m_pass.mergeBounds(bounds);
}

/// Lists or deletes the resources that the backup lacks.
std::optional<Problem> Restore::handleOthers()
{
    for (ExportRecords all(m_node.store, m_options.withBelow); !all.isEmpty();) {
        const RecordPointer record = all.takeFirst();
        auto problem = m_pass.advance(m_rows);
        if (!problem && record && !m_present.contains(qHash(record->pathText()))) {
            const bool isDeleted = m_options.prunes && !(ttlOf(*record) && m_node.liveness.isAlive(record->path()));
            problem = m_pass.list(record->pathText(), isDeleted ? "deleted" : "kept");
            if (!problem && isDeleted)
                problem = m_pass.write(m_pass.begin({WriteRequest::Operation::Delete, {record->path(), {}}}));
        }
        if (problem)
            return problem;
    }
    for (const ResourcePath &neverPruned :
         {ResourcePath::policies(), ResourcePath::allPrefixHooks(), ResourcePath::tokens()}) {
        for (const RecordPointer &one : m_node.store.members(neverPruned, {}).records) {
            const bool isOther = anySelects(m_options.withBelow, *one) && !m_present.contains(qHash(one->pathText()));
            if (auto problem = isOther ? m_pass.list(one->pathText(), "kept") : std::nullopt)
                return problem;
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<Response> postRestore(const ApiCall &call)
{
    const auto isKnown = [](const auto &parameter) {
        return parameter.first == "path" || parameter.first == "dry_run" || parameter.first == "prune"
            || parameter.first == "copies" || parameter.first == "ignore_lost_secrets";
    };
    if (!std::ranges::all_of(call.target.query, isKnown)) // A misspelt one would write more than the client expects.
        return Response::of(
            {400, "bad-query",
             "A restore has only the parameters ?path, ?dry_run, ?prune, ?ignore_lost_secrets and ?copies."});
    const auto filter = EventFilter::of(call.target);
    const auto prunes = call.target.flag("prune");
    if (!filter || !prunes)
        return Response::of(filter ? prunes.error() : filter.error());
    const auto ignoresLost = call.target.flag("ignore_lost_secrets");
    if (!ignoresLost)
        return Response::of(ignoresLost.error());
    if (!call.node.gossip.view()->isReady) // It may not know yet what was deleted.
        return Response::refusal(
            {503, "starting",
             "This node has not compared its data with another node yet: ask another one, or try again in a second."});
    // Compat(0.2.0): This is a header, because these nodes refuse unknown parameters after the whole upload.
    const bool listsDocuments = call.request.field("Prefer").value_or(QByteArray()).contains("return=representation");
    const RestoreOptions options{filter->paths, withAllBelow(filter->paths), *prunes, call.client(), listsDocuments};
    const auto secrets = std::make_shared<RestoredSecrets>(call.node, *ignoresLost);
    const auto read = [&node = call.node, options, secrets](Spool &file, Pass &pass) {
        return Restore(node, options, *secrets, pass).read(file);
    };
    return call.worker.transfers.begin(call, PendingWrite::Way::Restore, read);
}

} // namespace nesoi
