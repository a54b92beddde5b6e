// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/clusterclient.h"

#include "client/transport/clusterparser.h"
#include "client/transport/namelookup.h"
#include "client/transport/openidlogin.h"
#include "resource/canonicaljson.h"
#include "resource/policy.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <iterator>
#include <utility>

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr auto firstBackoff = 250ms;
constexpr auto reopenDelay = 100ms; ///< Delay before an event stream is opened again.
constexpr auto strangerPause = 10min; ///< Between requests to a dead member whose address another node has taken.
constexpr size_t maxProbes = 8; ///< Maximum number of requests in flight during a search, and to dead members.
constexpr qsizetype maxStatusBytes = 8 << 20;
constexpr int maxIndexDepth = 8; ///< Of the JSON that GET / returns.

void addOnce(QList<NodeAddress> &list, const NodeAddress &node)
{
    if (!list.contains(node))
        list.append(node);
}

} // namespace

bool KnownMembers::areIn(const ClusterStatus &status) const
{
    return std::ranges::any_of(status.members, [this](const MemberStatus &member) {
        return member.isLive() && ids.contains(QLatin1StringView(member.id));
    });
}

ClusterClient::ClusterClient(QObject *parent)
    : QObject(parent)
{
    for (QTimer *timer : {&m_nextProbe, &m_nextSearch, &m_nextPoll, &m_reopenTimer})
        timer->setSingleShot(true);
    connect(&m_nextProbe, &QTimer::timeout, this, &ClusterClient::probeNext);
    connect(&m_nextSearch, &QTimer::timeout, this, &ClusterClient::search);
    connect(&m_nextPoll, &QTimer::timeout, this, &ClusterClient::poll);
    connect(&m_reopenTimer, &QTimer::timeout, this, &ClusterClient::followEvents);
    connect(&m_control.network(), &NodeNetwork::certificateRefused, this, &ClusterClient::certificateRefused);
    connect(&m_feed, &EventFeed::opened, this, [this] {
        if (!std::exchange(m_isResuming, false))
            Q_EMIT reloadNeeded();
    });
    connect(&m_feed, &EventFeed::eventsMissed, this, &ClusterClient::reloadNeeded);
    connect(&m_feed, &EventFeed::changed, this, &ClusterClient::changed);
    connect(&m_feed, &EventFeed::lost, this, &ClusterClient::eventStreamLost);
    connect(&m_feed, &EventFeed::refused, this, &ClusterClient::eventStreamRefused);
    connect(&m_watch, &CollectionWatch::started, this, &ClusterClient::reloadNeeded);
    connect(&m_watch, &CollectionWatch::changed, this, &ClusterClient::collectionChanged);
}

ClusterClient::~ClusterClient() = default;

void ClusterClient::connectTo(const QList<NodeAddress> &addresses, const Credentials &credentials,
                              const KnownMembers &members)
{
    leaveEntryNode();
    setGivenNodes(addresses);
    m_members = members;
    m_interceptedNodes.clear();
    m_chosenNode.reset();
    followCredentials(credentials);
    m_status = {};
    m_lastContact = {};
    m_backoff = firstBackoff;
    Q_EMIT clusterLeft();
    setOwnToken(std::nullopt);
    setState({.phase = ConnectionState::Phase::Connecting, .since = QDateTime::currentDateTimeUtc()});
    search();
}

void ClusterClient::connectLike(const ClusterClient &other, Credentials credentials)
{
    credentials.certificates = other.m_credentials.certificates;
    credentials.ca = other.m_credentials.ca;
    connectTo(other.m_givenNodes, credentials, other.m_members);
}

void ClusterClient::setGivenNodes(const QList<NodeAddress> &addresses)
{
    if (m_givenNodes == addresses)
        return;
    m_givenNodes = addresses;
    m_nodesOfNames.clear();
    Q_EMIT targetChanged();
}

