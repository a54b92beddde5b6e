// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/schemacheck.h"

#include "store/store.h"

namespace nesoi
{

namespace
{

/// Returns whether the candidate of a rollout or a proposal can still become the application.
bool mayBePromoted(const Record &rollout, const Record &application)
{
    const std::optional<RolloutState> state = rolloutStateOf(rollout.body());
    const bool isWaiting = topLevelMember(rollout.body(), "state") == R"("waiting")";
    return (isWaiting || state == RolloutState::Running || state == RolloutState::Promoting)
        && topLevelMember(rollout.body(), "base") == topLevelMember(application.body(), "updated_at");
}

} // namespace

bool SchemaCheck::appliesTo(const ResourcePath &path)
{
    const ResourceKind kind = path.kind();
    return kind == ResourceKind::Application || kind == ResourceKind::Schema || kind == ResourceKind::Rollout
        || kind == ResourceKind::Proposal;
}

SchemaCheck SchemaCheck::of(const Document &document, const Find &find, bool hasHiddenCounterpart)
{
    const ResourcePath &path = document.path;
    if (path.kind() == ResourceKind::Rollout && rolloutStateOf(document.text) != RolloutState::Running)
        return {path, {}}; // No schema keeps a client from ending a rollout.
    if (path.kind() != ResourceKind::Schema) {
        const RecordPointer schema = find(path.part(ResourceKind::Schema));
        return schema ? SchemaCheck{path, document.text, {schema}, hasHiddenCounterpart} : SchemaCheck{path, {}};
    }
    SchemaCheck check{path, document.text};
    if (const RecordPointer application = find(path.subject())) {
        check.counterparts.push_back(application);
        // Even the bare result of a check would reveal a hidden candidate, character by character.
        for (const ResourceKind kind : {ResourceKind::Rollout, ResourceKind::Proposal}) {
            const RecordPointer rollout = hasHiddenCounterpart ? RecordPointer() : find(path.part(kind));
            if (rollout && mayBePromoted(*rollout, *application))
                check.counterparts.push_back(rollout);
        }
    }
    return check;
}

SchemaCheck SchemaCheck::of(const Document &document, const Store &store, bool hasHiddenCounterpart)
{
    const auto find = [&store](const ResourcePath &path) { return store.find(path); };
    return of(document, find, hasHiddenCounterpart);
}

SchemaCheck SchemaCheck::ofPair(const Document &schema, const Document &application)
{
    return {schema.path, schema.text, {unversionedRecord(application)}};
}

RecordPointer unversionedRecord(const Document &document)
{
    return RecordPointer(Record::create(document.path, {}, {}, Record::Kind::Value, document.text));
}

} // namespace nesoi
