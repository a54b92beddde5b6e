// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/changeevent.h"
#include "client/transport/clusterstatus.h"
#include "client/transport/collectionwatch.h"
#include "client/transport/eventfeed.h"
#include "client/transport/httpclient.h"
#include "resource/token.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QHash>
#include <QList>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <chrono>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

struct Policy;

/// The state of the connection to the cluster.
struct ConnectionState {
    enum class Phase : quint8 {
        Idle, ///< No cluster was chosen.
        Connecting, ///< Searches for a node: for the first time, or because the previous node was lost.
        Online,
        Offline, ///< No node responds. The client keeps trying.
    };

    Phase phase = Phase::Idle;
    /// The current node if Online, otherwise the last one. Its host is empty before the first connection.
    NodeAddress node{};
    QDateTime since{}; ///< Offline and Connecting: when the last node was lost, or when the search began.
    QString reason{}; ///< Offline and Connecting: the reason as a sentence for the user. Empty during the first search.
    bool nodeResponds = false; ///< Connecting: the last node still responds, but another one is better.
    bool needsToken = false; ///< Offline: a node needs a token, or does not know this one.
    bool needsHttps = false; ///< Offline: a node refuses plain HTTP.
    bool hasTokenExpired = false; ///< It is known that this is the reason for needsToken.

    bool operator==(const ConnectionState &) const = default;
};

/// The members that a cluster had when it last responded.
struct KnownMembers {
    QList<NodeAddress> addresses{};
    QStringList ids{}; ///< They identify the cluster. Its name does not, and addresses can be reused.

    /// Returns whether one of them is a live member of this cluster.
    [[nodiscard]] bool areIn(const ClusterStatus &status) const;
    bool operator==(const KnownMembers &) const = default;
};

/// How much of a collection a token may read. Nodes leave the rest out of their responses, without a notice.
enum class Readable : quint8 { Nothing, Some, All };

