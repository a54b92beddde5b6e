// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "node.h"

#include "access/peersecurity.h"
#include "backup/backupservice.h"
#include "cachesizes.h"
#include "cgrouplimits.h"
#include "clocks.h"
#include "devnode.h"
#include "discovery/dnsserver.h"
#include "discovery/hostlists.h"
#include "discovery/hosttable.h"
#include "discovery/missingservices.h"
#include "gossip/changecounter.h"
#include "gossip/clusterlogger.h"
#include "gossip/gossipservice.h"
#include "gossip/hostaddress.h"
#include "gossip/secretkeyservice.h"
#include "gossip/udptransport.h"
#include "gossip/writeservice.h"
#include "history/historyservice.h"
#include "hooks/hookservice.h"
#include "http/httpworker.h"
#include "http/listener.h"
#include "http/textfile.h"
#include "live/arrivalhorizon.h"
#include "live/changefeed.h"
#include "live/eventbuffer.h"
#include "live/expirythread.h"
#include "live/liveness.h"
#include "live/recoverytimer.h"
#include "live/serviceindex.h"
#include "memorywatch.h"
#include "rest/access/auditlog.h"
#include "rest/access/jwtverifier.h"
#include "rest/access/tokenindex.h"
#include "rest/consul/consulcache.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/largerequests.h"
#include "rest/nodecontext.h"
#include "rest/restapi.h"
#include "rest/routes.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/writeentrance.h"
#include "rollout/rolloutservice.h"
#include "secrets/secretkeys.h"
#include "status/statusservice.h"
#include "storage/writer.h"
#include "store/recovery.h"
#include "store/store.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QThread>
#include <QTimer>

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <optional>
#include <tuple>
#include <vector>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int drainLimitMs = 10'000;
constexpr int addressCheckMs = 2000;
constexpr int portAttempts = 50; ///< Attempts to find a port that is free for TCP and UDP.
constexpr int ownDescriptors = 2900; ///< For files of the node, web-hooks, DNS and the Reserve.

qint64 maxOpenFiles()
{
    rlimit limit{};
    getrlimit(RLIMIT_NOFILE, &limit);
    return static_cast<qint64>(std::min<rlim_t>(limit.rlim_cur, 1 << 30));
}

/// Returns how many connections the process's limit on open files allows.
int affordableConnections(int wanted)
{
    const qint64 files = maxOpenFiles();
    return static_cast<int>(std::min<qint64>(wanted, std::max<qint64>(files - ownDescriptors, files / 2)));
}

/// Returns how many connections DNS accepts over TCP.
int affordableDnsConnections()
{
    return static_cast<int>(std::min<qint64>(1000, maxOpenFiles() / 8));
}

/// Returns how many connections to receivers the files allow that clients leave. Each needs three.
int affordableHookConnections(const Options &options, int httpClients)
{
    const int clients = httpClients + (options.dnsPort > 0 ? affordableDnsConnections() : 0);
    const qint64 left = maxOpenFiles() - clients - reservedDescriptors() - 100;
    return static_cast<int>(std::clamp<qint64>(left / 3, 3, HookSender::Settings().maxConnections));
}

/// Returns the number of processors that this process may use. Qt knows its cpuset, but not its quota.
int defaultThreads()
{
    const qint64 cores = QThread::idealThreadCount();
    return static_cast<int>(std::min(cores, CgroupLimits::read().processors.value_or(cores)));
}

QString cannotListen(const Endpoint &endpoint, const QString &reason)
{
    return u"Cannot listen on %1: %2. Choose another --address or --port."_s.arg(endpoint.toString(), reason);
}

GossipSettings gossipSettings(const Options &options)
{
    GossipSettings settings;
    settings.cluster = options.cluster;
    settings.intervalMs = options.gossipIntervalMs;
    settings.mtu = options.gossipMtu - Envelope::maxOverhead;
    settings.priority = options.priority;
    settings.holdMs = options.cutOffHoldSeconds * qint64(1000);
    settings.beginAlone = options.beginAlone;
    return settings;
}

/// Returns a hash of the certificate and its key. It is empty if there are no files that can be read again.
QByteArray hashTlsFiles(const Options &options)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &file : {options.tlsCertificate, options.tlsKey}) {
        if (file.isEmpty() || isReadableOnlyOnce(file))
            return {};
        const auto text = readTextFile(file);
        hash.addData(text ? *text : text.error().toUtf8());
    }
    return hash.result();
}

