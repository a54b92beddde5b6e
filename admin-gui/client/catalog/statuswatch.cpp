// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/statuswatch.h"

#include "client/catalog/policywatch.h"
#include "client/jobs/background.h"
#include "client/transport/clusterclient.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "common/api/status/statusproblems.h"
#include "store/entitytag.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxFollowedServices = 16; ///< The entries of further services stay as the node sends them.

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

/// Returns a lower number for a more urgent problem.
int rankOfProblem(const AttentionProblem &problem)
{
    using enum StatusType;
    const auto namesSites = [](const AttentionEntry &entry) { return entry.details.contains(u"lost_sites"); };
    if (problem.type == NodeCutOff && problem.details.contains(u"is_entry"))
        return 0; // It explains the other entries.
    if (problem.severity == StatusSeverity::Critical)
        return 1;
    if (problem.isProblem() && (namesSites(problem) || std::ranges::any_of(problem.others, namesSites)))
        return 2;
    if (problem.type == RolloutWaiting)
        return 3;
    return problem.isProblem() && !problem.isOneOf({TokenExpiring, CertificateExpiring, MixedReleases}) ? 4 : 5;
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
    std::ranges::stable_sort(problems, {}, rankOfProblem);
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
        watch->m_policies = &PolicyWatch::of(client);
        connect(&client, &ClusterClient::statusRead, watch, &StatusWatch::updateOwnDetails);
        connect(watch, &StatusWatch::changed, watch, &StatusWatch::followServices);
        watch->follow(QByteArray());
    }
    return *watch;
}

void StatusWatch::follow(const std::optional<QByteArray> &path)
{
    m_path = path;
    m_report = {};
    m_problems.clear();
    m_unusedChanges.clear();
    restart();
    Q_EMIT changed();
}

void StatusWatch::setOwnEntries(const QList<AttentionEntry> &entries)
{
    if (std::exchange(m_ownEntries, entries) != entries)
        restart();
}

void StatusWatch::followServices()
{
    auto before = std::exchange(m_services, {});
    for (const AttentionEntry &entry : std::as_const(m_report.entries)) {
        if (!entry.isOneOf({StatusType::HostsExpired, StatusType::InstancesUnhealthy})
            || m_services.size() == maxFollowedServices)
            continue;
        auto &instances = m_services.try_emplace(entry.path, std::move(before[entry.path])).first->second;
        if (!instances) {
            instances = std::make_unique<StatusWatch>(m_client, Route::Instances);
            instances->follow(entry.path);
        }
    }
}

void StatusWatch::updateOwnDetails()
{
    OwnDetails own = m_unusedChanges;
    for (const MemberStatus &member : m_client.status().members) {
        const QByteArray path = "/cluster/members/" + member.id;
        if (member.isBeyondPartition())
            own[path][u"cut_off"] = member.state == MemberStatus::State::CutOff;
        else if (member.id == m_client.status().self && m_client.status().isCutOff)
            own[path][u"is_entry"] = true;
    }
    for (const auto &[service, instances] : m_services) {
        if (!instances->report().coversResources())
            continue;
        WaveLabels waves;
        for (const QByteArray &path : m_report.worstOf(service)->subjects) {
            if (const Policy *policy = m_policies->find(path); policy && !policy->waves.isEmpty())
                waves = WaveLabels::parse(policy->waves.toStdString());
        }
        const auto siteOf = [&waves](const InstanceRow &row) { return row.siteIn(waves); };
        if (const QStringList sites = findLostSites(instances->report().instances, siteOf); !sites.isEmpty())
            own[service][u"lost_sites"] = QJsonArray::fromStringList(sites);
    }
    if (std::exchange(m_ownDetails, own) != own)
        restart();
}

void StatusWatch::restart()
{
    ++m_round;
    m_request.cancel();
    m_hostsRequest.cancel();
    m_etag.clear();
    m_nextRead.start(CollectionWatch::pause);
}

void StatusWatch::read()
{
    if (!m_path || !m_client.isOnline())
        return;
    checkWorkingVersions();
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
        report->hasServed = m_report.hasServed;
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
    const auto parse = [body = response.body, route = m_route, path = *m_path, own = m_ownDetails] {
        const auto report = route == Route::Status ? parseAttentionReport(body, own) : parseInstanceReport(body, path);
        return std::pair(report, report ? groupEntries(report->entries) : QList<AttentionProblem>());
    };
    runInBackground(*this, parse, publish);
}

/// Finds out whether the version before a blamed change has served. A host says which version it serves with, so this
/// reads the hosts as they were at the change, one service after the other.
void StatusWatch::checkWorkingVersions()
{
    const auto keyOf = [](const AttentionEntry &one) { return std::pair(one.path, one.timeIn(u"working_version")); };
    const auto next = std::ranges::find_if(std::as_const(m_report.entries), [&](const AttentionEntry &one) {
        return one.guessesWorkingVersion() && !m_report.hasServed.contains(keyOf(one));
    });
    if (next == m_report.entries.cend() || !m_path->isEmpty() || m_hostsRequest.isActive())
        return;
    const QByteArray time = next->details[u"changed_at"].toString().toLatin1();
    const ApiRequest request{.path = "/history", .query = {{"path", next->path}, {"at", time}, {"partial", "true"}}};
    const auto process = [this, entry = *next, key = keyOf(*next)](const ApiResponse &response) {
        if (response.error || response.status == 429 || response.status >= 500)
            return; // The next read() tries again.
        const QJsonObject hosts = QJsonDocument::fromJson(response.body)[u"resources"].toObject();
        if (hosts.isEmpty())
            checkAgeOfService(entry);
        m_report.hasServed[key] = std::any_of(hosts.begin(), hosts.end(), [&entry](const QJsonValue &host) {
            return host[u"using"][QLatin1StringView(entry.blamedPath())] == entry.details[u"working_version"];
        });
        checkWorkingVersions();
        Q_EMIT changed();
    };
    m_hostsRequest = m_http.send(m_client.state().node, request, this, process);
}

/// Finds out whether a service has got its first host only after the blamed change.
void StatusWatch::checkAgeOfService(const AttentionEntry &entry)
{
    const QByteArray before = entityTag(RecordVersion{HybridTime::fromMicroseconds(entry.timeIn(u"changed_at")), {}});
    const ApiRequest request{.path = "/history", .query = {{"path", entry.path}, {"before", before}, {"limit", "1"}}};
    const auto process = [this, entry](const ApiResponse &response) {
        if (response.ok() && !response.lacksHistory && QJsonDocument::fromJson(response.body).array().isEmpty())
            m_unusedChanges[entry.path][u"unused_at"] = entry.details[u"changed_at"];
        updateOwnDetails();
    };
    m_http.send(m_client.state().node, request, this, process).detach();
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
