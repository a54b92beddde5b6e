// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/requestnote.h"

#include "common/values/jsonsyntax.h"
#include "logging.h"
#include "resource/token.h"

#include <chrono>
#include <mutex>
#include <optional>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qsizetype maxLoggedPath = 400;

/// Limits the lines of a log per second, so that no client can fill the disk.
class LineLimit
{
public:
    explicit LineLimit(int perSecond)
        : m_perSecond(perSecond)
    {
    }

    /// Returns how many lines were left out since the last one, or nothing if this one must be left out.
    std::optional<int> take()
    {
        const std::lock_guard lock(m_mutex);
        if (const auto now = std::chrono::steady_clock::now(); now >= m_begin + std::chrono::seconds(1)) {
            m_begin = now;
            m_count = 0;
        }
        if (++m_count <= m_perSecond)
            return std::exchange(m_leftOut, 0);
        ++m_leftOut;
        return std::nullopt;
    }

private:
    const int m_perSecond;
    std::mutex m_mutex;
    std::chrono::steady_clock::time_point m_begin;
    int m_count = 0;
    int m_leftOut = 0;
};

} // namespace

RequestNote::RequestNote(AuditLog *audit, const Request &request, QByteArray client, Kind kind)
    : m_audit(audit)
    , m_method(request.head.method.toByteArray().left(16))
    , m_path(request.target.path.left(maxLoggedPath))
    , m_address(request.client)
    , m_client(std::move(client))
    , m_kind(kind)
    , m_isEmergency(audit && (claimsEmergency(request) || request.target.value("urgent") == "true"))
    , m_isForced(audit && request.target.value("force") == "true")
{
}

RequestNote::~RequestNote()
{
    if (!m_isFinished && m_kind == Kind::Write)
        audit("write", 0, {}, nullptr);
}

void RequestNote::setEntry(const QByteArray &method, const QByteArray &path)
{
    m_method = method;
    m_path = path;
}

void RequestNote::finish(const Response &response, std::string *lines)
{
    m_isFinished = true;
    const bool isRefused = isAccessRefusal(response.status);
    const bool isRead = m_kind == Kind::BulkRead && response.status == 200;
    if (!isRefused && (!m_audit || (m_kind != Kind::Write && !isRead)))
        return;
    const Problem problem = response.problem ? *response.problem : Problem();
    if (!isRefused)
        return audit(isRead ? "read" : "write", response.status, problem.type, lines);
    logRefusal(problem.detail);
    static LineLimit ofStrangers(100);
    if (m_audit && m_client.isEmpty() && !ofStrangers.take())
        m_audit->drop();
    else
        audit("refusal", response.status, problem.type, lines);
}

void RequestNote::logRefusal(const QByteArray &detail) const
{
    static LineLimit ofTokens(10);
    static LineLimit ofStrangers(10);
    const auto leftOut = (m_client.isEmpty() ? ofStrangers : ofTokens).take();
    if (!leftOut)
        return;
    if (*leftOut > 0)
        qCInfo(lcAccess, "%d more requests %s a known token were refused, and not logged.", *leftOut,
               m_client.isEmpty() ? "without" : "with");
    const bool namesToken = m_client.isEmpty() || detail.contains('"' + m_client + '"');
    const QByteArray token = namesToken ? QByteArray() : " (token " + m_client + ')';
    qCInfo(lcAccess, "Refused %s %s of %s: %s%s", m_method.constData(), m_path.constData(), m_address.constData(),
           detail.constData(), token.constData());
}

void RequestNote::audit(const char *event, int status, QByteArrayView problemType, std::string *lines) const
{
    if (!m_audit)
        return;
    std::string ownLine;
    std::string &line = lines ? *lines : ownLine;
    line += asStd(beginAuditLine());
    const auto add = [&line](std::string_view key, QByteArrayView text) {
        line.append(", \"").append(key).append("\": ");
        if (text.isEmpty())
            line += "null";
        else
            appendJsonString(line, asStd(text));
    };
    const QByteArrayView name = tokenNameOf(m_client);
    add("event", event);
    add("token", name);
    add("subject", m_client.mid(name.size() + 1));
    add("address", m_address);
    add("method", m_method.toPercentEncoding());
    add("path", m_path.toPercentEncoding("/"));
    line += ", \"status\": " + (status == 0 ? "null" : std::to_string(status));
    add("error", problemType);
    if (m_isEmergency)
        line += ", \"emergency\": true";
    if (m_isForced)
        line += ", \"forced\": true";
    line += "}\n";
    if (lines)
        return;
    m_audit->add(line);
    if (status / 100 == 2)
        m_audit->flush();
}

} // namespace nesoi
