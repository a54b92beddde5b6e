// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "protectedrollouts.h"

#include "resource/token.h"
#include "rollout/requests/policyrules.h"
#include "rollout/requests/reviews.h"
#include "rollout/requests/startrequest.h"
#include "store/recordfields.h"
#include "store/schemacheck.h"

#include <functional>
#include <tuple>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr double meanRequestPause = 400 * millisecond;

std::vector<ApprovalChecker::Client> protectedClients()
{
    const QByteArray prefix = racerPrefix + QByteArray("-");
    return {{.name = prefix + "ci", .person = "ci"},
            {.name = prefix + "oncall", .person = "oncall", .mayActInEmergency = true},
            {.name = prefix + "sso/alice", .person = "alice"},
            {.name = prefix + "vpn/alice", .person = "alice"},
            {.name = prefix + "sso/bob", .person = "bob", .mayApprove = false}};
}

std::vector<Document> policyAndTokens(const std::vector<ApprovalChecker::Client> &clients, int approvals)
{
    std::vector<Document> documents;
    QByteArrayList approvers;
    QByteArrayList emergency;
    for (const ApprovalChecker::Client &client : clients) {
        if (client.mayApprove)
            approvers.append(jsonString(client.name));
        if (client.mayActInEmergency)
            emergency.append(jsonString(client.name));
        const QByteArray token = tokenNameOf(client.name).toByteArray();
        documents.push_back(*parseDocument(*ResourcePath::parse("/tokens/" + token),
                                           R"({"allow": {}, "name": )" + jsonString(token) + '}', {},
                                           {.newSecret = token}));
    }
    const QByteArray policy = R"({"name": "all", "covers": "/app/*", "approvals": )" + QByteArray::number(approvals)
        + R"(, "approvers": [)" + approvers.join(',') + R"(], "emergency": [)" + emergency.join(',')
        + R"(], "metric": )" + SimulatedPrometheus::metric + '}';
    documents.push_back(*parseDocument(*ResourcePath::parse("/policies/all"), policy, {}));
    return documents;
}

std::optional<RolloutProposal> proposalAt(const SimulatedNode &node)
{
    const RecordPointer record = node.store().find(RolloutChecker::application().part(ResourceKind::Proposal));
    return record ? RolloutProposal::parse(*record) : std::nullopt;
}

RolloutCaller callerOf(const ApprovalChecker::Client &client, const SimulatedNode &node)
{
    return {.client = client.name, .reason = "a reason", .now = node.clusterMicroseconds()};
}

} // namespace

ProtectedRollouts::ProtectedRollouts(Cluster &cluster, SimulatedRollouts &rollouts, int approvals, bool isHealthy)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_random(cluster.random().split())
    , m_checker(cluster, rollouts.checker(), approvals, isHealthy)
    , m_prometheus(cluster, rollouts.checker())
    , m_clients(protectedClients())
    , m_setup(policyAndTokens(m_clients, approvals))
{
    SimulatedRollouts::Hooks &hooks = rollouts.hooks();
    hooks.committed = [this](const SimulatedNode &node, const Commit &commit) {
        m_checker.committed(node, commit);
        m_prometheus.committed(node, commit);
    };
    hooks.ask = std::bind_front(&SimulatedPrometheus::ask, &m_prometheus);
    hooks.moved = std::bind_front(&SimulatedPrometheus::moved, &m_prometheus);
    hooks.mutate = std::bind_front(&ProtectedRollouts::mutate, this);
    hooks.written = std::bind_front(&ApprovalChecker::written, &m_checker);
    for (SimulatedNode *node : cluster.live())
        std::ignore = ensurePolicy(*node);
    observe();
    cluster.timeline().after(5 * second, [this] { act(); });
}

void ProtectedRollouts::observe()
{
    for (const SimulatedInstance &instance : m_rollouts.instances()) {
        const std::optional<int> candidate = instance.runningCandidate();
        if (candidate)
            m_checker.runs(instance.host(), *candidate, instance.applicationVersion());
        if (!instance.version().isEmpty())
            m_prometheus.scrape(instance.host(), candidate);
    }
    m_cluster.timeline().after(100 * millisecond, [this] { observe(); });
}

/// Returns whether the node has the policy and the tokens. Otherwise, as after the loss of all disks, it stores them.
bool ProtectedRollouts::ensurePolicy(SimulatedNode &node)
{
    bool isComplete = true;
    for (const Document &document : m_setup) {
        if (node.store().holds(document.path))
            continue;
        node.submit(WriteRequest{.document = document});
        isComplete = false;
    }
    return isComplete;
}

SimulatedNode *ProtectedRollouts::anyNode()
{
    SimulatedNode *node = m_cluster.anyLive();
    return node && !node->isLeaving() && ensurePolicy(*node) ? node : nullptr;
}

// ---- The clients

void ProtectedRollouts::act()
{
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanRequestPause)), [this] { act(); });
    SimulatedNode *node = anyNode();
    if (!node)
        return;
    RolloutChecker &configs = m_rollouts.checker();
    const ResourcePath application = RolloutChecker::application();
    const RecordPointer rollout = node->store().find(application.part(ResourceKind::Rollout));
    const std::optional<RolloutProposal> proposal = proposalAt(*node);
    const bool isWaiting = proposal && proposal->state == ProposalState::Waiting;
    if (isWaiting && (m_isHealed || m_random.chance(0.65))) {
        review(*proposal, m_isHealed || m_random.chance(0.95));
    } else if (m_isHealed) {
        return;
    } else if (!node->store().holds(application)) {
        const int config = configs.add({.isForced = true});
        m_checker.creates(config);
        write(*node, config, false);
    } else if (m_random.chance(isWaiting ? 0.5 : 0.05)) {
        const int config
            = proposal && m_random.chance(0.3) ? RolloutChecker::numberIn(proposal->candidate.text) : configs.add({});
        const bool isEmergency = m_random.chance(0.7);
        write(*node, m_random.chance(0.15) ? std::nullopt : std::optional(config), isEmergency);
    } else if (rollout && m_random.chance(0.04)) {
        endRollout(*node, configs.rolloutIn(*rollout));
    } else {
        propose(*node, proposal);
    }
}

/// Does what the entrance for writes does. Returns nothing if that refuses the write.
std::optional<WriteRequest> ProtectedRollouts::admit(const SimulatedNode &node, WriteRequest &&write) const
{
    const bool isSkipped = has(Mutant::SkipPolicy) && write.document.path.kind() == ResourceKind::Application;
    return isSkipped || !enforcePolicy(node.store(), write, {}) ? std::optional(std::move(write)) : std::nullopt;
}

/// config: nothing for a deletion.
void ProtectedRollouts::write(SimulatedNode &node, std::optional<int> config, bool isEmergency)
{
    const Client &client = anyClient();
    if (config && isEmergency)
        m_checker.writesInEmergency(client, *config);
    const QByteArray fields = fieldsWithReason("a reason");
    auto request
        = admit(node,
                {.operation = config ? WriteRequest::Operation::Put : WriteRequest::Operation::Delete,
                 .document = config ? RolloutChecker::documentOf(*config) : Document{RolloutChecker::application(), {}},
                 .client = client.name,
                 .fields = isEmergency ? withEmergency(fields) : fields});
    if (!request)
        return;
    if (config)
        m_rollouts.force(*config);
    m_rollouts.request(node, *std::move(request), config ? "write " + QByteArray::number(*config) : "delete");
}

/// RolloutChecker finds an early promotion that is not refused.
void ProtectedRollouts::endRollout(SimulatedNode &node, const Rollout &rollout)
{
    const bool aborts = m_random.chance(0.25);
    WriteRequest write = (aborts ? abortRollout : promoteRollout)(node.store(), rollout.path(), rollout.version(),
                                                                  callerOf(anyClient(), node));
    if (m_random.chance(0.5))
        write.fields = withEmergency(write.fields);
    if (auto request = admit(node, std::move(write)))
        m_rollouts.request(node, *std::move(request), aborts ? "abort" : "promote");
}

/// The author of the last proposal may repeat it, also on a new base, or replace it.
void ProtectedRollouts::propose(SimulatedNode &node, const std::optional<RolloutProposal> &last)
{
    RolloutChecker &configs = m_rollouts.checker();
    int config = last ? RolloutChecker::numberIn(last->candidate.text) : 0;
    const Client &client = last && m_random.chance(0.5) ? *m_authors.at(config) : anyClient();
    if (!last || &client != m_authors.at(config) || last->state == ProposalState::Started || m_random.chance(0.5)) {
        SimulatedConfig next = m_random.chance(0.3) ? m_rollouts.randomConfig() : SimulatedConfig();
        next.maxUnavailable = next.maxUnavailable.value_or(InstanceShare{1, false});
        next.hasBadMetric = m_random.chance(0.3);
        config = configs.add(next);
        m_authors[config] = &client;
    }
    RolloutOptions::Parameters parameters = SimulatedRollouts::parametersOf(configs.config(config));
    parameters.steps = config % 2 == 0 ? "1,50%" : "2";
    parameters.allowUntested = config % 3 == 0 ? "true" : "false";
    m_checker.proposes(client, config, parameters.allowUntested == "true");
    const RolloutStart start{.base = node.store().find(RolloutChecker::application()),
                             .candidate = RolloutChecker::documentOf(config),
                             .options = *RolloutOptions::parse(parameters)};
    const RolloutCaller caller = callerOf(has(Mutant::ForgetAuthor) ? m_clients.back() : client, node);
    auto write = startRollout(node.store(), SimulatedRollouts::livenessOf(node), start, caller);
    auto request = write ? admit(node, *std::move(write)) : std::nullopt;
    if (!request)
        return;
    if (has(Mutant::KeepProposalId) && last && last->base == start.base->version()
        && !request->document.text.isEmpty()) {
        RolloutProposal next = RolloutProposal::parse(*unversionedRecord(request->document)).value();
        next.id = last->id;
        request->document = next.print();
    }
    m_rollouts.request(node, *std::move(request), "propose " + QByteArray::number(config) + " as " + client.name);
}

/// The client takes its time to read the proposal, and then uses any node.
void ProtectedRollouts::review(const RolloutProposal &proposal, bool approves)
{
    m_cluster.timeline().after(m_random.between(0, 2 * second), [=, this] {
        SimulatedNode *node = anyNode();
        if (!node)
            return;
        const Client &client = anyClient();
        const int config = RolloutChecker::numberIn(proposal.candidate.text);
        if (approves)
            m_checker.approves(client, config, proposal.base);
        auto write
            = reviewProposal(node->store(), {proposal.candidate.path, proposal.id, approves}, callerOf(client, *node));
        // After the faults, the leader must not need a repeated approval to notice the first one.
        if (!write || (m_isHealed && node->store().holds(write->document.path)))
            return;
        if (auto request = admit(*node, *std::move(write)))
            m_rollouts.request(*node, *std::move(request),
                               (approves ? "approve " : "reject ") + QByteArray::number(config) + " as " + client.name);
    });
}

// ---- The leader

void ProtectedRollouts::mutate(const SimulatedNode &leader, LeaderWrites &writes) const
{
    const RecordPointer application = leader.store().find(RolloutChecker::application());
    for (WriteRequest &write : writes.writes) {
        if (write.document.path.kind() != ResourceKind::Proposal || write.isDeletion())
            continue;
        const ProposalState state = proposalStateOf(write.document.text).value();
        if (has(Mutant::NeverStart) && state == ProposalState::Started) {
            writes.writes.clear();
            return;
        }
        if (has(Mutant::RebaseProposal) && state == ProposalState::Superseded && application) {
            RolloutProposal rebased = proposalAt(leader).value();
            rebased.base = application->version();
            write.document = rebased.print();
        }
    }
}

// ---- The end

void ProtectedRollouts::heal()
{
    m_isHealed = true;
    m_prometheus.heal();
}

std::optional<QByteArray> ProtectedRollouts::trouble() const
{
    for (const SimulatedNode *node : m_cluster.live()) {
        if (const auto proposal = proposalAt(*node); proposal && proposal->state == ProposalState::Waiting)
            return "the candidate " + QByteArray::number(RolloutChecker::numberIn(proposal->candidate.text))
                + " is still waiting on " + node->name();
    }
    return {};
}

} // namespace nesoi::simulation