/// Uses the credentials, and each renewed token of their login. A renewal does not interrupt requests in flight.
void ClusterClient::followCredentials(const Credentials &credentials)
{
    if (m_credentials.login)
        m_credentials.login->disconnect(this);
    m_credentials = credentials;
    if (!m_credentials.login)
        return;
    m_credentials.token = m_credentials.login->token();
    connect(m_credentials.login.get(), &OpenIdLogin::tokenReceived, this, [this] {
        m_credentials.token = m_credentials.login->token();
        if (!isOnline())
            search();
    });
}

void ClusterClient::setCredentials(const Credentials &credentials)
{
    followCredentials(credentials);
    if (isOnline())
        searchFrom(m_state.node); // Opens the event stream with them.
    else
        retryNow();
}

void ClusterClient::setReadOnly(bool isReadOnly)
{
    if (std::exchange(m_isReadOnly, isReadOnly) != isReadOnly)
        Q_EMIT rightsChanged();
}

void ClusterClient::disconnectFromCluster()
{
    leaveEntryNode();
    setGivenNodes({});
    m_members = {};
    followCredentials({});
    m_lastContact = {};
    m_status = {};
    Q_EMIT clusterLeft();
    setOwnToken(std::nullopt);
    setState({});
}

void ClusterClient::moveTo(const NodeAddress &node)
{
    m_chosenNode = node;
    searchFrom(node);
}

void ClusterClient::searchFrom(const NodeAddress &node)
{
    QList<NodeAddress> nodes = knownNodes();
    nodes.removeOne(node);
    nodes.prepend(node);
    leaveEntryNode();
    setState(
        {.phase = ConnectionState::Phase::Connecting, .node = m_state.node, .since = QDateTime::currentDateTimeUtc()});
    searchAmong(nodes);
    if (!m_candidates.empty())
        m_nextProbe.start(pollTimeout); // Does not try other nodes while this one may still respond.
}

void ClusterClient::retryNow()
{
    if (m_state.phase == ConnectionState::Phase::Offline) {
        m_backoff = firstBackoff;
        search();
    }
}

QList<NodeAddress> ClusterClient::knownNodes() const
{
    QList<NodeAddress> nodes;
    const auto addMembers = [&](bool alive) {
        for (const MemberStatus &member : m_status.members) {
            const auto address = addressOf(member);
            if (address && member.isAlive() == alive)
                addOnce(nodes, *address);
        }
    };
    addMembers(true);
    for (const NodeAddress &node : m_givenNodes) {
        addOnce(nodes, node);
        for (const NodeAddress &one : m_nodesOfNames.value(node))
            addOnce(nodes, one);
    }
    for (const NodeAddress &node : m_members.addresses)
        addOnce(nodes, node);
    addMembers(false);
    // The node that was lost last comes last.
    if (nodes.removeOne(m_state.node) && !isOnline())
        nodes.append(m_state.node);
    else if (isOnline())
        nodes.prepend(m_state.node);
    return nodes;
}

std::optional<NodeAddress> ClusterClient::addressOf(const MemberStatus &member) const
{
    if (member.id == m_status.self && !m_state.node.host.isEmpty())
        return m_state.node;
    auto address = NodeAddress::fromText(member.address);
    if (address)
        address->isSecure = m_state.node.isSecure; // All nodes of a cluster use HTTPS, or none.
    return address;
}

QString ClusterClient::outdatedText(const NodeAddress &node, const ClusterStatus &status)
{
    if (status.isStale) {
        //: %1 is the address of a node.
        return tr("%1 may have outdated data.").arg(node.toText());
    }
    //: %1 is the address of a node, which cannot reach more than half of the members.
    return tr("%1 is cut off from the majority of its cluster.").arg(node.toText());
}