/// The console's connection to a cluster. It uses one node at a time, the entry node.
///
/// The client starts with the given addresses and gets those of the other members from GET /cluster, once a second. If
/// the entry node fails or does not respond, it tries the other nodes, 200 ms apart. The first one that responds is the
/// new entry node. If none responds, it repeats the search. It ignores nodes of other clusters. It follows the event
/// stream of the entry node. If there is none, it uses long polling.
///
/// A node that is cut off becomes the entry node only if the search finds no other. While the entry node is cut off or
/// lacks the data of the cluster, the client uses it and searches for a better one. It also searches if a response is
/// not from a node.
///
/// The client asks the members that the entry node lists as dead, because they may only be beyond a partition.
///
/// Threads: one, with Qt's event loop, which it never blocks.
class ClusterClient : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::milliseconds pollInterval{1'000};
    /// If the entry node does not respond in this time, it is considered lost. Only tests change it.
    static inline std::chrono::milliseconds pollTimeout{1'500};
    static constexpr std::chrono::milliseconds probeDelay{
        200}; ///< Delay between requests to two nodes during a search.
    static constexpr std::chrono::milliseconds searchTimeout{3'000}; ///< Timeout of each request during a search.
    static constexpr std::chrono::milliseconds maxBackoff{4'000}; ///< Maximum delay between two searches.

    explicit ClusterClient(QObject *parent = nullptr);
    ~ClusterClient() override;

    /// Leaves the current cluster, and looks for one at these addresses. If they fail, tries the members.
    void connectTo(const QList<NodeAddress> &addresses, const Credentials &credentials = {},
                   const KnownMembers &members = {});
    /// Calls connectTo() for the cluster of a client, which may be this one, with another token or login.
    void connectLike(const ClusterClient &other, Credentials credentials);
    /// Uses these credentials for the same cluster from now on, and tries again.
    void setCredentials(const Credentials &credentials);
    [[nodiscard]] const Credentials &credentials() const { return m_credentials; }
    /// If read-only, the client sends no request that may change something. Such requests fail.
    void setReadOnly(bool isReadOnly);
    [[nodiscard]] bool isReadOnly() const { return m_isReadOnly; }
    void disconnectFromCluster();
    /// Makes this node of the same cluster the entry node. If it does not respond, tries other nodes. If it is cut off
    /// already, the client stays with it.
    void moveTo(const NodeAddress &node);
    void retryNow(); ///< If offline, searches at once instead of waiting.

    [[nodiscard]] const ConnectionState &state() const { return m_state; }
    [[nodiscard]] bool isOnline() const { return m_state.phase == ConnectionState::Phase::Online; }
    [[nodiscard]] const ClusterStatus &status() const { return m_status; } ///< The last known status.
    [[nodiscard]] QDateTime lastContact() const { return m_lastContact; } ///< Returns when status() was received.
    /// Returns whether the event stream is open. If not, the client is offline or uses long polling.
    [[nodiscard]] bool followsEvents() const { return m_feed.isOpen(); }
    /// Returns the given addresses and those of the members, in the order in which a search tries them.
    [[nodiscard]] QList<NodeAddress> knownNodes() const;
    [[nodiscard]] const KnownMembers &knownMembers() const { return m_members; }
    /// Returns the address of a member. For the entry node, this is the address that the console uses.
    [[nodiscard]] std::optional<NodeAddress> addressOf(const MemberStatus &member) const;

    /// Returns a sentence for the user that says that this node is cut off or stale.
    [[nodiscard]] static QString outdatedText(const NodeAddress &node, const ClusterStatus &status);

    /// Returns the name and the rules of the token that the console uses. Nothing: the cluster is open, or they are not
    /// known yet. They are known before reloadNeeded().
    [[nodiscard]] const std::optional<Token> &ownToken() const { return m_ownToken; }
    [[nodiscard]] bool isUser(const QString &author) const; ///< Returns whether ownToken() has this identity.
    [[nodiscard]] bool mayWriteSome(QByteArrayView path) const; ///< path: as for readable().
    [[nodiscard]] bool mayBypass(const Policy &policy) const; ///< In an emergency, or with an urgent rollout.
    /// Returns whether the user may change this resource or the members of this collection, as far as is known. Both
    /// isReadOnly() and the token can prevent it.
    [[nodiscard]] bool mayWrite(const ResourcePath &path) const;
    /// Returns how much the token may read of a collection, or of a resource and all below it. path: such as "/app",
    /// "/srv/shop", "/web-hooks" or "/metrics"; "/" stands for all applications and services.
    [[nodiscard]] Readable readable(QByteArrayView path) const;
    void requestSignIn() { Q_EMIT signInRequested(); } ///< Call this if the user wants to use another token.

    /// Sends a request to the entry node. The callback gets an error if there is none, or if it is lost before it
    /// responds.
    RequestHandle send(const ApiRequest &request, const QObject *context, HttpClient::Callback callback,
                       const RequestLimits &limits = {});
    /// Sends a request to a certain node.
    RequestHandle sendTo(const NodeAddress &node, const ApiRequest &request, const QObject *context,
                         HttpClient::Callback callback, const RequestLimits &limits = {});

Q_SIGNALS:
    void stateChanged(const nesoi::ConnectionState &state);
    void statusRead(const nesoi::ClusterStatus &status); ///< Emitted at least once a second while online.
    void signInRequested();
    void tokenRefused(); ///< A search has failed, and a node needs a token or does not know this one.
    void certificateRefused(const QSslCertificate &certificate, const QString &reason); ///< NodeNetwork
    void rightsChanged(); ///< ownToken(), isReadOnly(), mayWrite() and readable() may have changed.
    void clusterLeft(); ///< All data that was read is invalid: the cluster or the token changes.
    void targetChanged(); ///< Precedes clusterLeft(), unless the addresses stay, as when the user signs in again.
    void reloadNeeded(); ///< All changes from now on are reported. Everything else must be read again.
    void changed(const nesoi::ChangeEvent &event);
    /// Emitted instead of changed() if there is no event stream: something below this path, such as "/app", has
    /// changed.
    void collectionChanged(const QByteArray &path);

private:
    struct Probe {
        NodeAddress node;
        RequestHandle request;
    };

    /// The console's own contact with a member that the entry node lists as dead.
    struct DeadMember {
        MemberStatus::State state = MemberStatus::State::Dead;
        QDeadlineTimer pause; ///< Until it expires, the member gets no request.
        RequestHandle request;
    };

    void setGivenNodes(const QList<NodeAddress> &addresses);
    void followCredentials(const Credentials &credentials);
    void setState(ConnectionState state);
    void search();
    void setNodesOfName(const NodeAddress &name, const QList<NodeAddress> &nodes);
    void searchFrom(const NodeAddress &node);
    void searchForBetterNode(const QString &reason, const QList<NodeAddress> &excluded = {});
    void searchAmong(const QList<NodeAddress> &nodes); ///< Tries the nodes in this order.
    void probeNext();
    void processProbeResponse(const NodeAddress &node, const ApiResponse &response);
    void searchFailed();
    void setEntryNode(const NodeAddress &node, ClusterStatus status);
    void poll();
    void processPollResponse(const ApiResponse &response);
    void setStatus(ClusterStatus status);
    void askDeadMembers();
    void processMemberResponse(const QByteArray &id, const ApiResponse &response);
    void loseEntryNode(const QString &reason);
    void leaveEntryNode();
    void followEvents();
    void setOwnToken(std::optional<Token> token);
    void eventStreamLost();
    void eventStreamRefused();
    [[nodiscard]] QString rejectionReason(const NodeAddress &node, const ApiResponse &response,
                                          const std::optional<ClusterStatus> &status) const;

    Credentials m_credentials;
    HttpClient m_control{m_credentials}; ///< Searches and polls, which must not wait behind requests.
    HttpClient m_http{m_credentials};
    EventFeed m_feed{m_credentials};
    CollectionWatch m_watch{m_credentials};

    QList<NodeAddress> m_givenNodes;
    QHash<NodeAddress, QList<NodeAddress>> m_nodesOfNames; ///< For the given names with several addresses
    KnownMembers m_members;
    ConnectionState m_state;
    ClusterStatus m_status;
    QDateTime m_lastContact;
    QString m_searchReason; ///< Why the first node of this search was refused.
    bool m_isTokenRefused = false; ///< By a node of this search
    bool m_isExpiryReported = false; ///< By a node of this search
    bool m_isPlainHttpRefused = false; ///< By a node of this search
    std::optional<std::pair<NodeAddress, ClusterStatus>> m_outdatedNode; ///< The first one that this search has found
    std::optional<NodeAddress> m_chosenNode; ///< The user wants this node, although it may be cut off or stale.
    /// Something else has responded in their place. They are remembered, because a proxy that blocks one request on all
    /// nodes would otherwise make the client switch for ever.
    QList<NodeAddress> m_interceptedNodes;
    QString m_leaveReason; ///< Why the client searches while it is online
    QDeadlineTimer m_searchPause; ///< Until it expires, no search begins while the client is online.

    std::deque<NodeAddress> m_candidates; ///< Nodes that this search has not tried yet.
    std::vector<Probe> m_probes;
    QTimer m_nextProbe;
    QTimer m_nextSearch;
    std::chrono::milliseconds m_backoff{};
    QTimer m_nextPoll;
    RequestHandle m_poll;
    std::map<QByteArray, DeadMember> m_deadMembers; ///< By id.

    /// The event after which the stream of the entry node continues. Empty: it begins with new events.
    QByteArray m_lastEventId;
    bool m_isResuming = false;
    QTimer m_reopenTimer;

    bool m_isReadOnly = false;
    std::optional<Token> m_ownToken;
    RequestHandle m_ownTokenRequest;
};

} // namespace nesoi
