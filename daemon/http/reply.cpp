// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/reply.h"

#include "http/httpworker.h"

namespace nesoi
{

void Mailbox::post(std::function<void()> &&task)
{
    const std::lock_guard lock(m_mutex); // Locked also while waking, because the worker may be destroyed soon.
    if (!m_worker)
        return;
    m_tasks.push_back(std::move(task));
    m_worker->wake();
}

void Mailbox::runTasks()
{
    std::unique_lock lock(m_mutex);
    const auto tasks = std::exchange(m_tasks, {});
    lock.unlock();
    for (const auto &task : tasks)
        task();
}

void Mailbox::close()
{
    const std::lock_guard lock(m_mutex);
    m_worker = nullptr;
    m_tasks.clear();
}

void Reply::send(Response &&response) const
{
    m_mailbox->m_worker->answer(m_token, std::move(response));
}

bool Reply::isCancelled() const
{
    return !m_mailbox->m_worker->isConnected(m_token);
}

void Reply::post(std::function<std::optional<Response>()> &&respond) const
{
    m_mailbox->post([reply = *this, respond = std::move(respond)] {
        if (auto response = respond())
            reply.send(*std::move(response));
    });
}

void Reply::resume() const
{
    m_mailbox->post([reply = *this] { reply.m_mailbox->m_worker->resumeSource(reply.m_token); });
}

} // namespace nesoi
