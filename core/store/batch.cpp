// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/batch.h"

#include "resource/token.h"
#include "store/expiryindex.h"
#include "store/keepalive.h"
#include "store/recordfields.h"
#include "store/revocation.h"
#include "store/rotation.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qsizetype updatedAtSize = 26; ///< Document::stamp().
constexpr char reasonDropped[] = "The reason was not stored, because the storage or the token's quota is full.";

Problem nothingToDelete(const ResourcePath &path)
{
    return {404, "not-found", path.text() + " does not exist, so it cannot be deleted."};
}

Problem conflict(const ResourcePath &path)
{
    return {409, "conflict", path.text() + " already exists: use PUT to replace it, or choose another name."};
}

Problem tokensNotAccepted()
{
    return {403, "open-mode",
            "This node runs in open mode, in which every client may do everything and tokens have no effect: start the "
            "nodes with a cluster key first."};
}

bool acceptsKind(const Batch::Context &context, const KindTraits &traits)
{
    return context.acceptsTokens || !traits.needsClusterKey
        || (context.acceptsOpenSecrets && traits.kind == ResourceKind::SecretVersion);
}

/// Returns whether two texts are equal except for updated_at.
bool saySame(const Document &document, QByteArrayView text)
{
    const qsizetype begin = document.updatedAtOffset;
    const qsizetype end = begin + updatedAtSize;
    const QByteArrayView other = document.text;
    return other.size() == text.size() && other.first(begin) == text.first(begin)
        && other.sliced(end) == text.sliced(end);
}

/// Returns whether a host was alive at this time, judging only by its record.
bool isWithinTtl(const Record &host, HybridTime time)
{
    if (isKeptAlive(host) || isMarkedExpired(host)) // Its latest keep-alives may have been lost in a crash.
        return isKeptAlive(host);
    const std::optional<qint64> ttl = lifetimeOf(host.body()).ttl;
    return !ttl || time.toMicroseconds() - host.time.toMicroseconds() <= *ttl;
}

/// Returns the kind of a tombstone that replaces this record at a client's request.
Record::Kind tombstoneOf(const Record &deleted)
{
    if (deleted.pathKind() == ResourcePath::Kind::Health) // If it came back, it would have expired.
        return Record::Kind::ShortLivedTombstone;
    if (deleted.pathKind() != ResourcePath::Kind::Host)
        return Record::Kind::Tombstone;
    const Lifetime life = lifetimeOf(deleted.body());
    return life.ttl && life.reap ? Record::Kind::ShortLivedTombstone : Record::Kind::Tombstone;
}

/// Returns whether the request writes the same content that the current record of a host has.
bool repeatsHost(const WriteRequest &request, const RecordPointer &current)
{
    const Document &document = request.document;
    return request.operation == WriteRequest::Operation::Put && document.path.kind() == ResourcePath::Kind::Host
        && current && saySame(document, current->body());
}

/// Gives the document of a token the present secret if it keeps that. Returns the previous secrets that it gets.
std::vector<PreviousSecret> passOnSecrets(WriteRequest &request, const Record &token, HybridTime time)
{
    if (request.overlap)
        return previousSecretsAfterRotation(token, time, *request.overlap);
    keepSecret(request.document.text, token.body());
    return editKeepsSecret(request.document.text, token.body()) ? previousSecretsOf(token)
                                                                : std::vector<PreviousSecret>();
}

WritePurpose purposeOfWrite(const Document &document, const RecordPointer &current)
{
    constexpr qsizetype maxHostSize = 8192;
    const ResourceKind kind = document.path.kind();
    if (current && kind == ResourceKind::Host && document.text.size() <= maxHostSize)
        return WritePurpose::ReturningInstance;
    const bool isState = kind == ResourceKind::Maintenance
        || (!document.path.traits().isListed && kind != ResourceKind::SecretVersion
            && kind != ResourceKind::PrefixHook);
    return current || isState ? WritePurpose::Change : WritePurpose::NewResource;
}

/// Appends a field of the replaced record, unless the new fields have their own.
void passOnField(RecordTag tag, const Record &replaced, QByteArray &fields)
{
    const QByteArray longer = withRecordField(fields, tag, recordFieldIn(replaced.fields(), tag));
    if (recordFieldIn(fields, tag).isEmpty() && longer.size() <= Record::maxFieldsSize)
        fields = longer;
}

