// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/metricspage.h"

#include "backup/backupservice.h"
#include "buildversion.h"
#include "discovery/dnsserver.h"
#include "gossip/clusterlogger.h"
#include "gossip/gossipservice.h"
#include "gossip/secretkeyservice.h"
#include "gossip/writeservice.h"
#include "history/historyservice.h"
#include "hooks/hookservice.h"
#include "resource/canonicaljson.h"
#include "rest/access/auditlog.h"
#include "rest/routes.h"
#include "rollout/rolloutservice.h"
#include "status/statusservice.h"

#include <QFile>

#include <dirent.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <limits>
#include <memory>
#include <span>

namespace nesoi
{

namespace
{

/// In the order of Refusal.
constexpr std::array<const char *, static_cast<size_t>(Refusal::Count)> refusalNames{
    "bad_request", "head_too_large",       "body_too_large", "encoding",      "expectation", "version", "timeout",
    "slow_reader", "too_many_connections", "input_budget",   "output_budget", "parser",      "tls",     "access"};

/// Sums one counter over all workers.
template <typename Select>
quint64 total(const NodeContext &node, Select select)
{
    quint64 sum = 0;
    for (const HttpWorker *worker : node.workers)
        sum += select(worker->metrics()).value();
    return sum;
}

void addRequests(const NodeContext &node, MetricsText &text)
{
    const QByteArrayList &labels = routeLabels();
    const auto labelOf = [&labels](size_t route) { return "route=\"" + labels[qsizetype(route)] + '"'; };
    text.family("nesoi_http_requests_total", "counter", "Requests answered, by route, method and status.");
    for (size_t route = 0; route < size_t(labels.size()); ++route) {
        for (size_t method = 0; method < HttpMetrics::methods.size(); ++method) {
            for (size_t status = 0; status <= HttpMetrics::statuses.size(); ++status) {
                const auto count = total(
                    node, [&](const HttpMetrics &m) -> const Counter & { return m.requests[route][method][status]; });
                if (count == 0)
                    continue;
                const QByteArray code = status < HttpMetrics::statuses.size()
                    ? QByteArray::number(HttpMetrics::statuses[status])
                    : QByteArray("other");
                text.sample(double(count),
                            labelOf(route) + ",method=\"" + HttpMetrics::methods[method] + "\",status=\"" + code + '"');
            }
        }
    }
    text.family("nesoi_http_request_duration_seconds", "histogram",
                "Time from a complete request to its response, by route.");
    for (size_t route = 0; route < size_t(labels.size()); ++route) {
        std::array<quint64, HttpMetrics::latencyBounds.size() + 1> counts{};
        quint64 any = 0;
        for (size_t i = 0; i < counts.size(); ++i) {
            counts[i] = total(node, [&](const HttpMetrics &m) -> const Counter & { return m.latency[route][i]; });
            any += counts[i];
        }
        const auto micros
            = total(node, [&](const HttpMetrics &m) -> const Counter & { return m.latencyMicroseconds[route]; });
        if (any != 0)
            text.histogram(HttpMetrics::latencyBounds, counts, double(micros) / 1e6, labelOf(route));
    }
    text.family("nesoi_http_refused_total", "counter",
                "Requests and connections that the transport refused. The reason length_required is deprecated: no "
                "request needs a length.");
    for (size_t reason = 0; reason < refusalNames.size(); ++reason) {
        const auto count = total(node, [&](const HttpMetrics &m) -> const Counter & { return m.refusals[reason]; });
        text.sample(double(count), QByteArray("reason=\"") + refusalNames[reason] + '"');
    }
    text.sample(0, "reason=\"length_required\""); // Compat(preview): Dashboards may ask for this reason.
}

void addConnections(const NodeContext &node, MetricsText &text)
{
    text.single("nesoi_http_connections", "gauge", "Open client connections.",
                node.budget.connections.load(std::memory_order_relaxed));
    text.single("nesoi_http_connections_total", "counter", "Connections accepted.",
                double(total(node, [](const HttpMetrics &m) -> const Counter & { return m.accepted; })));
    text.single("nesoi_http_received_bytes_total", "counter", "Bytes received from clients.",
                double(total(node, [](const HttpMetrics &m) -> const Counter & { return m.bytesReceived; })));
    text.single("nesoi_http_sent_bytes_total", "counter", "Bytes sent to clients.",
                double(total(node, [](const HttpMetrics &m) -> const Counter & { return m.bytesSent; })));
    text.single("nesoi_http_input_buffered_bytes", "gauge",
                "Bytes of unfinished requests, which count towards --max-input-buffered.",
                double(node.budget.inputBuffered.load(std::memory_order_relaxed)));
    text.single("nesoi_http_output_buffered_bytes", "gauge", "Bytes of responses that clients have not read yet.",
                double(node.budget.outputBuffered.load(std::memory_order_relaxed)));
}

void addStorage(const NodeContext &node, MetricsText &text)
{
    const Writer::Statistics writer = node.writer.statistics();
    const WriteService::Statistics writes = node.gossip.writes().statistics();
    text.single("nesoi_writes_total", "counter", "Writes committed.", double(writer.writes));
    text.single("nesoi_writes_refused_total", "counter",
                "Writes refused because of a failed condition, a missing resource or a conflict.",
                double(writer.refused + writes.refused));
    text.single("nesoi_writes_failed_total", "counter", "Writes that failed because of the disk.",
                double(writer.failed));
    text.single("nesoi_writes_too_few_copies_total", "counter", "Writes that too few disks have confirmed in time.",
                double(writes.tooFewCopies));
    text.family("nesoi_conditional_writes_total", "counter", "Conditional writes, by who has checked the condition.");
    text.sample(double(writes.decidedByLeader), "decided_by=\"leader\"");
    text.sample(double(writes.decidedByNode), "decided_by=\"node\"");
    text.single("nesoi_writes_queued", "gauge", "Writes that are waiting to be committed.", double(writer.queued));
    text.single("nesoi_log_fsyncs_total", "counter", "Transactions of the data file, with one fsync each.",
                double(writer.log.transactions));
    text.single("nesoi_log_commit_seconds_total", "counter", "Time spent in commits.", writer.commitSeconds);
    text.family("nesoi_write_batch_size", "histogram", "Records per transaction (group commit).");
    std::array<double, std::size(Writer::batchBounds)> bounds{};
    std::ranges::copy(Writer::batchBounds, bounds.begin());
    text.histogram(bounds, writer.batchBuckets, double(writer.writes + writer.merged));
    text.family("nesoi_log_rows", "gauge", "Rows of the data file's log.");
    text.sample(double(writer.log.liveRows), "kind=\"live\"");
    text.sample(double(writer.log.historyRows), "kind=\"history\"");
    text.single("nesoi_log_history_bytes", "gauge", "Superseded rows that are not pruned yet.",
                double(writer.log.historyBytes));
    text.single("nesoi_log_pruned_rows_total", "counter", "Superseded rows deleted.", double(writer.log.pruned));
    text.single("nesoi_log_file_bytes", "gauge", "Size of the data file and its write-ahead log.",
                double(writer.fileBytes));
    text.single("nesoi_disk_free_bytes", "gauge", "Free space on the disk with the data file.",
                double(node.writer.diskFreeBytes()));
    text.single("nesoi_storage_ready", "gauge", "1 while the disk accepts writes.", node.writer.storageError() ? 0 : 1);
}

void addSecrets(const NodeContext &node, MetricsText &text)
{
    text.single("nesoi_secret_versions_without_key", "gauge", "Versions of secrets whose key this node lacks.",
                double(node.secretKeyService->unreadableVersions()));
    text.single("nesoi_secret_erasure_pending", "gauge",
                "1 while the data file may still contain a destroyed or re-encrypted version of a secret.",
                node.writer.statistics().log.hasSecretsToErase);
}

void addBackups(const BackupService::Status &backups, MetricsText &text)
{
    text.single("nesoi_backup_age_seconds", "gauge", "Time since the last good backup began; +Inf if there is none.",
                backups.ageSeconds.value_or(std::numeric_limits<double>::infinity()));
    text.single("nesoi_backup_interval_seconds", "gauge", "The value of --backup-every.",
                double(backups.intervalSeconds));
    text.single("nesoi_backup_bytes", "gauge", "Size of the last good backup.", double(backups.bytes));
    text.family("nesoi_backups_total", "counter", "Attempts to make a backup, by how they ended.");
    text.sample(double(backups.made), "result=\"ok\"");
    text.sample(double(backups.failed), "result=\"failed\"");
}

void addReplication(const NodeContext &node, MetricsText &text)
{
    const Writer::Statistics writer = node.writer.statistics();
    text.single("nesoi_replication_applied_total", "counter", "Other nodes' records that were committed here.",
                double(writer.merged));
    text.single("nesoi_replication_stale_total", "counter",
                "Other nodes' records that were not newer than the local ones.", double(writer.stale));
    text.single("nesoi_cluster_unreadable_total", "counter",
                "Messages of other nodes that were damaged or could not be decrypted.",
                double(node.unreadable.count()));
    text.single("nesoi_store_collected_total", "counter", "Tombstones that were dropped for good.",
                double(writer.collected));
    text.single("nesoi_history_copied", "gauge", "1 once this node has copied the history of the other nodes.",
                node.history.isCopied());
}

void addStore(const NodeContext &node, MetricsText &text)
{
    const Store::Size size = node.store.size();
    text.family("nesoi_store_resources", "gauge", "Resources held, by kind.");
    for (const KindTraits &traits : resourceKinds) {
        if (!traits.label.isEmpty())
            text.sample(double(size.of(traits.kind)), "kind=\"" + traits.label.toByteArray() + '"');
    }
    text.sample(double(size.services), "kind=\"service\"");
    text.sample(double(size.tombstones), "kind=\"tombstone\"");
    text.single("nesoi_store_bytes", "gauge", "Bytes of all live resources.", double(size.bytes));
    text.single("nesoi_store_used_ratio", "gauge", "How much of --max-storage is used; above 1 in the reserve.",
                double(size.stored) / double(node.writer.maxStorage()));
}

/// Only the clients with at least a hundredth of the stored data have their own samples.
void addUsageOfClients(std::span<const Account> accounts, MetricsText &text)
{
    constexpr qint64 maxClients = 100;
    const auto add = [&text](const Account &account) {
        const QByteArray client = "client=" + jsonString(account.name);
        text.sample(double(account.bytes - account.tombstoneBytes), client + ",kind=\"live\"");
        text.sample(double(account.tombstoneBytes), client + ",kind=\"tombstone\"");
    };
    qint64 stored = 0;
    for (const Account &account : accounts)
        stored += account.bytes;
    text.family("nesoi_store_client_bytes", "gauge", "Bytes of --max-storage that a token or an address uses.");
    Account others{.name = "(others)"};
    for (const Account &account : accounts) {
        if (account.bytes > 0 && account.bytes * maxClients >= stored) {
            add(account);
        } else {
            others.bytes += account.bytes;
            others.tombstoneBytes += account.tombstoneBytes;
        }
    }
    add(others);
}

void addQuotas(std::vector<Account> &&accounts, MetricsText &text)
{
    constexpr size_t maxTokens = 100;
    const auto ratioOf = [](const Account &account) { return double(account.bytes) / double(account.quota()); };
    std::erase_if(accounts, [](const Account &account) { return account.quota() == 0; });
    std::ranges::stable_sort(accounts, std::greater(), ratioOf);
    text.family("nesoi_token_quota_used_ratio", "gauge", "How much of its quota a token uses, for the 100 highest.");
    for (const Account &account : std::span(accounts).first(std::min(accounts.size(), maxTokens)))
        text.sample(ratioOf(account), "token=" + jsonString(account.name));
}

/// Sums a value over all workers.
template <typename Select>
double sumOfLive(const NodeContext &node, Select select)
{
    double sum = 0;
    for (const auto &[worker, live] : node.live)
        sum += double(select(*live));
    return sum;
}

void addLive(const NodeContext &node, MetricsText &text)
{
    text.single("nesoi_waiting_reads", "gauge", "Reads that wait for a change (long polling).",
                sumOfLive(node, [](const LiveState &live) { return live.waitingReads.load(); }));
    text.single("nesoi_event_streams", "gauge", "Clients of /events.",
                sumOfLive(node, [](const LiveState &live) { return live.streams.load(); }));
    text.single("nesoi_events_sent_total", "counter", "Events sent, counted for each stream.",
                sumOfLive(node, [](const LiveState &live) { return live.eventsSent.value(); }));
    text.single("nesoi_event_resets_total", "counter",
                "Streams that were reset, because their clients reconnected too late or were too slow.",
                sumOfLive(node, [](const LiveState &live) { return live.resets.value(); }));
    text.single("nesoi_hosts_with_ttl", "gauge", "Hosts that expire unless they are refreshed.",
                double(node.liveness.watched()));
    text.single("nesoi_hosts_expired", "gauge", "Hosts that have expired and are not deleted.",
                double(node.liveness.deadCount()));
}

double uptimeSeconds(const NodeContext &node)
{
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - node.startedAt).count();
}

double residentBytes()
{
    QFile file(QStringLiteral("/proc/self/statm"));
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    return file.readAll().split(' ').value(1).toDouble() * double(sysconf(_SC_PAGESIZE));
}

double openDescriptors()
{
    const std::unique_ptr<DIR, int (*)(DIR *)> folder(opendir("/proc/self/fd"), closedir);
    double count = -3; // ".", ".." and the folder itself
    while (folder && readdir(folder.get()))
        ++count;
    return qMax(0.0, count);
}

void addProcess(const NodeContext &node, MetricsText &text)
{
    text.single("nesoi_dns_queries_total", "counter", "DNS queries.", node.dns ? double(node.dns->queries()) : 0);
    text.family("nesoi_build_info", "gauge", "The node's release and build; always 1.");
    text.sample(1, QByteArray("version=\"") + buildVersion() + '"');
    text.single("nesoi_uptime_seconds", "gauge", "Time since the node was started.", uptimeSeconds(node));
    text.single("process_cpu_seconds_total", "counter", "User and system time.",
                double(std::clock()) / double(CLOCKS_PER_SEC));
    text.single("process_resident_memory_bytes", "gauge", "Resident memory.", residentBytes());
    text.single("nesoi_memory_used_ratio", "gauge",
                "How much of its memory the node needs; from 0.7 of a hard limit on, it refuses new data.",
                node.writer.memory().ratio());
    text.single("process_open_fds", "gauge", "Open file descriptors.", openDescriptors());
}

// ---- Web-hooks

void addHooks(const HookService::Statistics &hooks, MetricsText &text)
{
    text.family("nesoi_hook_deliveries_total", "counter", "Attempts of this node to notify a web-hook, by outcome.");
    for (size_t kind = 0; kind < hooks.attempts.size(); ++kind) {
        const QByteArrayView outcome = toText(static_cast<HookResponse::Kind>(kind));
        text.sample(double(hooks.attempts[kind]), "outcome=\"" + outcome.toByteArray() + '"');
    }
    text.family("nesoi_hook_delivery_seconds", "histogram", "How long an attempt took.");
    text.histogram(HookService::latencyBounds, hooks.latency, hooks.latencySum);
    text.single("nesoi_hooks_waiting", "gauge",
                "Web-hooks that wait for a notification; 0 if another node is the leader.",
                double(hooks.depth.waiting));
    text.single("nesoi_hooks_under_way", "gauge", "Web-hooks with a notification in flight.",
                double(hooks.depth.inFlight));
    text.single("nesoi_hooks_failing", "gauge", "Web-hooks for which deliveries failed for 24 hours.",
                double(hooks.depth.failing));
    text.single("nesoi_hook_oldest_waiting_seconds", "gauge",
                "How long the oldest undelivered change has been waiting.", double(hooks.depth.oldest) / 1000);
}

// ---- Rollouts

void addRollouts(const RolloutService::Statistics &rollouts, MetricsText &text)
{
    using enum RolloutState;
    const auto written = [&rollouts](RolloutState state) { return double(rollouts.written.at(size_t(state))); };
    text.single("nesoi_rollouts_running", "gauge", "Rollouts that have not ended.", double(rollouts.running));
    text.single("nesoi_rollout_steps_total", "counter", "Steps of rollouts that this node has started.",
                written(Running));
    text.family("nesoi_rollouts_ended_total", "counter", "Rollouts that this node has ended, by their last state.");
    for (const RolloutState state : {Promoted, TakenBack, Aborted, Superseded})
        text.sample(written(state), "state=\"" + rolloutStateName(state).toByteArray() + '"');
}

// ---- The status

void addStatus(const StatusBoard::State &status, MetricsText &text)
{
    std::array<double, statusTypeCount> counts{};
    for (const auto &[key, row] : status.rows)
        ++counts.at(size_t(row.entry.type));
    text.family("nesoi_status_entries", "gauge", "Entries of GET /status, by type.");
    for (size_t type = 0; type < counts.size(); ++type) {
        const StatusTraits &traits = traitsOf(StatusType(type));
        const QByteArray severity = statusSeverityNames.at(size_t(traits.severity));
        text.sample(counts.at(type), "type=" + jsonString(traits.name) + ",severity=" + jsonString(severity));
    }
    text.single("nesoi_status_complete", "gauge", "1 if this node knows all entries.", status.gaps.empty());
}

void addBypasses(const StatusService &status, MetricsText &text)
{
    text.family("nesoi_policy_bypasses_total", "counter", "Bypasses of policies in the whole cluster, by kind.");
    for (size_t kind = 0; kind < bypassNames.size(); ++kind)
        text.sample(double(status.countOf(Bypass(kind))), "kind=" + jsonString(bypassNames.at(kind)));
}

// ---- The cluster

void addTraffic(const GossipNode::Statistics &gossip, MetricsText &text)
{
    text.single("nesoi_gossip_sent_datagrams_total", "counter", "Datagrams sent.", double(gossip.datagramsSent));
    text.single("nesoi_gossip_received_datagrams_total", "counter", "Datagrams received.",
                double(gossip.datagramsReceived));
    text.single("nesoi_gossip_sent_bytes_total", "counter", "Bytes of the datagrams sent.", double(gossip.bytesSent));
    text.single("nesoi_gossip_received_bytes_total", "counter", "Bytes of the datagrams received.",
                double(gossip.bytesReceived));
    text.single("nesoi_gossip_sent_records_total", "counter", "Records in the datagrams sent.",
                double(gossip.recordsSent));
    text.single("nesoi_gossip_received_records_total", "counter", "Records in the datagrams received.",
                double(gossip.recordsReceived));
    text.family("nesoi_gossip_refused_total", "counter",
                "What gossip refused: datagrams (malformed, version, "
                "cluster), records (overload), ids (members).");
    text.sample(double(gossip.refusedMalformed), "reason=\"malformed\"");
    text.sample(double(gossip.refusedVersion), "reason=\"version\"");
    text.sample(double(gossip.refusedCluster), "reason=\"cluster\"");
    text.sample(double(gossip.refusedOverload), "reason=\"overload\"");
    text.sample(double(gossip.refusedMembers), "reason=\"members\"");
}

void addStates(std::span<const Member> members, MetricsText &text)
{
    text.family("nesoi_cluster_members", "gauge", "Nodes that this node knows, itself included, by state.");
    for (const MemberState state : {MemberState::Alive, MemberState::Suspect, MemberState::Dead, MemberState::Left}) {
        const auto count = std::ranges::count(members, state, &Member::state);
        text.sample(double(count), "state=\"" + toText(state).toByteArray() + '"');
    }
}

void addMajority(const ClusterView &view, MetricsText &text)
{
    text.single("nesoi_cluster_majority", "gauge",
                "Size of a majority: more than half of the voters, or else of the nodes that have not left.",
                view.majority);
    text.single("nesoi_cluster_cut_off", "gauge", "1 if this node sees no majority.", view.isCutOff ? 1 : 0);
    text.single("nesoi_cluster_expiry_held", "gauge", "1 while no host expires, because this node is or was cut off.",
                view.horizon.isHeld ? 1 : 0);
}

QByteArray label(const char *name, NodeId id)
{
    return name + ("=\"" + id.toHex() + '"');
}

void addMembers(std::span<const Member> members, MetricsText &text)
{
    text.family("nesoi_cluster_member_phi", "gauge", "Suspicion that a node has failed; 8 is almost certain.");
    for (const Member &member : members)
        text.sample(member.phi, label("member", member.id));
    text.family("nesoi_cluster_member_compared_seconds", "gauge",
                "Time since the last finished comparison with a node began.");
    for (const Member &member : members) {
        if (member.comparedAgoMs)
            text.sample(double(*member.comparedAgoMs) / 1000, label("member", member.id));
    }
    text.family("nesoi_cluster_member_clock_offset_seconds", "gauge", "Another node's wall clock minus this node's.");
    for (const Member &member : members) {
        if (member.clockOffsetMs)
            text.sample(*member.clockOffsetMs / 1000, label("member", member.id));
    }
}

/// An alert cannot use the metric of all members: it goes on growing for those that have left.
void addOwnComparison(const NodeContext &node, const ClusterView &view, MetricsText &text)
{
    const auto self = std::ranges::find(view.members, view.self, &Member::id);
    const auto agoMs = self == view.members.end() ? std::nullopt : self->comparedAgoMs;
    text.single("nesoi_cluster_compared_seconds", "gauge",
                "Time since this node's last finished comparison began; without one, since its start.",
                agoMs ? double(*agoMs) / 1000 : uptimeSeconds(node));
}

} // namespace

