// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "rollout/hostreport.h"
#include "store/store.h"

#include <memory>
#include <mutex>
#include <vector>

namespace nesoi
{

/// Compat(0.2.0): Finds the instances whose `nesoi run` would give its program a reference in place of a secret.
///
/// It reads all hosts only if one has changed, so that writing many applications does not read them many times.
///
/// Threads: any.
class OldInstances
{
public:
    /// Returns the Problem `old-instances` if such an instance is alive and would get a pinned reference.
    [[nodiscard]] std::optional<Problem> check(const Store &store, const IsHostAlive &isAlive,
                                               const Document &application);

private:
    using Hosts = std::vector<ResourcePath>;

    [[nodiscard]] std::shared_ptr<const Hosts> oldHosts(const Store &store);

    std::mutex m_mutex; ///< Guards what follows.
    quint64 m_hostChanges = 0;
    std::shared_ptr<const Hosts> m_hosts = std::make_shared<const Hosts>();
};

} // namespace nesoi