/// Returns the earliest time for the record that replaces another one.
HybridTime earliestAfter(const Record &current, const Document &next)
{
    if (current.pathKind() == ResourceKind::Application && next.ticks == 0)
        return HybridTime::fromMicroseconds(timeOfRevert(current).toMicroseconds() + 1);
    return {current.updatedAt().ticks + 1};
}

/// Returns the earliest time for a health report, or for a host that registers. The later one of the two gives the
/// state of the instance, even if a wrong clock has dated the other one.
HybridTime earliestForInstance(const Batch &batch, const WriteRequest &request, const RecordPointer &current)
{
    const ResourcePath &path = request.document.path;
    const bool isReport = path.kind() == ResourceKind::Health;
    if (request.isDeletion() || (!isReport && path.kind() != ResourceKind::Host) || repeatsHost(request, current))
        return {};
    const RecordPointer other = batch.current(isReport ? path.collection() : path.part(ResourceKind::Health));
    return other && (isReport || !other->isTombstone()) ? HybridTime{other->updatedAt().ticks + 1} : HybridTime();
}

} // namespace

HybridTime timeOfRevert(const Record &application)
{
    return HybridTime::fromMicroseconds(application.time.toMicroseconds() + 1);
}

void sendReplies(std::vector<WriteReply> &&replies)
{
    std::vector<std::pair<WriteListener *, std::vector<WriteOutcome>>> groups; // As many as HTTP workers: few.
    for (WriteReply &reply : replies) {
        auto group = std::find_if(groups.begin(), groups.end(),
                                  [&](const auto &candidate) { return candidate.first == reply.listener; });
        if (group == groups.end())
            group = groups.insert(groups.end(), {reply.listener, {}});
        group->second.push_back(std::move(reply.outcome));
    }
    for (auto &[listener, outcomes] : groups) {
        if (listener)
            listener->written(std::move(outcomes));
    }
}

Problem preconditionFailed(const ResourcePath &path, RefusedRequest request)
{
    const char *owner = request == RefusedRequest::DependentWrite ? "its" : "the request's";
    return {412, "precondition-failed",
            path.text() + " is not in the state that " + owner + " condition asks for: read it again"
                + (request == RefusedRequest::Check ? "." : ", then decide.")};
}

bool isHeartbeat(const WriteRequest &request, const Store &store)
{
    const ResourcePath &path = request.document.path;
    return path.kind() == ResourcePath::Kind::Host && repeatsHost(request, store.find(path));
}

bool onlyRefreshes(const WriteRequest &request, const Store &store)
{
    return isHeartbeat(request, store) && lifetimeOf(request.document.text).ttl;
}

std::vector<RecordPointer> recordsOf(const WriteOutcome &outcome)
{
    if (!outcome.record)
        return {};
    const bool deletes = outcome.record->isTombstone() && outcome.replaced;
    if (const RecordPointer revocation = deletes ? revocationOf(*outcome.replaced, *outcome.record) : RecordPointer())
        return {outcome.record, revocation};
    return {outcome.record};
}

Batch::Batch(const Context &context)
    : m_context(context)
    , m_limits(context.store, context.maxStorage, context.memory, !context.acceptsTokens)
    , m_promised(context.owed)
{
    for (const RecordPointer &record : m_promised)
        add(record);
}

bool Batch::promise(std::span<const RecordPointer> records)
{
    if (m_context.isDiskFailing || !m_context.owed.empty())
        return false;
    m_promised.insert(m_promised.end(), records.begin(), records.end());
    return true;
}

void Batch::add(WriteRequest &&request)
{
    WriteOutcome outcome = decide(request);
    m_replies.push_back({request.listener, std::move(outcome)});
}

void Batch::add(const RecordPointer &record)
{
    if (appendIfNewer(record))
        ++m_merged;
    else
        ++m_stale;
}

void Batch::addDraft(const WriteOutcome &draft)
{
    ++m_writes;
    for (const RecordPointer &record : recordsOf(draft))
        appendIfNewer(record);
}

bool Batch::appendIfNewer(const RecordPointer &record)
{
    m_context.clock.observe(record->time, m_context.now);
    const bool isAccepted = acceptsKind(m_context, record->traits());
    const RecordPointer before = current(record->path());
    if (!isAccepted)
        return false;
    if (before && !supersedes(*record, *before)) {
        if (record->traits().needsClusterKey)
            m_seenBelowTokens.push_back(record);
        return false;
    }
    append(record->copy()); // The row number belongs to this node's data file.
    return true;
}

