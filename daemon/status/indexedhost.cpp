// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/indexedhost.h"

#include <algorithm>
#include <new>

namespace nesoi
{

std::unique_ptr<IndexedHost> IndexedHost::create(const ResourcePath &path, std::span<HostGroup *const> groups,
                                                 const Traits &traits)
{
    void *block = ::operator new(sizeof(IndexedHost) + groups.size_bytes() + size_t(path.text().size())
                                 + traits.patchNames.size());
    return std::unique_ptr<IndexedHost>(::new (block) IndexedHost(path, groups, traits));
}

IndexedHost::IndexedHost(const ResourcePath &path, std::span<HostGroup *const> groups, const Traits &traits)
    : m_groupCount(quint32(groups.size()))
    , m_startSeconds(quint32(traits.startTimeout / 1'000'000))
    , m_patchNamesSize(quint32(traits.patchNames.size()))
    , m_pathSize(quint16(path.text().size()))
    , m_patchesOnlyJson(traits.patchesOnlyJson)
{
    HostGroup **end = std::uninitialized_copy(groups.begin(), groups.end(),
                                              static_cast<HostGroup **>(static_cast<void *>(this + 1)));
    std::ranges::copy(traits.patchNames,
                      std::ranges::copy(path.text(), static_cast<char *>(static_cast<void *>(end))).out);
}

IndexedHost::Traits IndexedHost::traits() const
{
    return {qint64(m_startSeconds) * 1'000'000, {texts() + m_pathSize, m_patchNamesSize}, m_patchesOnlyJson};
}

} // namespace nesoi