QByteArray urlScheme(const Options &options)
{
    return options.tlsCertificate.isEmpty() ? "http" : "https";
}

NetworkAddress addressForPeers(const Options &options, quint16 port)
{
    if (options.advertise)
        return toNetworkAddress(options.advertise->address,
                                options.advertise->port != 0 ? options.advertise->port : port);
    if (!isWildcard(options.address))
        return toNetworkAddress(options.address, port);
    const QHostAddress address = reachableAddress(options.address, options.seeds);
    if (!address.isNull())
        return toNetworkAddress(address, port);
    // If there is only loopback, all other nodes are on this host, too.
    return toNetworkAddress(
        options.address == QHostAddress::AnyIPv6 ? QHostAddress::LocalHostIPv6 : QHostAddress::LocalHost, port);
}

/// Looks for the address of a node that listens on a wildcard. While the machine has none, the node keeps its last one.
void followAddress(const Options &options, GossipService &gossip)
{
    const auto view = gossip.view();
    const NetworkAddress known = ownAddressIn(*view);
    const QHostAddress found = reachableAddress(options.address, options.seeds, view.get());
    const NetworkAddress address = toNetworkAddress(found, known.port);
    if (found.isNull() || address == known)
        return;
    qCInfo(lcNode, "Other nodes now probably reach this one at %s. If not, set --advertise.",
           address.toText().constData());
    gossip.setAddress(address);
}

/// Returns the beginning of the links in notifications.
QByteArray urlForReceivers(const Options &options, const GossipService &gossip)
{
    if (!options.publicUrl.isEmpty())
        return options.publicUrl;
    return urlScheme(options) + "://" + ownAddressIn(*gossip.view()).toText();
}

/// Returns the URL of the web page for links in chat messages, or nothing. Without --public-url, the node does not know
/// an address that browsers can reach.
QByteArray pageForChats(const Options &options)
{
    return options.webPage.isEnabled && !options.publicUrl.isEmpty() ? QByteArray(options.publicUrl + "/ui/")
                                                                     : QByteArray();
}

/// The keys of the cluster and of the secrets.
struct KeyParts {
    explicit KeyParts(ClusterKeys keys)
        : security(std::move(keys),
                   [this](const NetworkAddress &from, EnvelopeError error) { unreadable.note(from, error); })
    {
    }

    UnreadableLogger unreadable;
    PeerSecurity security;
    CurrentSecretKeys secrets;
};

/// The node's port, and the threads that serve its clients.
struct PortParts {
    [[nodiscard]] std::optional<QString> openFiles(const Options &options);
    void makeWorkers(const Options &options, bool hasClusterKey, const HttpWorker::HandlerFactory &makeHandler);
    [[nodiscard]] std::optional<QString> listen(const Options &options, PeerSecurity &security);
    void wakeWorkers() const;

    HttpBudget budget;
    QByteArray tlsFilesHash; ///< Taken before the last attempt to load them, so that no change is missed.
    std::unique_ptr<AuditLog> audit; ///< Null without --audit-log.
    std::vector<std::unique_ptr<HttpWorker>> workers;
    std::unique_ptr<LargeRequests> largeRequests;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<UdpTransport> transport; ///< Until GossipService takes it.
};

std::optional<QString> PortParts::openFiles(const Options &options)
{
    if (!options.tlsCertificate.isEmpty()) {
        tlsFilesHash = hashTlsFiles(options);
        if (auto error = budget.tls.load(options.tlsCertificate, options.tlsKey))
            return error;
    }
    if (options.auditLog.isEmpty())
        return std::nullopt;
    audit = std::make_unique<AuditLog>(options.auditLog, options.dataFile + ".audit"_L1);
    return AuditLog::check(options.auditLog);
}