void Batch::addRevocations(std::span<const RecordPointer> others)
{
    m_seenBelowTokens.insert(m_seenBelowTokens.end(), others.begin(), others.end());
    if (m_seenBelowTokens.empty())
        return;
    for (const RecordPointer &record : deriveRevocations(m_context.store, m_seenBelowTokens)) {
        if (appendIfNewer(record))
            m_derived.push_back(m_owned.back());
    }
}

void Batch::fail(const Problem &problem)
{
    m_records.clear();
    for (WriteReply &reply : m_replies)
        reply.outcome = {.token = reply.outcome.token, .problem = problem};
}

WriteOutcome Batch::decide(WriteRequest &request)
{
    QByteArray fields;
    WriteOutcome outcome = check(request, fields);
    if (request.isDryRun) {
        outcome.newSecret.clear();
        if (!outcome.problem)
            outcome.record = RecordPointer(makeRecord(request, outcome.replaced, std::move(fields)));
        return outcome;
    }
    outcome.decidedBy = request.decidedBy;
    if (outcome.problem) {
        ++m_refused;
        return outcome;
    }
    ++m_writes;
    outcome.copies = std::min(request.copies, 1);
    outcome.record = append(makeRecord(request, outcome.replaced, std::move(fields)));
    m_limits.count(*outcome.record, outcome.replaced);
    return outcome;
}

WriteOutcome Batch::draft(WriteRequest &request)
{
    QByteArray fields;
    WriteOutcome outcome = check(request, fields);
    if (outcome.problem)
        return outcome;
    Record *record = makeRecord(request, outcome.replaced, std::move(fields));
    // A draft may never be stored, so it counts only if it needs more space.
    if (!outcome.replaced || storedSizeOf(*record) > storedSizeOf(*outcome.replaced))
        m_limits.count(*record, outcome.replaced);
    // If the time does not come from the clock, the next write to this path may get it, too.
    if (request.document.ticks != 0
        || (outcome.replaced && record->time == earliestAfter(*outcome.replaced, request.document)))
        record->author = {(record->author.value ^ (m_context.clock.tick(m_context.now).ticks << 1)) | 1};
    outcome.record = RecordPointer(record);
    return outcome;
}

/// Returns the outcome of a write, but for its record. fields: receives those of the record.
WriteOutcome Batch::check(WriteRequest &request, QByteArray &fields)
{
    const RecordPointer before = current(request.document.path);
    const RecordPointer live = before && !before->isTombstone() ? before : RecordPointer();
    if (auto problem = refusal(request, live))
        return {.token = request.token, .problem = std::move(problem), .replaced = before};
    if (request.derivation && (request.derivation->base != live || (request.buildsOnLatest && !live))) {
        auto document = request.derivation->derive(live);
        if (!document)
            return {.token = request.token, .problem = document.error(), .replaced = before};
        request.document = *std::move(document);
    }
    if (auto problem = request.guard ? request.guard(request.document, *this) : std::nullopt)
        return {.token = request.token, .problem = std::move(problem), .replaced = before};
    auto fitting = fitIntoLimits(request, before);
    if (!fitting)
        return {.token = request.token, .problem = fitting.error(), .replaced = before};
    fields = *std::move(fitting);
    const bool losesReason = request.isDeletion() && reasonIn(fields) != reasonIn(request.fields);
    QByteArray newSecret = request.document.newSecret;
    if (live && !newSecret.isEmpty() && !request.overlap && editKeepsSecret(request.document.text, live->body()))
        newSecret.clear();
    return {.token = request.token,
            .created = !live,
            .newSecret = std::move(newSecret),
            .replaced = before,
            .warnings = losesReason ? ApiWarnings{warningOf("reason-dropped", reasonDropped)} : request.warnings};
}

std::optional<Problem> Batch::refusal(const WriteRequest &request, const RecordPointer &live) const
{
    using Operation = WriteRequest::Operation;
    const ResourcePath &path = request.document.path;
    if (request.isDeletion() && !live) // Conditions do not matter then (RFC 9110, 13.2.1).
        return nothingToDelete(path);
    if (!acceptsKind(m_context, path.traits()))
        return tokensNotAccepted();
    if (request.buildsOnLatest && !live) // The derivation decides what that means.
        return std::nullopt;
    if (request.isConditional() && !request.precondition.allowsWrite(live ? entityTag(*live) : QByteArray()))
        return preconditionFailed(path);
    if (request.operation == Operation::Create && live)
        return conflict(path);
    return std::nullopt;
}