RequestHandle ClusterClient::send(const ApiRequest &request, const QObject *context, HttpClient::Callback callback,
                                  const RequestLimits &limits)
{
    if (!isOnline()) {
        return m_control.fail({NetworkError::Kind::NotConnected, tr("Cannot reach any node of the cluster.")}, context,
                              std::move(callback));
    }
    auto receive = [this, callback = std::move(callback)](const ApiResponse &response) {
        if (response.hasProblem("no-data"))
            searchForBetterNode(response.reason());
        if (response.error && response.error->kind == NetworkError::Kind::Foreign) {
            addOnce(m_interceptedNodes, response.node);
            searchForBetterNode(response.reason(), m_interceptedNodes);
        }
        callback(response);
    };
    return sendTo(m_state.node, request, context, std::move(receive), limits);
}

RequestHandle ClusterClient::sendTo(const NodeAddress &node, const ApiRequest &request, const QObject *context,
                                    HttpClient::Callback callback, const RequestLimits &limits)
{
    // All requests of pages and jobs are sent here.
    if (m_isReadOnly && !request.isReading()) {
        return m_control.fail(
            {NetworkError::Kind::ReadOnly, tr("Nothing was sent, because the connection is read-only.")}, context,
            std::move(callback));
    }
    return m_http.send(node, request, context, std::move(callback), limits);
}

void ClusterClient::setState(ConnectionState state)
{
    if (state == m_state)
        return;
    m_state = std::move(state);
    Q_EMIT stateChanged(m_state);
}

void ClusterClient::search()
{
    searchAmong(knownNodes());
    for (const NodeAddress &name : std::as_const(m_givenNodes))
        NameLookup::start(name, *this, [this, name](const QList<NodeAddress> &nodes) { setNodesOfName(name, nodes); });
}

/// A search that is in progress also tries the new ones.
void ClusterClient::setNodesOfName(const NodeAddress &name, const QList<NodeAddress> &nodes)
{
    if (!m_givenNodes.contains(name))
        return;
    const QList<NodeAddress> known = std::exchange(m_nodesOfNames[name], nodes);
    if (m_probes.empty())
        return;
    std::ranges::copy_if(nodes, std::back_inserter(m_candidates),
                         [&known](const NodeAddress &node) { return !known.contains(node); });
    if (!m_nextProbe.isActive())
        m_nextProbe.start(probeDelay);
}

/// Leaves the entry node only if another node responds that is neither cut off nor stale.
void ClusterClient::searchForBetterNode(const QString &reason, const QList<NodeAddress> &excluded)
{
    if (!isOnline() || !m_probes.empty() || !m_searchPause.hasExpired())
        return;
    m_leaveReason = reason;
    m_searchPause.setRemainingTime(maxBackoff);
    QList<NodeAddress> nodes = knownNodes().sliced(1); // The first one is the entry node.
    nodes.removeIf([&excluded](const NodeAddress &node) { return excluded.contains(node); });
    searchAmong(nodes);
}

void ClusterClient::searchAmong(const QList<NodeAddress> &nodes)
{
    m_nextSearch.stop();
    m_probes.clear();
    m_searchReason.clear();
    m_isTokenRefused = false;
    m_isExpiryReported = false;
    m_isPlainHttpRefused = false;
    m_outdatedNode.reset();
    m_candidates.assign(nodes.begin(), nodes.end());
    probeNext();
}

void ClusterClient::probeNext()
{
    if (m_candidates.empty()) {
        // A node that is cut off is better than a second wait for the node that has just failed.
        const bool awaitsLostNode
            = m_probes.size() == 1 && m_probes.front().node == m_state.node && !m_state.reason.isEmpty();
        if (m_probes.empty() || (awaitsLostNode && m_outdatedNode))
            searchFailed();
        return;
    }
    if (m_probes.size() >= maxProbes)
        return; // The next response calls probeNext() again.
    const NodeAddress node = m_candidates.front();
    m_candidates.pop_front();
    m_probes.push_back(
        {node,
         m_control.send(node, {.path = "/cluster"}, this,
                        [this, node](const ApiResponse &response) { processProbeResponse(node, response); },
                        {.timeout = searchTimeout, .maxResponseBytes = maxStatusBytes})});
    m_nextProbe.start(probeDelay);
}