void addCluster(const ClusterView &view, MetricsText &text)
{
    const std::span measured(view.members.data(), std::min(view.members.size(), maxMeasuredMembers));
    addTraffic(view.gossip, text);
    addStates(view.members, text);
    addMajority(view, text);
    addMembers(measured, text);
    text.single("nesoi_cluster_is_leader", "gauge", "1 while this node is the leader.", view.leader == view.self);
    text.single("nesoi_cluster_has_leader", "gauge", "1 while the nodes agree on a leader.", view.leader != NodeId());
    text.single("nesoi_cluster_leader_changes_total", "counter",
                "Times that this node saw the leader change or disappear.", double(view.gossip.leaderChanges));
    text.single("nesoi_cluster_clock_offset_seconds", "gauge",
                "How far the cluster's clocks are ahead, by their median.", view.clockOffsetMs / 1000);
    text.family("nesoi_comparisons_total", "counter",
                "Comparisons that this node made with other nodes because their data differed, by how they ended.");
    text.sample(double(view.gossip.comparisons), "result=\"ok\"");
    text.sample(double(view.gossip.comparisonsFailed), "result=\"failed\"");
}

void addDeprecated(const ClusterView &view, const ChangeCounter &changes, MetricsText &text)
{
    const std::span measured(view.members.data(), std::min(view.members.size(), maxMeasuredMembers));
    text.family("nesoi_catch_ups_total", "counter", "Deprecated: the same as nesoi_comparisons_total.");
    text.sample(double(view.gossip.comparisons), "result=\"ok\"");
    text.sample(double(view.gossip.comparisonsFailed), "result=\"failed\"");
    text.family("nesoi_cluster_member_behind_versions", "gauge",
                "Deprecated, use nesoi_cluster_member_compared_seconds: changes that a node is not known to have.");
    for (const Member &member : measured)
        text.sample(double(changes.behind(view, member)), label("member", member.id));
    text.family("nesoi_replication_lag_versions", "gauge",
                "Deprecated, use nesoi_cluster_member_compared_seconds: differing parts of another node's data that "
                "this node has yet to fetch.");
    qint64 others = ChangeCounter::lacking(view);
    for (const Member &member : measured) {
        text.sample(double(member.partsToCompare), label("origin", member.id));
        others -= member.partsToCompare;
    }
    text.sample(double(others), "origin=\"other\"");
    text.single("nesoi_replication_refused_total", "counter",
                "Deprecated, use nesoi_cluster_member_clock_offset_seconds: always 0, because no record is refused for "
                "its timestamp.",
                0);
    text.single("nesoi_replication_reissued_total", "counter",
                "Deprecated: always 0, because a restored data file needs no new versions.", 0);
}

