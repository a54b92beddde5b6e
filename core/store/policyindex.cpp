// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/policyindex.h"

#include "config/names.h"
#include "resource/policy.h"

#include <utility>

namespace nesoi
{

namespace
{

std::pair<size_t, QByteArray> rankAndPathOf(const Policy &policy)
{
    const bool isPrefix = policy.covers.endsWith('*');
    const QByteArray path = policy.covers.chopped(isPrefix ? 1 : 0);
    return {ruleRank(asStd(path), isPrefix), path};
}

} // namespace

void PolicyIndex::add(const Record &policy)
{
    if (std::optional<Policy> parsed = Policy::parse(policy.body())) {
        const auto [rank, path] = rankAndPathOf(*parsed);
        m_policies[rank][path][policy.name().toByteArray()] = std::make_shared<const Policy>(*std::move(parsed));
    }
}

void PolicyIndex::remove(const Record &policy)
{
    const std::optional<Policy> parsed = Policy::parse(policy.body());
    if (!parsed)
        return;
    const auto [rank, path] = rankAndPathOf(*parsed);
    ByPath &ofRank = m_policies[rank];
    ofRank[path].erase(policy.name().toByteArray());
    if (ofRank[path].empty())
        ofRank.erase(path);
    if (ofRank.empty())
        m_policies.erase(rank);
}

PolicyPointer PolicyIndex::find(QByteArrayView application) const
{
    const size_t exact = ruleRank(asStd(application), false);
    for (auto entry = m_policies.lower_bound(exact); entry != m_policies.end(); ++entry) {
        const auto &[rank, ofRank] = *entry;
        const QByteArrayView beginning = application.first(ofRank.begin()->first.size());
        if (rank != exact && rank != ruleRank(asStd(beginning), true))
            continue;
        if (const auto found = ofRank.find(beginning); found != ofRank.end())
            return found->second.begin()->second;
    }
    return {};
}

} // namespace nesoi
