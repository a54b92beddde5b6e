// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/statuswatch.h"

#include "client/jobs/background.h"
#include "client/transport/clusterclient.h"
#include "common/api/status/statusproblems.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns what findStatusProblems() needs of an entry.
ConfigValue valueOfEntry(const AttentionEntry &entry)
{
    ConfigValue details{ConfigValue::Type::Object};
    for (const char *name : {"application", "action_application", "obstacle"}) {
        if (const QJsonValue text = entry.details[QLatin1StringView(name)]; text.isString())
            details.set(name, ConfigValue::string(text.toString().toStdString()));
    }
    ConfigValue value{ConfigValue::Type::Object};
    value.set("severity", ConfigValue::string(statusSeverityNames.at(static_cast<size_t>(entry.severity))));
    value.set("type", ConfigValue::string(entry.type ? traitsOf(*entry.type).name : ""));
    value.set("path", ConfigValue::string(entry.path.toStdString()));
    value.set("details", std::move(details));
    return value;
}

QList<AttentionProblem> groupEntries(const QList<AttentionEntry> &entries)
{
    ConfigValue status{ConfigValue::Type::Object, {}, {{.type = ConfigValue::Type::Array, .key = "entries"}}};
    std::vector<ConfigValue> &values = status.children.front().children;
    for (const AttentionEntry &entry : entries)
        values.push_back(valueOfEntry(entry));
    QList<AttentionProblem> problems;
    for (const StatusProblem &found : findStatusProblems(status)) {
        AttentionProblem problem{entries.at(found.entries.front() - values.data())};
        for (const ConfigValue *other : found.entries | std::views::drop(1)) {
            if (other == found.cause)
                problem.causeIndex = problem.others.size();
            problem.others << entries.at(other - values.data());
        }
        problems << problem;
    }
    std::ranges::stable_partition(problems, [](const AttentionEntry &entry) {
        return entry.severity == StatusSeverity::Critical || entry.type == StatusType::RolloutWaiting;
    });
    return problems;
}

} // namespace

StatusWatch::StatusWatch(const ClusterClient &client, Route route)
    : m_client(client)
    , m_route(route)
    , m_http(client.credentials())
{
    m_nextRead.setSingleShot(true);
    connect(&m_nextRead, &QTimer::timeout, this, &StatusWatch::read);
    connect(&client, &ClusterClient::clusterLeft, this, [this] { follow(m_path); });
    connect(&client, &ClusterClient::rightsChanged, this, &StatusWatch::restart);
    connect(&client, &ClusterClient::stateChanged, this, [this] {
        restart();
        m_report.phase = AttentionReport::Phase::Unread;
        Q_EMIT changed();
    });
}

StatusWatch &StatusWatch::of(ClusterClient &client)
{
    auto *watch = client.findChild<StatusWatch *>(QString(), Qt::FindDirectChildrenOnly);
    if (!watch) {
        watch = new StatusWatch(client);
        watch->setParent(&client);
        watch->follow(QByteArray());
    }
    return *watch;
}

void StatusWatch::follow(const std::optional<QByteArray> &path)
{
    m_path = path;
    m_report = {};
    m_problems.clear();
    restart();
    Q_EMIT changed();
}

void StatusWatch::setOwnEntries(const QList<AttentionEntry> &entries)
{
    if (std::exchange(m_ownEntries, entries) != entries)
        restart();
}

void StatusWatch::restart()
{
    ++m_round;
    m_request.cancel();
    m_etag.clear();
    m_nextRead.start(CollectionWatch::pause);
}

void StatusWatch::read()
{
    if (!m_path || !m_client.isOnline())
        return;
    ApiRequest request{.path = m_route == Route::Status ? "/status" : "/instances", .ifNoneMatch = m_etag};
    request.query.append({"limit", QByteArray::number(AttentionReport::maxEntries)});
    if (m_path->isEmpty())
        request.query.append({"used_in", QByteArray("true")});
    else
        request.query.append({"path", *m_path});
    m_request = m_http.send(m_client.state().node, request, this,
                            [this](const ApiResponse &response) { processResponse(response); },
                            {.wait = m_etag.isEmpty() ? std::chrono::seconds() : CollectionWatch::wait});
}

void StatusWatch::processResponse(const ApiResponse &response)
{
    using Phase = AttentionReport::Phase;
    const bool canWait = !response.etag.isEmpty() && (response.didWait || response.etag != m_etag);
    const std::chrono::milliseconds pause = canWait ? CollectionWatch::pause : CollectionWatch::pollInterval;
    if (response.status == 304) {
        m_nextRead.start(pause);
        return;
    }
    if (!response.ok()) {
        // Compat(0.4.0): such nodes have no list of instances, and those of 0.2.0 have no status.
        fail(response.status == 404 ? Phase::Unsupported : Phase::Failed, response.reason());
        return;
    }
    m_etag = response.etag;
    const auto publish = [this, pause, round = m_round](auto parsed) {
        auto &[report, problems] = parsed;
        if (round != m_round)
            return;
        if (!report) {
            fail(Phase::Failed, tr("The response of the node is invalid."));
            return;
        }
        m_report = *std::move(report);
        m_problems = std::move(problems);
        for (const AttentionEntry &entry : std::as_const(m_ownEntries)) {
            m_report.byPath[entry.path] << m_report.entries.size();
            m_report.entries << entry;
            m_problems.append({entry});
        }
        if (m_client.ownToken() && m_client.readable("/") == Readable::All)
            m_report.lacksTokens
                = m_report.gaps.removeIf([](const auto &gap) { return gap.reason == "permissions"; }) > 0;
        // A long list is read less often, because it has megabytes and changes all the time.
        m_nextRead.start(pause + std::chrono::milliseconds((m_report.entries.size() + m_report.instances.size()) / 4));
        Q_EMIT changed();
    };
    const auto parse = [body = response.body, route = m_route, path = *m_path] {
        const auto report = route == Route::Status ? parseAttentionReport(body) : parseInstanceReport(body, path);
        return std::pair(report, report ? groupEntries(report->entries) : QList<AttentionProblem>());
    };
    runInBackground(*this, parse, publish);
}

void StatusWatch::fail(AttentionReport::Phase phase, const QString &reason)
{
    const bool isUnsupported = phase == AttentionReport::Phase::Unsupported;
    if (isUnsupported) {
        m_report = {};
        m_problems.clear();
    }
    m_report.phase = phase;
    m_report.failure = reason;
    m_etag.clear();
    m_nextRead.start(isUnsupported ? CollectionWatch::wait : CollectionWatch::pollInterval);
    Q_EMIT changed();
}

} // namespace nesoi
