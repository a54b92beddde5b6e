// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"

#include <QCache>

#include <optional>
#include <vector>

namespace nesoi
{

/// The last delivery attempts of this node for each hook. There are at most HookService::maxAttempts per hook, and
/// their total size is limited. If they become too large, the least recently used hook loses its attempts.
class AttemptLog
{
public:
    explicit AttemptLog(qint64 maxBytes)
        : m_hooks(maxBytes)
    {
    }

    void add(const ResourcePath &hook, HookAttempt attempt);
    void forget(const ResourcePath &hook) { m_hooks.remove(hook); }
    [[nodiscard]] std::vector<HookAttempt> of(const ResourcePath &hook) const; ///< Newest first.

private:
    QCache<ResourcePath, std::vector<HookAttempt>> m_hooks;
};

/// Logs one line when a web-hook begins to fail, recovers or is given up; if there are many at once, only some.
/// Endpoints are logged as scheme, host and port, because the rest may contain secrets.
class HookLogger
{
public:
    /// before, after: the hook's state before and after an attempt.
    void note(const Record &hook, const std::optional<HookState> &before, const std::optional<HookState> &after,
              const HookResponse &response, MonotonicMs now);

private:
    [[nodiscard]] bool mayWrite(MonotonicMs now);

    MonotonicMs m_windowBegan = 0;
    int m_written = 0;
    int m_leftOut = 0;
};

} // namespace nesoi