void PortParts::makeWorkers(const Options &options, bool hasClusterKey, const HttpWorker::HandlerFactory &makeHandler)
{
    budget.limits = options.limits;
    budget.reserve.setEssential(essentialRequests());
    budget.isPrivate = hasClusterKey;
    const int wanted = options.limits.maxConnections > 0
        ? options.limits.maxConnections
        : defaultMaxConnections(usableMemory(), maxOpenFiles(), !options.tlsCertificate.isEmpty());
    budget.limits.maxConnections = affordableConnections(wanted);
    if (budget.limits.maxConnections < wanted)
        qCInfo(lcNode, "This node accepts at most %d connections, not %d: the limit on open files allows no more.",
               budget.limits.maxConnections, wanted);

    std::vector<HttpWorker *> those;
    const int threads = options.threads > 0 ? options.threads : defaultThreads();
    for (int i = 0; i < threads; ++i) {
        workers.push_back(std::make_unique<HttpWorker>(budget, makeHandler));
        those.push_back(workers.back().get());
    }
    largeRequests = std::make_unique<LargeRequests>(threads);
    listener = std::make_unique<Listener>(budget, std::move(those));
}

/// REST and gossip use the same port number.
std::optional<QString> PortParts::listen(const Options &options, PeerSecurity &security)
{
    transport = std::make_unique<UdpTransport>(security);
    for (int attempt = 1;; ++attempt) {
        if (!listener->listen(options.address, options.port))
            return cannotListen({options.address, options.port}, listener->errorString());
        const quint16 port = listener->port();
        if (transport->bind(options.address, port))
            return std::nullopt;
        if (options.port != 0 || attempt == portAttempts)
            return cannotListen({options.address, port}, u"UDP, "_s + transport->errorString());
        listener->close();
    }
}

void PortParts::wakeWorkers() const
{
    for (const auto &worker : workers)
        worker->wake();
}

/// The data in memory and on disk, and the tokens that give access to it.
struct DataParts {
    [[nodiscard]] std::optional<QString> open(const Options &options, const ClusterKeys &keys);

    ClusterClock clock;
    Store store;
    MemoryWatch memory{store};
    ChangeCounter changes{store}; // Compat(preview): For `behind` and its metrics.
    std::unique_ptr<TokenIndex> tokens;
    std::unique_ptr<JwtVerifier> jwts; ///< Null in open mode.
    std::unique_ptr<Writer> writer;
};

std::optional<QString> DataParts::open(const Options &options, const ClusterKeys &keys)
{
    // Writes that wait for a slow disk must not fill the memory. The largest one always fits.
    const qint64 maxQueuedBytes
        = std::clamp<qint64>(memory.measure().limit / 16, 2 * maxFileDocumentBytes, Writer::Settings().maxQueuedBytes);
    auto opened = Writer::open({.file = options.dataFile,
                                .historyBytes = options.historyBytes,
                                .hasClusterKey = !keys.isEmpty(),
                                .mayLoseKey = options.isOpen,
                                .joinsCluster = !options.seeds.isEmpty() || options.beginAlone == BeginAlone::Never},
                               {.maxQueuedBytes = maxQueuedBytes,
                                .maxStorage = options.storageLimit(),
                                .measureMemory = [this] { return memory.measure(); },
                                .acceptsOpenSecrets = options.isDev},
                               store, clock);
    if (!opened)
        return opened.error().sentence;
    writer = *std::move(opened);
    memory.countOldVersionsWith([this] { return writer->statistics().log.historyRows; });
    if (options.beginAlone == BeginAlone::Never && !options.seeds.isEmpty() && writer->hadData()
        && writer->savedRoster().past == Roster::Past::Alone && store.size().stored > 0 && !Recovery::find(store))
        qCWarning(lcNode,
                  "This node has stored records while it was alone. It serves them without waiting for its seeds, and "
                  "merges them with the cluster's data. To join without them, stop it and delete its data file.");
    tokens = std::make_unique<TokenIndex>(store, keys.adminTokens());
    if (!tokens->isOpen())
        jwts = std::make_unique<JwtVerifier>(*tokens, options.dataFile + u"-issuers"_s, options.issuerTokenFiles,
                                             [this] { return clock.now(); });
    return std::nullopt;
}

bool isOpenToOthers(const Options &options, const DataParts &data)
{
    return data.tokens->isOpen() && !options.address.isLoopback();
}

