// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/subscription.h"

#include "resource/hookregistration.h"

namespace nesoi
{

ResourcePath subscriptionOf(const ResourcePath &hook, const ResourcePath &subject)
{
    if (hook.kind() != ResourceKind::PrefixHook)
        return hook;
    return ResourcePath::restore(ResourceKind::Unknown, hook.text() + '/' + subject.name().toByteArray());
}

ResourcePath hookOfSubscription(const ResourcePath &subscription)
{
    if (subscription.isKnown())
        return subscription;
    return ResourcePath::restore(ResourceKind::PrefixHook, subscription.text().chopped(subscription.name().size() + 1));
}

ResourcePath subjectOfSubscription(const ResourcePath &subscription)
{
    if (subscription.isKnown())
        return subscription.subject();
    return ResourcePath::restore(ResourceKind::Application, "/app/" + subscription.name().toByteArray());
}

std::optional<ResourcePath> parseSubscription(QByteArrayView text)
{
    if (auto hook = ResourcePath::fromRecordText(text); hook && hook->kind() == ResourceKind::Hook)
        return hook;
    const qsizetype slash = text.lastIndexOf('/');
    if (slash < 0)
        return std::nullopt;
    const auto hook = ResourcePath::fromRecordText(text.first(slash));
    const auto application = ResourcePath::applications().member(text.sliced(slash + 1));
    const auto prefix = hook ? hook->coveredPrefix() : std::nullopt;
    if (!hook || !prefix || !application || !application->name().startsWith(*prefix))
        return std::nullopt;
    return subscriptionOf(*hook, *application);
}

HybridTime subscribedSince(const Record &prefixHook)
{
    const quint64 ticks = parseHook(prefixHook.body()).seen;
    return ticks == 0 ? prefixHook.time : HybridTime{ticks};
}

RecordPointer lastChangeOf(const Store &store, const ResourcePath &application, bool isForChat)
{
    RecordPointer last = store.findIncludingTombstone(application);
    if (!last || last->isTombstone() || !isForChat)
        return last;
    for (const ResourceKind kind : {ResourceKind::Rollout, ResourceKind::Proposal}) {
        if (const RecordPointer part = store.find(application.part(kind)); part && part->changedAt > last->changedAt)
            last = part;
    }
    return last;
}

ApplicationsByChange findApplicationsByChange(const Store &store, const QByteArray &prefix)
{
    ApplicationsByChange applications;
    const Members existing = store.members(ResourcePath::applications(), {.prefix = prefix});
    for (const RecordPointer &record : existing.records) {
        if (const RecordPointer last = lastChangeOf(store, record->path(), true))
            applications.emplace(last->changedAt, record->path());
    }
    for (const RecordPointer &tombstone : store.tombstones(QByteArray("/app/" + prefix))) {
        if (tombstone->pathKind() == ResourceKind::Application)
            applications.emplace(tombstone->changedAt, tombstone->path());
    }
    return applications;
}

} // namespace nesoi
