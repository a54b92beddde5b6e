// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "http/requesthandler.h"
#include "rest/nodecontext.h"
#include "rest/read.h"
#include "rest/workerinbox.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// Handles GET of web-hooks, which also shows their delivery states; their last deliveries; and test deliveries. Most
/// answers come from HookService on another thread, so they are sent later through the inbox.
class HookHandler
{
public:
    HookHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox);

    /// Returns the response to a read, or nothing if it must contain delivery states.
    [[nodiscard]] std::optional<Response> answerWithoutStates(const Read &read) const;
    /// Returns the response to a read with these states.
    [[nodiscard]] Response answer(const Read &read, const ShownHookStates &states) const;
    /// Requests the delivery states of hooks. received: called once, on this worker's thread.
    void requestStates(const HookSelection &hooks, std::function<void(const ShownHookStates &)> received) const;

    // fields: further header fields for responses that are sent later.
    [[nodiscard]] std::optional<Response> deliveries(const ResourcePath &hook, const Request &request,
                                                     const QByteArray &fields) const;
    [[nodiscard]] std::optional<Response> test(const ResourcePath &hook, const Request &request) const;

private:
    const NodeContext &m_node;
    HttpWorker &m_worker;
    std::shared_ptr<WorkerInbox> m_inbox;
};

/// Returns the text of a web-hook for GET: its stored text without secrets (shownHook()), and its delivery state.
[[nodiscard]] QByteArray toText(QByteArrayView hook, const ShownHookState &state);

/// Returns the entity tag of a response with delivery states: "TAG+HASH". tag: the entity tag of the stored text.
/// states: of the hooks in the response; if there are none, the tag stays the same.
[[nodiscard]] QByteArray entityTagWith(const QByteArray &tag, const ShownHookStates &states);

[[nodiscard]] QByteArray toText(const HookAttempt &attempt); ///< Returns a JSON object.
[[nodiscard]] QByteArray toText(const std::vector<HookAttempt> &attempts); ///< Returns a JSON array, in the same order.

} // namespace nesoi