/// The gossip, and the parts that write or read together with other nodes.
struct ClusterParts {
    ClusterParts(const Options &options, const NetworkAddress &address, KeyParts &keys, PortParts &port,
                 DataParts &data)
        : gossip({.security = keys.security,
                  .settings = gossipSettings(options),
                  .address = address,
                  .isAdvertised = options.advertise.has_value(),
                  .seeds = options.seeds,
                  .isCutOff = &port.budget.isCutOff,
                  .isStale = &port.budget.isStale,
                  .isIsolated = options.isDev},
                 std::move(port.transport), data.store, *data.writer, data.clock)
        , schemaChecker(data.store, gossip, port.budget.memory)
        , writes(data.store, schemaChecker, gossip.writes(), *data.writer)
        , secretKeys(data.store, keys.secrets, gossip, keys.security)
        , history(options.dataFile, data.store, gossip, keys.security, *data.writer, port.budget.memory)
    {
    }

    GossipService gossip;
    SchemaChecker schemaChecker;
    WriteEntrance writes;
    SecretKeyService secretKeys;
    HistoryService history;
};

Liveness::Clocks livenessClocks(const ClusterClock &clock, GossipService &gossip, ArrivalHorizon &arrivals)
{
    const auto horizon = [&] {
        ExpiryHorizon both = gossip.view()->horizon;
        both.untilUs = std::min(both.untilUs, arrivals.untilUs());
        return both;
    };
    const auto advanceHorizon = [&] {
        gossip.advanceHorizon();
        arrivals.advance();
    };
    return {.cluster = [&] { return clock.now(); },
            .steady = steadyMicroseconds,
            .upSince = [&] { return gossip.view()->upSince * 1000; },
            .horizon = horizon,
            .advanceHorizon = advanceHorizon};
}

Liveness::Reaper hostReaper(Writer &writer, const GossipService &gossip)
{
    return {.isLeader = [&] { return gossip.view()->isLeading(); },
            .isHealthy = [&] { return !writer.storageError(); },
            .write = [&](WriteRequest &&request) { std::ignore = writer.submit(std::move(request)); },
            .noteTime = [&] { writer.noteTime(); },
            .store = [&](std::vector<RecordPointer> &&hosts) { writer.merge(std::move(hosts)); }};
}

/// Which hosts are alive and in service.
struct HostParts {
    HostParts(DataParts &data, GossipService &gossip, ArrivalHorizon &arrivals)
        : liveness(data.store, livenessClocks(data.clock, gossip, arrivals), hostReaper(*data.writer, gossip),
                   data.writer->savedRoster().expiredUntil(data.writer->notedTime()))
        , services(data.store, liveness)
        , missing(data.store, [&clock = data.clock] { return clock.now(); })
    {
    }

    Liveness liveness;
    ServiceIndex services;
    MissingServices missing;
};

std::unique_ptr<BackupService> makeBackupService(const Options &options, Writer &writer)
{
    if (options.backupDir.isEmpty())
        return nullptr;
    return std::make_unique<BackupService>(
        BackupService::Settings{.dataFile = options.dataFile,
                                .folder = options.backupDir,
                                .interval = std::chrono::seconds(options.backupEverySeconds),
                                .keep = options.backupKeep},
        writer);
}

/// What the node does without a request.
struct BackgroundParts {
    BackgroundParts(const Options &options, KeyParts &keys, PortParts &port, DataParts &data, ClusterParts &cluster,
                    HostParts &hosts, const CheckCandidate &check)
        : hookPolicy(options.hookAllow, options.hookDeny)
        , hooks({.store = data.store,
                 .writer = *data.writer,
                 .gossip = cluster.gossip,
                 .liveness = hosts.liveness,
                 .security = keys.security,
                 .memory = port.budget.memory,
                 .publicUrl = [&options, &cluster] { return urlForReceivers(options, cluster.gossip); },
                 .page = pageForChats(options),
                 .sender = {.connectTimeoutMs = options.hookConnectTimeoutMs,
                            .timeoutMs = options.hookTimeoutMs,
                            .policy = hookPolicy,
                            .proxy = options.hookProxy,
                            .maxConnections = affordableHookConnections(options, port.budget.limits.maxConnections)}})
        , rollouts(data.store, *data.writer, cluster.gossip, cluster.history, hosts.liveness, options.prometheus, check)
        , recovery(data.store, *data.writer, data.clock, [&cluster] { return cluster.gossip.view()->hasData; })
        , backups(makeBackupService(options, *data.writer))
        , status({.own = {data.store, *data.writer, cluster.history, port.budget.tls, cluster.secretKeys, backups.get(),
                          [&data] { return data.tokens->snapshot()->issuers->findTokenWithoutKeys(); }},
                  .liveness = hosts.liveness,
                  .services = hosts.services,
                  .gossip = cluster.gossip,
                  .hooks = hooks,
                  .rollouts = rollouts,
                  .security = keys.security,
                  .measureMemory = [&data] { return data.memory.measure(); },
                  .isOpenToOthers = isOpenToOthers(options, data)})
    {
        const GossipService *gossip = &cluster.gossip;
        QObject::connect(&hooks, &HookService::stopped, gossip, &GossipService::leave);
        QObject::connect(gossip, &GossipService::leadingChanged, gossip, [this] { rollouts.wake(); });
        if (backups)
            QObject::connect(gossip, &GossipService::ready, gossip, [this] { backups->start(); });
    }

