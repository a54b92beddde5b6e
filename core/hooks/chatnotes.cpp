// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/chatnotes.h"

#include "common/files/differences/difference.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/folder.h"
#include "common/files/formats/format.h"
#include "resource/jsonshape.h"
#include "rollout/records/proposal.h"
#include "rollout/records/rollout.h"
#include "store/hash128.h"
#include "store/recordfields.h"
#include "store/version.h"

#include <algorithm>
#include <iterator>
#include <ranges>

namespace nesoi
{

namespace
{

using NoteKind = ChatNote::Kind;

QByteArrayView textIfLive(const RecordPointer &record)
{
    return record && !record->isTombstone() ? record->body() : QByteArrayView();
}

ChatNote noteBy(NoteKind kind, const Record &record)
{
    return {.kind = revertTimeIn(record.fields()) ? NoteKind::Reverted : kind,
            .client = record.client().toByteArray(),
            .reason = reasonOf(record),
            .approvers = approversIn(record.fields()),
            .isEmergency = isEmergency(record.fields()),
            .isUrgent = isUrgent(record.fields()),
            .isUntested = isUntested(record.fields())};
}

ChatNote withHost(ChatNote note, const ResourcePath &host)
{
    note.names = {host.name().toByteArray()};
    note.isOfHosts = true;
    return note;
}

/// Returns whether a key without a value was added or removed. Its name may be a part of a value: in properties, each
/// line of a pasted private key is such a key, and the last one may have the value "=".
bool isOfBareKey(const ConfigDifference &difference)
{
    const std::string value = difference.before.value_or("") + difference.after.value_or("");
    return value == R"("")" || value == R"("=")" || value == "null";
}

/// Returns about how much memory a comparison of some texts needs.
qint64 bytesToCompare(std::initializer_list<QByteArrayView> texts)
{
    qint64 bytes = 0;
    for (const QByteArrayView text : texts) {
        const JsonShape shape = JsonShape::of(text);
        bytes += 2 * (shape.treeBytes() + shape.dottedKeyBytes) + (text.contains("nesoi_file") ? shape.fileBytes() : 0);
    }
    return bytes;
}

/// Returns the keys that differ between the files of two texts of an application. A secret counts as one key. Returns
/// none if one of them may be a part of a value, if they do not tell the whole change, or if the texts are too large.
/// Of a folder, it returns the paths of the files that differ.
std::set<QByteArray> changedKeys(const Store &store, const ResourcePath &path, QByteArrayView before,
                                 QByteArrayView after, qint64 maxBytes)
{
    const auto parse = [](QByteArrayView text) { return parseJsonOrNull(asStd(text)); };
    const RecordPointer schema = store.find(path.part(ResourceKind::Schema));
    if (bytesToCompare({before, after, textIfLive(schema)}) > maxBytes)
        return {};
    const std::vector<ConfigValue> schemas(schema ? 1 : 0, parse(textIfLive(schema)));
    const ConfigValue oldDocument = parse(before);
    const ConfigValue newDocument = parse(after);
    std::set<QByteArray> keys;
    if (isFolder(oldDocument) || isFolder(newDocument)) {
        for (const ChangedFile &file : findChangedFiles(folderEntriesOf(oldDocument), folderEntriesOf(newDocument)))
            keys.insert(toByteArray(file.path));
        return keys;
    }
    const ConfigValue *oldConfig = oldDocument.find("config");
    const ConfigValue *newConfig = newDocument.find("config");
    // This comparison masks nothing, because a mask would hide that a value is empty.
    if (!oldConfig || !newConfig || std::ranges::any_of(findDifferences(oldConfig, newConfig, nullptr), isOfBareKey))
        return {};
    const ConfigComparison comparison = compareConfigs(oldDocument, newDocument, true, schemas);
    if (comparison.hasContradiction || (!comparison.files.lines.empty() && newDocument.find("config_file")))
        return {};
    for (const ConfigDifference &difference : comparison.files.values) {
        if (!difference.key.empty())
            keys.insert(toByteArray(difference.key));
    }
    return keys;
}

/// Returns a hash of what clients of a host depend on. Instances change other members with each configuration.
quint64 hashOfHost(QByteArrayView text)
{
    QByteArrayView endpoints = topLevelMember(text, "endpoints");
    if (endpoints == "{") {
        endpoints = text.sliced(endpoints.data() - text.data());
        endpoints = endpoints.first(std::max<qsizetype>(endpoints.indexOf("\n  }"), 0));
    }
    Hash128 hash;
    hash.absorb(topLevelMember(text, "name"));
    hash.absorb(endpoints);
    hash.absorb(quint64(isMaster(text)));
    return hash.low;
}

NoteKind kindOfRolloutNote(QByteArrayView text)
{
    const auto state = rolloutStateOf(text);
    return state == RolloutState::TakenBack ? NoteKind::RolloutTakenBack
        : state == RolloutState::Aborted    ? NoteKind::RolloutAborted
                                            : NoteKind::RolloutStarted; // The application's change reports other ends.
}

quint64 hashOfRollout(QByteArrayView text)
{
    if (text.isNull())
        return 0;
    Hash128 hash;
    hash.absorb(topLevelMember(text, "version"));
    hash.absorb(quint64(kindOfRolloutNote(text)));
    return hash.low;
}

std::optional<ChatNote> noteOfRollout(const Store &store, const Record &record, qint64 maxBytes)
{
    const auto rollout = record.isTombstone() ? std::nullopt : Rollout::parse(record);
    if (!rollout)
        return std::nullopt;
    const NoteKind kind = kindOfRolloutNote(record.body());
    ChatNote note = kind == NoteKind::RolloutAborted
        ? noteBy(kind, record)
        : ChatNote{.kind = kind, .client = rollout->client, .reason = rollout->reason};
    note.proposal = rollout->proposal;
    note.rollout = rollout->version();
    const ResourcePath &path = rollout->candidate.path;
    if (kind == NoteKind::RolloutStarted) {
        const RecordPointer application = store.find(path);
        note.names = changedKeys(store, path, textIfLive(application), rollout->candidate.text, maxBytes);
        note.approvers = rollout->approvedBy;
        note.isEmergency = note.isUrgent = rollout->isUrgent;
    } else if (kind == NoteKind::RolloutTakenBack && rollout->failure) {
        note.names = {toByteArray(rollout->failure->path)};
        note.cause = rollout->failure->cause;
    }
    return note;
}

/// Returns the last thing that people are told of a proposal. The rollout or the application reports its other ends.
std::optional<NoteKind> kindOfProposalNote(QByteArrayView text)
{
    const auto state = proposalStateOf(text);
    if (state == ProposalState::Rejected)
        return NoteKind::ProposalRejected;
    if (state == ProposalState::Failed)
        return NoteKind::ProposalFailed;
    return state && topLevelMember(text, "approvals") != "0" ? std::optional(NoteKind::ProposalWaiting) : std::nullopt;
}

quint64 hashOfProposal(QByteArrayView text)
{
    const auto kind = kindOfProposalNote(text);
    if (!kind)
        return 0;
    Hash128 hash;
    hash.absorb(topLevelMember(text, "id"));
    hash.absorb(quint64(*kind));
    return hash.low;
}

/// Returns nothing if the application has changed since the proposal.
std::optional<ChatNote> noteOfProposal(const Store &store, const Record &record, qint64 maxBytes)
{
    const auto kind = kindOfProposalNote(record.body());
    const auto proposal = kind ? RolloutProposal::parse(record) : std::nullopt;
    const RecordPointer application = store.find(record.path().subject());
    if (!kind || !proposal || !application || application->version() > proposal->base)
        return std::nullopt;
    if (kind == NoteKind::ProposalRejected)
        return ChatNote{
            .kind = *kind, .client = proposal->rejectedBy, .reason = proposal->detail, .proposal = proposal->id};
    if (kind == NoteKind::ProposalFailed)
        return ChatNote{
            .kind = *kind, .client = proposal->client, .reason = proposal->detail, .proposal = proposal->id};
    if (proposal->state != ProposalState::Waiting)
        return std::nullopt;
    return ChatNote{.kind = *kind,
                    .client = proposal->client,
                    .reason = proposal->reason,
                    .names
                    = changedKeys(store, application->path(), application->body(), proposal->candidate.text, maxBytes),
                    .proposal = proposal->id};
}

std::optional<ChatNote> noteOfHost(const Change &change, NoteKind kind, bool isRevived)
{
    const Record &host = *change.after;
    const bool hasMoved = kind == NoteKind::Changed && hashOfHost(change.before->body()) != hashOfHost(host.body());
    if (isRevived && kind == NoteKind::Changed) {
        const bool isWritten = change.before != change.after && !isRefresh(change);
        return withHost({.kind = NoteKind::Revived, .reason = isWritten ? reasonOf(host) : QByteArray()}, host.path());
    }
    if (kind == NoteKind::Changed && !hasMoved && (isRefresh(change) || reasonOf(host).isEmpty()))
        return std::nullopt;
    return withHost(noteBy(kind, host), host.path());
}

ChatNote noteOfMaintenance(const Record &record)
{
    ChatNote note = noteBy(record.isTombstone() ? NoteKind::PutBack : NoteKind::TakenOut, record);
    const auto object = parseCanonicalObject(record.body(), maxStoredDepth);
    if (const JsonMember *reason = object ? object->find("reason") : nullptr)
        note.reason = reason->string;
    return withHost(std::move(note), record.path().collection());
}

/// Returns whether two notes differ only in their hosts.
bool sayTheSame(const ChatNote &one, const ChatNote &other)
{
    if (one.kind != other.kind || one.reason != other.reason)
        return false;
    // Hosts register themselves, each from its own address. What people do stays with its author.
    const bool isOwnDeed = one.reason.isEmpty() && one.kind != NoteKind::TakenOut && one.kind != NoteKind::PutBack;
    return one.kind == NoteKind::Unknown || (one.isOfHosts && (isOwnDeed || one.client == other.client));
}

std::vector<RecordPointer> maintenanceIn(const Store &store, const ResourcePath &service)
{
    return store.members(ResourcePath::allMaintenance(), {.prefix = service.text() + '/'}).records;
}

} // namespace

void ChatNote::cutNames()
{
    if (std::ssize(names) <= maxShownNames)
        return;
    moreNames += std::ssize(names) - maxShownNames;
    names.erase(std::next(names.begin(), maxShownNames), names.end());
}

void ChatNotes::keepOne()
{
    if (notes.size() <= 1)
        return;
    omitted += std::ssize(notes) - 1;
    const auto first = std::ranges::find_if(notes, &ChatNote::hasPriority);
    notes = std::vector{std::move(first == notes.end() ? notes.back() : *first)};
}

void ChatNotes::add(const ChatNote &note)
{
    for (ChatNote &earlier : std::views::reverse(notes)) {
        if (sayTheSame(earlier, note)) {
            earlier.names.insert(note.names.begin(), note.names.end());
            earlier.moreNames += note.moreNames;
            if (earlier.client != note.client)
                earlier.client.clear();
            return;
        }
        if ((note.isOfHosts && earlier.moreNames + note.moreNames > 0)
            || std::ranges::any_of(note.names, [&](const QByteArray &name) { return earlier.names.contains(name); }))
            break; // The lines about one host stay in their order.
    }
    notes.push_back(note);
    if (notes.size() <= maxNotes)
        return;
    const auto oldest = std::ranges::find(notes, false, &ChatNote::hasPriority);
    notes.erase(oldest == notes.end() ? notes.begin() : oldest);
    ++omitted;
}

void ChatNotes::add(const ChatNotes &later)
{
    for (const ChatNote &note : later.notes)
        add(note);
    omitted += later.omitted;
}

std::optional<ChatNote> noteOfChange(const Store &store, const Change &change, bool isRevived, qint64 maxBytes)
{
    const Record &record = *change.after;
    const QByteArrayView before = textIfLive(change.before);
    if (before.isNull() && record.isTombstone())
        return std::nullopt;
    const NoteKind kind = record.isTombstone() ? NoteKind::Deleted
        : before.isNull()                      ? NoteKind::Created
                                               : NoteKind::Changed;
    if (kind == NoteKind::Changed && record.pathKind() != ResourceKind::Host && !isEmergency(record.fields())
        && textHashOf(record.path(), before) == textHashOf(record.path(), record.body()))
        return std::nullopt; // Scripts write the same text again and again.
    switch (record.pathKind()) {
    case ResourceKind::Host:
        return noteOfHost(change, kind, isRevived);
    case ResourceKind::Maintenance:
        return noteOfMaintenance(record);
    case ResourceKind::Rollout:
        return hashOfRollout(before) == hashOfRollout(record.body()) ? std::nullopt
                                                                     : noteOfRollout(store, record, maxBytes);
    case ResourceKind::Proposal:
        return hashOfProposal(before) == hashOfProposal(record.body()) ? std::nullopt
                                                                       : noteOfProposal(store, record, maxBytes);
    case ResourceKind::Application: {
        ChatNote note = noteBy(kind, record);
        if (kind == NoteKind::Changed)
            note.names = changedKeys(store, record.path(), before, record.body(), maxBytes);
        return note;
    }
    default:
        return std::nullopt;
    }
}

ChatNote noteOfExpiry(const Record &host)
{
    return withHost({.kind = NoteKind::Expired}, host.path());
}

ChatNotes notesOfState(const Store &store, const ResourcePath &subject, std::span<const RecordPointer> dead,
                       qint64 maxBytes)
{
    ChatNotes notes{.notes = {ChatNote()}};
    if (subject.kind() == ResourceKind::Service) {
        for (const RecordPointer &record : maintenanceIn(store, subject))
            notes.add(noteOfMaintenance(*record));
        for (const RecordPointer &host : dead) {
            if (host->path().subject() == subject)
                notes.add(noteOfExpiry(*host));
        }
    } else if (const RecordPointer application = store.findIncludingTombstone(subject)) {
        notes.add(noteBy(application->isTombstone() ? NoteKind::Deleted : NoteKind::Changed, *application));
        const RecordPointer rollout = store.find(subject.part(ResourceKind::Rollout));
        const bool isNewer = rollout && rolloutBaseOf(rollout->body()) == application->version();
        if (const auto note = isNewer ? noteOfRollout(store, *rollout, maxBytes) : std::nullopt)
            notes.add(*note);
        const RecordPointer proposal = store.find(subject.part(ResourceKind::Proposal));
        if (const auto note = proposal ? noteOfProposal(store, *proposal, maxBytes) : std::nullopt)
            notes.add(*note);
    }
    return notes;
}

quint64 chatState(const Store &store, const ResourcePath &subject, std::span<const RecordPointer> dead)
{
    if (subject.kind() != ResourceKind::Service) {
        const quint64 state = store.changesOf(subject);
        const RecordPointer rollout = store.find(subject.part(ResourceKind::Rollout));
        const RecordPointer proposal = store.find(subject.part(ResourceKind::Proposal));
        return state == 0 ? 0 : state + hashOfRollout(textIfLive(rollout)) + hashOfProposal(textIfLive(proposal));
    }
    const auto hashOfPath = [](const Record &record) {
        Hash128 hash;
        hash.absorb(record.pathText());
        return hash.low;
    };
    quint64 state = 0;
    for (const RecordPointer &host : store.members(subject, {}).records)
        state += hashOfHost(host->body());
    for (const RecordPointer &record : maintenanceIn(store, subject))
        state += hashOfPath(*record);
    const QByteArray prefix = subject.text() + '/';
    for (const RecordPointer &host : dead)
        state += host->pathText().startsWith(prefix) ? hashOfPath(*host) : 0;
    return state;
}

} // namespace nesoi
