// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/policyindex.h"

#include "resource/policy.h"

#include <mutex>
#include <shared_mutex>
#include <utility>

namespace nesoi
{

void PolicyIndex::replace(const Record *before, const Record *after)
{
    if ((after ? after : before)->pathKind() != ResourceKind::Policy)
        return;
    const std::unique_lock lock(m_mutex);
    if (const auto policy = before ? Policy::parse(before->body()) : std::nullopt)
        m_root.set(policy->covers, before->name().toByteArray(), nullptr);
    if (const auto policy = after ? Policy::parse(after->body()) : std::nullopt)
        m_root.set(policy->covers, after->name().toByteArray(), std::make_shared<const Policy>(*policy));
}

PolicyPointer PolicyIndex::find(QByteArrayView application) const
{
    const std::shared_lock lock(m_mutex);
    const ByName *longest = nullptr;
    const Branch *branch = &m_root;
    for (const char character : application) {
        const auto next = branch->below.find(character);
        branch = next == branch->below.end() ? nullptr : next->second.get();
        if (!branch)
            break;
        if (!branch->ofPrefix.empty())
            longest = &branch->ofPrefix;
    }
    if (branch && !branch->ofPath.empty())
        longest = &branch->ofPath;
    return longest ? longest->begin()->second : nullptr;
}

void PolicyIndex::Branch::set(QByteArrayView rest, const QByteArray &name, PolicyPointer policy)
{
    if (rest.isEmpty() || rest.front() == '*') {
        ByName &policies = rest.isEmpty() ? ofPath : ofPrefix;
        if (policy)
            policies[name] = std::move(policy);
        else
            policies.erase(name);
        return;
    }
    std::unique_ptr<Branch> &next = below[rest.front()];
    if (!next)
        next = std::make_unique<Branch>();
    next->set(rest.sliced(1), name, std::move(policy));
    if (next->ofPrefix.empty() && next->ofPath.empty() && next->below.empty())
        below.erase(rest.front());
}

} // namespace nesoi