    EndpointPolicy hookPolicy;
    HookService hooks;
    RolloutService rollouts;
    RecoveryTimer recovery;
    std::unique_ptr<BackupService> backups; ///< Null without --backup-dir.
    StatusService status;
};

/// Publishes commits and the deaths of hosts in their order.
struct FeedParts {
    FeedParts(HostParts &hosts, BackgroundParts &background, const CacheSizes &sizes)
        : events(QByteArray::number(QRandomGenerator::system()->generate64(), 36), EventBuffer::usualMaxEvents,
                 sizes.events)
        , changes(hosts.liveness, {&hosts.services, &hosts.missing, &background.hooks, &background.status, &events})
        , expiry(changes, hosts.liveness)
    {
    }

    EventBuffer events;
    ChangeFeed changes;
    ExpiryThread expiry;
};

/// The data in the forms in which clients read it.
struct ViewParts {
    ViewParts(const Store &store, const ServiceIndex &services, const CacheSizes &sizes)
        : representations(steadyMicroseconds, sizes.representations)
        , hostLists(store, services, sizes.hostLists)
        , consul(store, services, hostLists, sizes.consul)
    {
        unusedCheck.callOnTimeout([this] {
            consul.dropUnused();
            hostLists.dropUnused();
        });
        unusedCheck.start(unusedViewInterval);
    }
    [[nodiscard]] std::optional<QString> listenForDns(const Options &options, const Store &store, HostParts &hosts,
                                                      const GossipService &gossip);

    RepresentationCache representations;
    HostLists hostLists;
    ConsulCache consul;
    QTimer unusedCheck;
    std::unique_ptr<DnsServer> dns; ///< Null without --dns-port.
};

std::optional<QString> ViewParts::listenForDns(const Options &options, const Store &store, HostParts &hosts,
                                               const GossipService &gossip)
{
    if (options.dnsPort == 0)
        return std::nullopt;
    const auto refusal = [&gossip, &store] {
        const auto view = gossip.view();
        // dnsmasq waits for another server only after REFUSED. HAProxy keeps its servers longer after SERVFAIL.
        if (view->defersToPeers())
            return dns::Code::Refused;
        return view->hasData && !withholdsHosts(store) ? dns::Code::NoError : dns::Code::ServerFailure;
    };
    const auto isWithheld
        = [&hosts](const QByteArray &name) { return hosts.missing.isWithheld(name, Qt::CaseInsensitive); };
    dns = std::make_unique<DnsServer>(
        affordableDnsConnections(),
        std::make_unique<DnsZone>(store, hosts.services, options.dnsDomain, refusal, isWithheld));
    const auto port = static_cast<quint16>(options.dnsPort);
    const QString endpoint = Endpoint{options.address, port}.toString();
    if (const auto error = dns->listen(options.address, port))
        return u"Cannot answer DNS on %1: %2. Choose another --dns-port."_s.arg(endpoint, *error);
    qCInfo(lcNode,
           "DNS answers on %ls for %s. Anyone who can reach this port can look up the names, addresses and ports of "
           "live hosts.",
           qUtf16Printable(endpoint), options.dnsDomain.constData());
    return std::nullopt;
}

} // namespace

struct Node::Private {
    Private(Options given, ClusterKeys clusterKeys)
        : options(std::move(given))
        , keys(options.isDev ? makeThrowawayKey() : std::move(clusterKeys))
    {
    }

    void join();
    [[nodiscard]] std::vector<ArrivalHorizon::Queue> heartbeatQueues();
    void makeContext(std::function<void()> leave);
    void startThreads();

    Options options;
    QObject mainThread; ///< Takes calls from other threads.
    std::optional<ArrivalHorizon> arrivals; ///< Outlives the threads that its marker passes.