/// Returns Prometheus' text format 0.0.4 (docs/reference/metrics.md).
std::optional<Response> getMetrics(const ApiCall &call)
{
    const NodeContext &node = call.node;
    MetricsText text;
    addRequests(node, text);
    addConnections(node, text);
    addStorage(node, text);
    addSecrets(node, text);
    if (node.backups)
        addBackups(node.backups->status(), text);
    text.single("nesoi_audit_dropped_total", "counter", "Lines that are missing from the audit log.",
                node.audit ? double(node.audit->dropped()) : 0);
    addReplication(node, text);
    addStore(node, text);
    std::vector<Account> accounts = node.store.accounts();
    addUsageOfClients(accounts, text);
    addQuotas(std::move(accounts), text);
    const auto view = node.gossip.view();
    addCluster(*view, text);
    addOwnComparison(node, *view, text);
    addDeprecated(*view, *node.changes, text); // Compat(preview): Dashboards may ask for these metrics.
    addHooks(node.hooks.statistics(), text);
    addRollouts(node.rollouts.statistics(), text);
    node.status->board().read([&text](const auto &status) { addStatus(status, text); });
    addBypasses(*node.status, text);
    addLive(node, text);
    addProcess(node, text);
    return Response{.contentType = "text/plain; version=0.0.4; charset=utf-8", .body = text.take()};
}

} // namespace nesoi
