// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

class HttpWorker;

/// The tasks that other threads leave for a worker. It is shared, because these threads may need it after the worker is
/// destroyed.
///
/// Threads: post() can be called from any thread, the rest on the worker's thread.
class Mailbox
{
public:
    explicit Mailbox(HttpWorker &worker)
        : m_worker(&worker)
    {
    }

    /// Adds a task and wakes the worker. Does nothing after close().
    void post(std::function<void()> &&task);
    void runTasks();
    void close();

private:
    friend class Reply;

    std::mutex m_mutex;
    HttpWorker *m_worker; ///< Null after close().
    std::vector<std::function<void()>> m_tasks;
};

/// The way to a client whose response follows later. One of its copies sends it, once. Nothing is sent if the client
/// has disconnected meanwhile.
///
/// Threads: post(), resume() and the result of then() can be called from any thread, the rest on the worker's thread.
/// RequestHandler::handle() must return its own response instead of calling send().
class Reply
{
public:
    /// token: Request::token.
    Reply(std::shared_ptr<Mailbox> mailbox, quint64 token)
        : m_mailbox(std::move(mailbox))
        , m_token(token)
    {
    }

    void send(Response &&response) const;
    /// Returns whether the client has disconnected.
    [[nodiscard]] bool isCancelled() const;
    /// Makes the worker call a function soon, and send the response that it returns, if any.
    void post(std::function<std::optional<Response>()> &&respond) const;
    /// Makes the worker read the response's BodySource again after it has said Waiting.
    void resume() const;

    /// Returns a callback for another thread, which passes its argument to this function like post().
    template <typename Respond>
    [[nodiscard]] auto then(Respond respond) const
    {
        return [reply = *this, respond = std::move(respond)](auto result) {
            reply.post([respond, result = std::move(result)]() -> std::optional<Response> { return respond(result); });
        };
    }

private:
    std::shared_ptr<Mailbox> m_mailbox;
    quint64 m_token;
};

} // namespace nesoi