    // Each subsystem is built from those above it, and is destroyed before them. ~Node() first stops the threads that
    // also call parts further down. join() creates all optional ones together.
    KeyParts keys;
    PortParts port;
    DataParts data;
    std::optional<ClusterParts> cluster;
    std::optional<HostParts> hosts;
    std::optional<BackgroundParts> background;
    std::optional<FeedParts> feed;
    std::optional<ViewParts> views;
    std::unique_ptr<NodeContext> context;

    QTimer addressCheck;
    bool isStopping = false;
    QTimer drainCheck;
    std::chrono::steady_clock::time_point drainUntil;
};

Node::Node(Options options, ClusterKeys keys)
    : d(std::make_unique<Private>(std::move(options), std::move(keys)))
{
}

Node::~Node()
{
    d->port.listener.reset();
    if (d->cluster) {
        d->background->status.stop(); // It wakes the workers.
        d->background->rollouts.stop(); // Its checks use the context.
        d->port.largeRequests->stop(); // Its tasks write, and respond through the workers.
        d->cluster->schemaChecker.queue().stop(); // The same.
        d->data.writer->stop(); // Destroyed after the workers and the gossip, which use it.
        d->feed->expiry.stop(); // It also wakes the workers.
        d->cluster->gossip.writes().forgetListeners();
    }
    d->port.workers.clear();
}

Result<quint16, QString> Node::start()
{
    // The key of a development node only keeps other nodes out. For its clients, it is open.
    const auto keys = d->options.isDev ? std::make_shared<const ClusterKeys>() : d->keys.security.keys();
    if (const auto error = d->port.openFiles(d->options))
        return *error;
    d->port.makeWorkers(d->options, !keys->isEmpty(),
                        [this](HttpWorker &worker) { return std::make_unique<RestApi>(*d->context, worker); });
    if (const auto error = d->port.listen(d->options, d->keys.security))
        return *error;
    if (const auto error = d->data.open(d->options, *keys))
        return *error;
    d->port.budget.memory.limitBy([this] { return d->data.memory.measureForRequests(); },
                                  [this] { d->data.memory.discountFreedMemory(); });
    // The lock of the data file also guards the marker of the audit log.
    if (const auto error = d->port.audit ? d->port.audit->start(d->data.memory.measure().limit) : std::nullopt)
        return *error;
    d->join();
    const GossipService &gossip = d->cluster->gossip;
    if (const auto error = d->views->listenForDns(d->options, d->data.store, *d->hosts, gossip))
        return *error;
    connect(&gossip, &GossipService::ready, this, &Node::ready);
    // For requests that wait for the data, or for changes.
    for (const auto signal : {&GossipService::ready, &GossipService::staleChanged})
        connect(&gossip, signal, this, [this] { d->port.wakeWorkers(); });
    d->makeContext([this] { QMetaObject::invokeMethod(this, &Node::stop, Qt::QueuedConnection); });
    d->startThreads();
    if (isOpenToOthers(d->options, d->data))
        qCWarning(lcNode,
                  "This node is open: anyone who can reach it may read and change all data. See --cluster-key-file.");
    qCInfo(lcNode, "Node %s serves %s://%s, data file %ls.", d->data.writer->nodeId().toHex().constData(),
           d->context->scheme.constData(), d->context->address.constData(), qUtf16Printable(d->options.dataFile));
    return d->port.listener->port();
}

void Node::Private::join()
{
    const NetworkAddress address = addressForPeers(options, port.listener->port());
    if (isWildcard(options.address))
        qCInfo(lcNode, "Other nodes probably reach this one at %s. If not, set --advertise.",
               address.toText().constData());
    cluster.emplace(options, address, keys, port, data);
    arrivals.emplace(steadyMicroseconds, heartbeatQueues());
    hosts.emplace(data, cluster->gossip, *arrivals);
    const auto check = [this](const Document &candidate, const IsHostAlive &isNewInstance) {
        return checkCandidate(*context, candidate, isNewInstance);
    };
    background.emplace(options, keys, port, data, *cluster, *hosts, check);
    const CacheSizes sizes(data.memory.measure().limit);
    feed.emplace(*hosts, *background, sizes);
    views.emplace(data.store, hosts->services, sizes);
}

