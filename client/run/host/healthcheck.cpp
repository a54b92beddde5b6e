// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/healthcheck.h"
#include "base/proxy.h"

#include <utility>

namespace nesoi::client
{

HealthCheck::HealthCheck(EventLoop &loop, Options options, std::chrono::milliseconds timeout, Done done)
    : m_options(std::move(options))
    , m_timeout(timeout)
    , m_done(std::move(done))
    , m_request(loop)
    , m_command(loop, [this](const std::optional<BackgroundCommand::Fault> &failure) {
        if (!failure)
            return m_done(std::nullopt);
        const std::string text = "The --check-command " + failure->text;
        m_done(Fault{"The health check is failing: " + text, text.substr(0, text.rfind('.'))});
    })
{
}

void HealthCheck::start()
{
    if (m_options.url.empty()) {
        startCommand();
        return;
    }
    HttpRequest request;
    request.url = m_options.url;
    request.purpose = HttpRequest::Purpose::Check;
    if (request.url.starts_with("tcp://")) {
        request.url.replace(0, 3, "http");
        request.purpose = HttpRequest::Purpose::Connect;
    }
    request.timeout = m_timeout;
    m_request.send(std::move(request), [this](const HttpResponse &response) { processResponse(response); });
}

void HealthCheck::cancel()
{
    m_request.cancel();
    m_command.cancel();
}

void HealthCheck::processResponse(const HttpResponse &response)
{
    if (response.status / 100 == 2 || (m_options.url.starts_with("tcp://") && response.error.empty()))
        return startCommand();
    const std::string detail
        = response.error.empty() ? "HTTP status " + std::to_string(response.status) : response.error;
    m_done(Fault{"The health check " + withoutPassword(m_options.url) + " is failing: " + detail + '.', detail,
                 response.error.empty()});
}

void HealthCheck::startCommand()
{
    if (m_options.command.empty())
        m_done(std::nullopt);
    else
        m_command.start({.command = m_options.command, .variables = m_variables, .discardsOutput = true}, m_timeout);
}

} // namespace nesoi::client
