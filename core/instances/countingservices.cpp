// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/countingservices.h"

#include "common/text/names.h"
#include "instances/instances.h"
#include "resource/policy.h"
#include "resource/somenames.h"
#include "store/schemacheck.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

bool isNamedService(const QByteArrayList &patterns, const ResourcePath &service)
{
    return std::ranges::any_of(patterns, [&](const QByteArray &one) { return matchesPolicyPattern(one, service); });
}

ApiWarnings warnOfUnmatchedServices(const Store &store, const Policy &policy, const PolicyIndex &after)
{
    QByteArrayList unused = policy.services;
    std::vector<std::string> elsewhere;
    for (const RecordPointer &application : store.members(ResourcePath::applications(), {}).records) {
        const PolicyPointer own = after.find(application->pathText());
        if (!own || own->name != policy.name)
            continue;
        bool isUsed = false;
        bool isNamed = false;
        forEachServiceUsing(store, application->path(), [&](const ResourcePath &service) {
            unused.removeIf([&service](const QByteArray &one) { return matchesPolicyPattern(one, service); });
            isUsed = true;
            isNamed = isNamed || isNamedService(policy.services, service);
        });
        if (isUsed && !isNamed)
            elsewhere.emplace_back(asStd(application->pathText()));
    }
    std::string text;
    if (!unused.isEmpty())
        text = "No instance of " + policy.covers.toStdString() + " is in " + firstFewOf(unused).toStdString() + ". ";
    if (!elsewhere.empty())
        text += "The policy names none of the services of " + nesoi::listOf(elsewhere)
            + ", so these count for rollouts, but cause no automatic revert. ";
    if (text.empty())
        return {};
    return {ApiWarning::of("unmatched-services", text + "Compare --services with `nesoi instances`.")};
}

ApiWarnings warnOfChangedCount(const Store &store, const PolicyIndex &index)
{
    constexpr auto purpose = CountingServices::Purpose::Reverts;
    const auto findPolicy = [&index](const ResourcePath &subject) { return index.find(subject.text()); };
    std::vector<std::string> changes;
    for (const RecordPointer &record : store.members(ResourcePath::applications(), {}).records) {
        const ResourcePath application = record->path();
        if (const PolicyPointer policy = store.policyOf(application); !policy || !policy->autoRevert)
            continue;
        const CountingServices before(store, application, purpose);
        const CountingServices after(store, application, purpose, findPolicy);
        bool differs = false;
        std::vector<std::string> counting;
        forEachServiceUsing(store, application, [&](const ResourcePath &service) {
            differs = differs || before.includes(service) != after.includes(service);
            if (after.includes(service))
                counting.push_back(service.text().toStdString());
        });
        if (differs)
            changes.push_back(application.text().toStdString() + " (now " + nesoi::listOf(counting, 3) + ')');
    }
    if (changes.empty())
        return {};
    ApiWarning warning = ApiWarning::of("counting-services",
                                        "This policy changes which services decide about automatic reverts of "
                                            + nesoi::listOf(changes, 3)
                                            + ". To choose them yourself, add --services to the application's policy.")
                             .with("count", jsonNumber(changes.size()));
    warning.isAdvisory = true;
    return {warning};
}

} // namespace

CountingServices::CountingServices(const Store &store, const ResourcePath &application, Purpose purpose,
                                   FindPolicy findPolicy)
{
    if (!findPolicy)
        findPolicy = [&store](const ResourcePath &subject) { return store.policyOf(subject); };
    if (const PolicyPointer policy = findPolicy(application))
        m_named = policy->services;
    if (purpose == Purpose::Reverts)
        m_findPolicy = std::move(findPolicy);
    if (m_named.isEmpty() && purpose == Purpose::Rollouts)
        return;
    if (!m_named.isEmpty() && purpose == Purpose::Reverts) {
        m_rank = Rank::Named;
        return;
    }
    forEachServiceUsing(store, application,
                        [this](const ResourcePath &service) { m_rank = std::max(m_rank, rankOf(service)); });
}

CountingServices::Rank CountingServices::rankOf(const ResourcePath &service) const
{
    if (isNamedService(m_named, service))
        return Rank::Named;
    return m_findPolicy && m_findPolicy(service) ? Rank::Covered : Rank::Other;
}

bool mayCountForReverts(const Store &store, const ResourcePath &application, const ResourcePath &host)
{
    const PolicyPointer policy = store.policyOf(application);
    return !policy || policy->services.isEmpty() || isNamedService(policy->services, host.collection());
}

ApiWarnings warnOfCountingServices(const Store &store, const Document &policy)
{
    const std::optional<Policy> parsed = Policy::parse(policy.text);
    if (!parsed || (!parsed->coversServices() && parsed->services.isEmpty()))
        return {};
    PolicyIndex after;
    for (const RecordPointer &stored : store.members(ResourcePath::policies(), {}).records)
        after.replace(nullptr, stored.data());
    after.replace(store.find(policy.path).data(), unversionedRecord(policy).data());
    return parsed->coversServices() ? warnOfChangedCount(store, after) : warnOfUnmatchedServices(store, *parsed, after);
}

} // namespace nesoi