void ClusterClient::processProbeResponse(const NodeAddress &node, const ApiResponse &response)
{
    std::erase_if(m_probes, [&](const Probe &probe) { return probe.node == node; });
    auto status = response.ok() ? parseClusterStatus(response.body) : std::nullopt;
    const QString reason = rejectionReason(node, response, status);
    if (reason.isEmpty() && (!status->mayBeOutdated() || node == m_chosenNode)) {
        setEntryNode(node, *std::move(status));
        return;
    }
    if (reason.isEmpty() && !m_outdatedNode)
        m_outdatedNode.emplace(node, *std::move(status));
    m_isTokenRefused |= response.status == 401;
    m_isExpiryReported |= response.problem && response.problem->subtype == "token-expired";
    m_isPlainHttpRefused |= response.hasProblem("https-required");
    if (m_searchReason.isEmpty())
        m_searchReason = reason;
    probeNext();
}

/// Returns why a node cannot be the entry node, as a sentence for the user. Empty: it can.
QString ClusterClient::rejectionReason(const NodeAddress &node, const ApiResponse &response,
                                       const std::optional<ClusterStatus> &status) const
{
    if (response.error)
        return response.error->reason;
    if (response.problem)
        return response.reason();
    if (!status)
        return tr("%1 responds, but it is not a Nesoi node.").arg(node.toText());
    // The user vouches for the given addresses. Those of former members may be in use for another cluster by now.
    const bool isStranger
        = !m_givenNodes.contains(node.withoutIp()) && status->self != m_status.self && !m_members.areIn(*status);
    if (isStranger || (!m_status.self.isEmpty() && status->cluster != m_status.cluster))
        return tr("%1 belongs to another cluster, “%2”.").arg(node.toText(), status->cluster);
    return {};
}

void ClusterClient::searchFailed()
{
    m_nextProbe.stop();
    if (isOnline())
        return;
    if (auto found = std::exchange(m_outdatedNode, std::nullopt)) {
        setEntryNode(found->first, std::move(found->second));
        return;
    }
    const QString reason = m_searchReason.isEmpty() ? tr("No address of a node is known.") : m_searchReason;
    m_nextSearch.start(m_backoff);
    m_backoff = std::min(m_backoff * 2, maxBackoff);
    // Nodes do not report the expiry of a JWT, and those up to release 0.4.0 report none at all.
    const bool hasExpired
        = m_isExpiryReported || (m_ownToken && m_ownToken->expires / 1000 <= QDateTime::currentMSecsSinceEpoch());
    setState({.phase = ConnectionState::Phase::Offline,
              .node = m_state.node,
              .since = m_state.since,
              .reason = reason,
              .needsToken = m_isTokenRefused,
              .needsHttps = m_isPlainHttpRefused,
              .hasTokenExpired = m_isTokenRefused && hasExpired});
    if (m_isTokenRefused)
        Q_EMIT tokenRefused();
}

void ClusterClient::setEntryNode(const NodeAddress &node, ClusterStatus status)
{
    if (isOnline()) {
        leaveEntryNode();
        setState(
            {ConnectionState::Phase::Connecting, m_state.node, QDateTime::currentDateTimeUtc(), m_leaveReason, true});
    }
    m_probes.clear();
    m_candidates.clear();
    m_nextProbe.stop();
    m_backoff = firstBackoff;
    m_status.self = status.self; // Receivers of stateChanged() may call addressOf(), which needs it.
    setState({.phase = ConnectionState::Phase::Online, .node = node});
    setStatus(std::move(status));
    m_nextPoll.start(pollInterval);
    followEvents();
}

void ClusterClient::poll()
{
    m_nextPoll.stop();
    m_poll = m_control.send(m_state.node, {.path = "/cluster"}, this,
                            [this](const ApiResponse &response) { processPollResponse(response); },
                            {.timeout = pollTimeout, .maxResponseBytes = maxStatusBytes});
}

