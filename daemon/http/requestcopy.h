// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"

namespace nesoi
{

/// A Request that outlives RequestHandler::handle(), for another thread. It has no message and no upload, and of the
/// head only the method and the fields.
class RequestCopy
{
public:
    explicit RequestCopy(const Request &original)
        : m_method(original.head.method.toByteArray())
        , m_target(original.target)
        , m_body(original.body.toByteArray())
        , m_client(original.client)
        , m_mailbox(original.mailbox)
        , m_request{nullptr, original.rule, m_head, m_target, m_body, {}, m_client, m_mailbox, original.token}
    {
        m_head.method = m_method;
        m_head.forwarded = original.head.forwarded;
    }
    Q_DISABLE_COPY_MOVE(RequestCopy)

    [[nodiscard]] const Request &request() const { return m_request; }

private:
    const QByteArray m_method;
    RequestHead m_head;
    const Target m_target;
    const QByteArray m_body;
    const QByteArray m_client;
    const std::shared_ptr<Mailbox> m_mailbox;
    const Request m_request;
};

} // namespace nesoi