void Node::Private::startThreads()
{
    hosts->liveness.start([&expiry = feed->expiry] { expiry.wake(); });
    feed->expiry.start();
    // The tokens come first: before a client receives an event or a response, the new rules are valid.
    data.writer->start({data.tokens.get(), &data.changes, &cluster->gossip, &feed->changes, &background->rollouts,
                        &cluster->secretKeys});
    cluster->gossip.start();
    if (isWildcard(options.address) && !options.advertise) {
        addressCheck.callOnTimeout([this] { followAddress(options, cluster->gossip); });
        addressCheck.start(addressCheckMs);
    }
    background->hooks.start();
    cluster->history.start();
    background->rollouts.start();
    background->status.start([this] { port.wakeWorkers(); });
    if (views->dns)
        views->dns->start();
    for (size_t i = 0; i < port.workers.size(); ++i)
        port.workers[i]->start(static_cast<int>(i));
}

/// Returns the queues that a heartbeat passes on this node, in that order.
std::vector<ArrivalHorizon::Queue> Node::Private::heartbeatQueues()
{
    using Done = std::function<void()>;
    std::vector<ArrivalHorizon::Queue> queues;
    queues.emplace_back([this](const Done &done) {
        const auto accept = [this, done] {
            port.listener->acceptWaiting();
            done();
        };
        QMetaObject::invokeMethod(&mainThread, accept, Qt::QueuedConnection);
    });
    for (const auto &worker : port.workers) // A Mailbox may outlive its worker.
        queues.emplace_back([mailbox = worker->mailbox(), to = worker.get()](const Done &done) {
            mailbox->post([to, done] { to->afterReading(done); });
        });
    GossipService &gossip = cluster->gossip;
    queues.emplace_back([this](const Done &done) { port.largeRequests->afterBatches(done); });
    queues.emplace_back([&gossip](const Done &done) { gossip.afterReading(done); });
    queues.emplace_back([&gossip](const Done &done) { gossip.writes().afterPendingWrites(done); });
    // Twice, because a merge joins the first batch of all the writes that wait.
    queues.insert(queues.end(), 2, [this](const Done &done) { data.writer->merge({}, [done](bool) { done(); }); });
    return queues;
}

void Node::Private::makeContext(std::function<void()> leave)
{
    context = std::make_unique<NodeContext>(NodeContext{.store = data.store,
                                                        .writer = *data.writer,
                                                        .writes = cluster->writes,
                                                        .dataFile = options.dataFile,
                                                        .representations = views->representations,
                                                        .budget = port.budget,
                                                        .memory = port.budget.memory,
                                                        .gossip = cluster->gossip,
                                                        .security = keys.security,
                                                        .unreadable = keys.unreadable,
                                                        .history = cluster->history,
                                                        .hooks = background->hooks,
                                                        .rollouts = background->rollouts,
                                                        .liveness = hosts->liveness,
                                                        .services = hosts->services,
                                                        .missingServices = hosts->missing,
                                                        .events = feed->events,
                                                        .hookPolicy = background->hookPolicy,
                                                        .tokens = *data.tokens,
                                                        .secretKeys = keys.secrets,
                                                        .corsOrigins = options.corsOrigins,
                                                        .scheme = urlScheme(options),
                                                        .publicUrl = options.publicUrl,
                                                        .leaveFrom = options.leaveFrom,
                                                        .leave = std::move(leave),
                                                        .copies = options.copies,
                                                        .acceptsKeepAlives = options.acceptsKeepAlives,
                                                        .isDev = options.isDev,
                                                        .webPage = options.webPage,
                                                        .changes = &data.changes,
                                                        .schemaChecker = &cluster->schemaChecker,
                                                        .largeRequests = port.largeRequests.get(),
                                                        .consul = &views->consul,
                                                        .hostLists = &views->hostLists,
                                                        .secretKeyService = &cluster->secretKeys,
                                                        .status = &background->status,
                                                        .backups = background->backups.get(),
                                                        .dns = views->dns.get(),
                                                        .jwts = data.jwts.get(),
                                                        .audit = port.audit.get()});
    for (const auto &worker : port.workers) {
        context->workers.push_back(worker.get());
        auto &live = context->live[worker.get()] = std::make_unique<LiveState>();
        const auto wake = [worker = worker.get()] { worker->wake(); };
        feed->events.addReader(live->hasReads, wake);
        feed->events.addReader(live->hasStreams, wake);
        feed->events.addReader(live->readsWantRefreshes, wake, EventBuffer::Refreshes::Included);
        feed->events.addReader(live->streamsWantRefreshes, wake, EventBuffer::Refreshes::Included);
    }
    context->address = Endpoint{options.address, port.listener->port()}.toString().toLatin1();
    context->startedAt = std::chrono::steady_clock::now();
}