/// Returns the fields for the record of a write, or why it does not fit.
///
/// Deletions, heartbeats and exempt writes are never refused. They must not be a way around the limits
/// either, so they may lose their reason, and go on counting for the owner of the current record.
Result<QByteArray, Problem> Batch::fitIntoLimits(const WriteRequest &request, const RecordPointer &current)
{
    const Document &document = request.document;
    const auto growthWith = [&](QByteArrayView fields) {
        StorageGrowth growth;
        growth.add(request.client, document, fields, current);
        return growth;
    };
    const auto keepOwner = [&](const QByteArray &fields) {
        const QByteArrayView owner = current && m_context.acceptsTokens ? ownerOf(*current) : QByteArrayView();
        return owner == "nesoi" || owner == tokenNameOf(request.client) ? fields : withOwner(fields, owner);
    };
    if (request.operation == WriteRequest::Operation::Reap || request.client == "nesoi")
        return keepOwner(request.fields);
    if (request.isExemptFromLimits)
        return document.path.kind() == ResourceKind::Application ? request.fields : keepOwner(request.fields);

    const StorageGrowth growth = growthWith(request.fields);
    if (!request.isDeletion() && !repeatsHost(request, current)) {
        if (auto problem = m_limits.check(request.client, growth, purposeOfWrite(document, current)))
            return *std::move(problem);
        return request.fields;
    }
    if (m_limits.fitsQuota(request.client, growth) && m_limits.fitsStorage(request.client, growth))
        return request.fields;
    const QByteArray shorter = withoutReason(request.fields);
    if (m_limits.fitsQuota(request.client, growthWith(shorter)))
        return shorter;
    const QByteArray whole = keepOwner(request.fields);
    return growthWith(whole).total <= 0 ? whole : keepOwner(shorter);
}

Record *Batch::makeRecord(WriteRequest &request, const RecordPointer &current, QByteArray fields)
{
    Document &document = request.document;
    const auto afterCurrent = std::max(current ? earliestAfter(*current, document) : HybridTime(),
                                       earliestForInstance(*this, request, current));
    const HybridTime replaces = current ? current->changedAt : HybridTime();
    if (request.operation == WriteRequest::Operation::Reap)
        return Record::create(document.path, afterCurrent, m_context.author, Record::Kind::ShortLivedTombstone, {}, {},
                              "nesoi", replaces, fields);

    const HybridTime time = std::max(
        document.ticks != 0 ? HybridTime{document.ticks} : m_context.clock.tick(m_context.now), afterCurrent);
    m_context.clock.observe(time, m_context.now);
    if (request.isDeletion())
        return Record::create(document.path, time, m_context.author, tombstoneOf(*current), {}, {}, request.client,
                              replaces, fields);

    if (document.path.traits().hasIssuedSecret && current && !current->isTombstone())
        fields += printPreviousSecrets(passOnSecrets(request, *current, time), {time, m_context.author});
    if (document.path.traits().hasIssuedSecret && current)
        fields += printRecreation(*current);
    if (document.path.kind() == ResourceKind::Application && current)
        passOnField(RecordTag::RevertedPins, *current, fields);
    const bool isRefresh = repeatsHost(request, current) && isWithinTtl(*current, time);
    document.stamp(time.toUpdatedAt());
    if (isRefresh) {
        const QByteArray owner = withoutReason(fields); // A record with fields accepts no keep-alives.
        const HybridTime keptAliveAt = request.asksForKeepAlives && owner.isEmpty() ? time : HybridTime();
        return Record::create(document.path, time, m_context.author, Record::Kind::Value, document.text,
                              current->changedAt, request.client, keptAliveAt, owner);
    }
    return Record::create(document.path, time, m_context.author, Record::Kind::Value, document.text, {}, request.client,
                          replaces, fields);
}

RecordPointer Batch::current(const ResourcePath &path) const
{
    const auto pending = m_pending.constFind(path);
    return pending == m_pending.constEnd() ? m_context.store.findIncludingTombstone(path) : *pending;
}

RecordPointer Batch::append(Record *record)
{
    RecordPointer pointer(record);
    m_records.push_back(record);
    m_owned.push_back(pointer);
    if (record->traits().needsClusterKey)
        m_seenBelowTokens.push_back(pointer);
    m_pending.insert(record->path(), pointer);
    return pointer;
}

} // namespace nesoi