void ClusterClient::processPollResponse(const ApiResponse &response)
{
    auto status = response.ok() ? parseClusterStatus(response.body) : std::nullopt;
    if (const QString reason = rejectionReason(m_state.node, response, status); !reason.isEmpty()) {
        loseEntryNode(reason);
        return;
    }
    m_nextPoll.start(pollInterval);
    setStatus(*std::move(status));
}

void ClusterClient::setStatus(ClusterStatus status)
{
    m_status = std::move(status);
    m_members = {};
    for (const MemberStatus &member : std::as_const(m_status.members)) {
        if (const auto address = addressOf(member); address && member.state != MemberStatus::State::Left) {
            m_members.addresses << *address;
            m_members.ids << QString::fromLatin1(member.id);
        }
    }
    askDeadMembers();
    m_lastContact = QDateTime::currentDateTimeUtc();
    if (!m_status.mayBeOutdated() || m_chosenNode != m_state.node)
        m_chosenNode.reset();
    if (m_status.mayBeOutdated() && !m_chosenNode)
        searchForBetterNode(outdatedText(m_state.node, m_status));
    Q_EMIT statusRead(m_status);
}

/// Gives the dead members in a new status the state that they have last reported, and asks those that are due.
void ClusterClient::askDeadMembers()
{
    auto before = std::exchange(m_deadMembers, {});
    auto inFlight = std::ranges::count_if(before, [](const auto &one) { return one.second.request.isActive(); });
    // The pause grows with the number of dead members, so that each of them gets its turn.
    const auto pause
        = searchTimeout + 500ms * std::ranges::count(m_status.members, MemberStatus::State::Dead, &MemberStatus::state);
    for (MemberStatus &member : m_status.members) {
        const auto node = member.state == MemberStatus::State::Dead ? addressOf(member) : std::nullopt;
        if (!node)
            continue;
        DeadMember &dead = m_deadMembers[member.id] = std::move(before[member.id]);
        member.state = dead.state;
        if (!dead.pause.hasExpired() || std::cmp_greater_equal(inFlight, maxProbes))
            continue;
        ++inFlight;
        dead.pause.setRemainingTime(pause);
        dead.request
            = m_http.send(*node, {.path = "/cluster"}, this,
                          [this, id = member.id](const ApiResponse &response) { processMemberResponse(id, response); },
                          {.timeout = searchTimeout, .maxResponseBytes = maxStatusBytes});
    }
}

void ClusterClient::processMemberResponse(const QByteArray &id, const ApiResponse &response)
{
    using enum MemberStatus::State;
    const auto status = response.ok() ? parseClusterStatus(response.body) : std::nullopt;
    DeadMember &dead = m_deadMembers[id];
    dead.state = Dead;
    if (status && status->self == id && status->cluster == m_status.cluster)
        dead.state = status->isCutOff ? CutOff : OutOfReach;
    else if (status || response.status == 401)
        dead.pause.setRemainingTime(strangerPause);
    const auto member = std::ranges::find(m_status.members, id, &MemberStatus::id);
    if (member != m_status.members.end() && member->state != dead.state) {
        member->state = dead.state;
        Q_EMIT statusRead(m_status);
    }
}

void ClusterClient::loseEntryNode(const QString &reason)
{
    const NodeAddress node = m_state.node;
    m_chosenNode.reset();
    leaveEntryNode();
    setState({ConnectionState::Phase::Connecting, node, QDateTime::currentDateTimeUtc(), reason});
    search();
}

/// Leaves the entry node and ends any search.
void ClusterClient::leaveEntryNode()
{
    m_feed.close();
    m_lastEventId.clear(); // Requests in flight are cancelled, so everything must be read again.
    m_watch.stop();
    m_reopenTimer.stop();
    m_nextPoll.stop();
    m_nextProbe.stop();
    m_nextSearch.stop();
    m_poll.cancel();
    m_deadMembers.clear();
    m_ownTokenRequest.cancel();
    m_probes.clear();
    m_candidates.clear();
    m_http.failAll(tr("The connection to the node was lost before it responded."));
}