void Node::setKeys(const ClusterKeys &keys)
{
    d->keys.security.setKeys(keys);
    d->data.tokens->setAdministrators(keys.adminTokens());
}

void Node::setSecretKeys(const ClusterKeys &keys)
{
    d->keys.secrets.set(SecretKeys(keys));
    if (d->cluster)
        d->cluster->secretKeys.keysChanged();
}

void Node::reopenAuditLog()
{
    if (d->port.audit)
        d->port.audit->reopen();
}

void Node::reloadCertificate()
{
    d->port.tlsFilesHash = hashTlsFiles(d->options);
    if (d->port.tlsFilesHash.isEmpty())
        return;
    if (const auto error = d->port.budget.tls.load(d->options.tlsCertificate, d->options.tlsKey))
        qCWarning(lcNode, "The previous certificate stays in use: %ls", qUtf16Printable(*error));
    else
        qCInfo(lcNode, "New connections use the certificate in %ls.", qUtf16Printable(d->options.tlsCertificate));
}

void Node::reloadChangedCertificate()
{
    if (hashTlsFiles(d->options) != d->port.tlsFilesHash)
        reloadCertificate();
}

bool Node::checkWorkers()
{
    // Not all_of(), which would stop at the first worker that has not run: checkLoop() also prepares the next check.
    return std::ranges::count_if(d->port.workers, [](const auto &worker) { return !worker->checkLoop(); }) == 0;
}

QString Node::describeWait() const
{
    if (const auto error = d->data.writer->storageError())
        return *error;
    const auto view = d->cluster->gossip.view();
    if (view->hasData)
        return u"Comparing its data with the other nodes."_s;
    if (view->hasReadyPeer)
        return u"Copying the cluster's data. If this lasts, check that the firewalls allow TCP."_s;
    return u"Waiting for a node that has the cluster's data. Check the seeds, the cluster key and the firewalls."_s;
}

void Node::stop()
{
    if (std::exchange(d->isStopping, true))
        return;
    Q_EMIT stopping();
    if (d->background->backups)
        d->background->backups->stop();
    const auto view = d->cluster->gossip.view();
    const bool isAlone = std::ranges::none_of(
        view->members, [&view](const Member &member) { return member.id != view->self && member.isLive(); });
    if (isAlone)
        return close();
    qCInfo(lcNode, "Stopping: waiting until another node has the last writes.");
    connect(&d->cluster->gossip, &GossipService::handedOver, this, &Node::close);
    d->data.writer->refuseWrites(); // Writes after leaving would reach no other node.
    d->cluster->gossip.handOver();
}

void Node::close()
{
    qCInfo(lcNode, "Stopping: finishing the requests in flight.");
    // Then the node leaves the cluster. By then the next leader has the last checkpoints of this node.
    d->background->hooks.stop();
    const auto drain = [this] {
        d->port.listener->close();
        for (const auto &worker : d->port.workers)
            worker->drain();
    };
    // Large calls of other members come over TCP.
    if (d->data.writer->isStopping() && d->cluster->gossip.view()->isLeading())
        connect(&d->cluster->gossip, &GossipService::left, this, drain);
    else
        drain();
    d->drainUntil = std::chrono::steady_clock::now() + std::chrono::milliseconds(drainLimitMs);
    connect(&d->drainCheck, &QTimer::timeout, this, &Node::finishWhenIdle);
    d->drainCheck.start(5);
}

void Node::finishWhenIdle()
{
    const bool idle = d->cluster->gossip.hasLeft()
        && std::ranges::all_of(d->port.workers, [](const auto &worker) { return worker->isIdle(); });
    if (!idle && std::chrono::steady_clock::now() < d->drainUntil)
        return;
    d->drainCheck.stop();
    d->background->status.stop();
    d->cluster->gossip.finish();
    d->data.writer->stop();
    qCInfo(lcNode, "Stopped.");
    Q_EMIT stopped();
}

} // namespace nesoi