/// Reads the rights of the token, and then opens the event stream. If the token changes, the node ends the stream, so
/// this is called again.
void ClusterClient::followEvents()
{
    m_ownTokenRequest
        = m_control.send(m_state.node, ApiRequest{.path = "/"}, this, [this](const ApiResponse &response) {
              if (!response.ok() && !m_status.isOpen) {
                  m_reopenTimer.start(pollInterval);
                  return;
              }
              const auto object = parseCanonicalObject(response.body, maxIndexDepth);
              const JsonMember *token = object ? object->find("token") : nullptr;
              std::optional<Token> own = token ? parseToken(token->text) : std::nullopt;
              if (own) {
                  const QJsonDocument index = QJsonDocument::fromJson(response.body);
                  own->subject = index[u"token"][u"subject"].toString().toLatin1();
                  for (const QString &name : index[u"other_tokens"].toVariant().toStringList())
                      own->otherTokens.append(name.toLatin1());
              }
              setOwnToken(std::move(own));
              m_isResuming = !m_lastEventId.isEmpty();
              m_feed.open(m_state.node, m_lastEventId);
          });
}

void ClusterClient::setOwnToken(std::optional<Token> token)
{
    if (token.value_or(Token()).rules != m_ownToken.value_or(Token()).rules)
        m_lastEventId.clear(); // Other resources are visible now, so everything must be read again.
    m_ownToken = std::move(token);
    Q_EMIT rightsChanged();
}

bool ClusterClient::mayWrite(const ResourcePath &path) const
{
    if (m_isReadOnly || !m_ownToken)
        return !m_isReadOnly;
    const AccessRules &rules = m_ownToken->rules;
    if (path.collection() == ResourcePath::policies())
        return rules.areOfAdministrator();
    if (path == ResourcePath::secrets())
        return rules.allowsSomeBelow(path.text(), Right::Store);
    return rules.allows(path.kind() == ResourceKind::Secret ? Right::Store : Right::Write, path.text());
}

bool ClusterClient::isUser(const QString &author) const
{
    // A person is the same with each token.
    return m_ownToken
        && (m_ownToken->subject.isEmpty() ? author.toLatin1() == m_ownToken->name
                                          : author.section(u'/', 1).toLatin1() == m_ownToken->subject);
}

bool ClusterClient::mayWriteSome(QByteArrayView path) const
{
    if (path == "/" || path == ResourcePath::allHooks().text())
        return mayWriteSome("/app") || mayWriteSome("/srv");
    return !m_isReadOnly && (!m_ownToken || m_ownToken->rules.allowsSomeBelow(path, Right::Write));
}

bool ClusterClient::mayBypass(const Policy &policy) const
{
    return !m_ownToken || m_ownToken->rules.areOfAdministrator()
        || namesClient(policy.emergency, m_ownToken->client(), m_ownToken->person);
}

Readable ClusterClient::readable(QByteArrayView path) const
{
    if (path == "/" || path == ResourcePath::allHooks().text()) {
        const Readable applications = readable("/app");
        return applications == readable("/srv") ? applications : Readable::Some;
    }
    if (!m_ownToken || m_ownToken->rules.allowsAllBelow(path, Right::Read))
        return Readable::All;
    return m_ownToken->rules.allowsSomeBelow(path, Right::Read) ? Readable::Some : Readable::Nothing;
}

void ClusterClient::eventStreamLost()
{
    if (!m_feed.lastEventId().isEmpty())
        m_lastEventId = m_feed.lastEventId();
    if (!isOnline())
        return;
    m_reopenTimer.start(reopenDelay);
    poll(); // If the node itself has failed, this finds out at once, and the stream is not opened again.
}

void ClusterClient::eventStreamRefused()
{
    m_lastEventId.clear();
    if (isOnline())
        m_watch.start(m_state.node);
}

} // namespace nesoi
