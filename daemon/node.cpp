// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "node.h"

#include "access/peersecurity.h"
#include "backup/backupservice.h"
#include "cgrouplimits.h"
#include "clocks.h"
#include "discovery/dnsserver.h"
#include "discovery/hosttable.h"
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
#include "live/serviceindex.h"
#include "rest/access/auditlog.h"
#include "rest/access/jwtverifier.h"
#include "rest/access/tokenindex.h"
#include "rest/consul/consulcache.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/handlers/prometheustargets.h"
#include "rest/nodecontext.h"
#include "rest/restapi.h"
#include "rest/routes.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/writeentrance.h"
#include "rollout/rolloutservice.h"
#include "secrets/secretkeys.h"
#include "status/statusservice.h"
#include "storage/writer.h"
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
#include <tuple>
#include <vector>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int drainLimitMs = 10'000;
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
int affordableHookConnections(int clients)
{
    const qint64 left = maxOpenFiles() - clients - reservedDescriptors() - 100;
    return static_cast<int>(std::clamp<qint64>(left / 3, 3, HookSender::Settings().maxConnections));
}

/// Returns the memory of the machine or of this process's control group.
qint64 usableMemory()
{
    const qint64 memory = qint64(sysconf(_SC_PHYS_PAGES)) * sysconf(_SC_PAGESIZE);
    return std::min(memory, CgroupLimits::read().memoryBytes.value_or(memory));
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

} // namespace

struct Node::Private {
    Private(Options given, ClusterKeys keys)
        : options(std::move(given))
        , security(std::move(keys),
                   [this](const NetworkAddress &from, EnvelopeError error) { unreadable.note(from, error); })
        , hookPolicy(options.hookAllow, options.hookDeny)
    {
    }

    [[nodiscard]] std::optional<QString> listen();
    [[nodiscard]] std::optional<QString> listenForDns();
    [[nodiscard]] std::optional<QString> open();
    void join();
    [[nodiscard]] std::vector<ArrivalHorizon::Queue> heartbeatQueues();
    [[nodiscard]] Liveness::Clocks livenessClocks() const;
    [[nodiscard]] NetworkAddress advertised() const;
    [[nodiscard]] QByteArray scheme() const { return options.tlsCertificate.isEmpty() ? "http" : "https"; }
    [[nodiscard]] bool isOpenToOthers() const { return tokens->isOpen() && !options.address.isLoopback(); }
    void makeWorkers();
    void makeViews();
    void makeBackups();
    void makeStatus();
    void makeContext(std::function<void()> leave);

    // In the order of creation; they are destroyed in reverse order.
    Options options;
    UnreadableLogger unreadable;
    PeerSecurity security;
    EndpointPolicy hookPolicy;
    CurrentSecretKeys secretKeys;
    ClusterClock clock;
    Store store;
    ChangeCounter changes{store}; // Compat(preview): For `behind` and its metrics.
    QObject mainThread; ///< Takes calls from other threads.
    HttpBudget budget;
    std::unique_ptr<AuditLog> audit; ///< Null without --audit-log.
    std::unique_ptr<ArrivalHorizon> arrivals; ///< Outlives the threads that its marker passes.
    std::vector<std::unique_ptr<HttpWorker>> workers;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<UdpTransport> transport; ///< Until GossipService takes it.
    std::unique_ptr<TokenIndex> tokens;
    std::unique_ptr<JwtVerifier> jwts; ///< Null in open mode.
    std::unique_ptr<Writer> writer;
    std::unique_ptr<GossipService> gossip;
    std::unique_ptr<SchemaChecker> schemaChecker;
    std::unique_ptr<WriteEntrance> writes;
    std::unique_ptr<SecretKeyService> secretKeyService;
    std::unique_ptr<HistoryService> history;
    std::unique_ptr<Liveness> liveness;
    std::unique_ptr<ServiceIndex> services;
    std::unique_ptr<HookService> hooks;
    std::unique_ptr<ConsulCache> consul;
    std::unique_ptr<HostTables<PrometheusHost>> prometheus;
    QTimer unusedViews;
    EventBuffer events{QByteArray::number(QRandomGenerator::system()->generate64(), 36)};
    std::unique_ptr<ChangeFeed> feed;
    std::unique_ptr<ExpiryThread> expiry;
    std::unique_ptr<RolloutService> rollouts;
    std::unique_ptr<DnsServer> dns; ///< Null without --dns-port.
    std::unique_ptr<BackupService> backups; ///< Null without --backup-dir.
    std::unique_ptr<StatusService> status;
    RepresentationCache representations{steadyMicroseconds};
    std::unique_ptr<NodeContext> context;
    QByteArray tlsFilesHash; ///< Taken before the last attempt to load them, so that no change is missed.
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
    d->listener.reset();
    if (d->status)
        d->status->stop(); // It wakes the workers.
    if (d->schemaChecker)
        d->schemaChecker->queue().stop(); // Its tasks write, and respond through the workers.
    if (d->writer)
        d->writer->stop(); // Destroyed after the workers and the gossip, which use it.
    if (d->expiry)
        d->expiry->stop(); // It also wakes the workers.
    if (d->gossip)
        d->gossip->writes().forgetListeners();
    d->workers.clear();
}

Result<quint16, QString> Node::start()
{
    if (!d->options.tlsCertificate.isEmpty()) {
        d->tlsFilesHash = hashTlsFiles(d->options);
        if (const auto error = d->budget.tls.load(d->options.tlsCertificate, d->options.tlsKey))
            return *error;
    }
    if (!d->options.auditLog.isEmpty()) {
        d->audit = std::make_unique<AuditLog>(d->options.auditLog);
        if (const auto error = d->audit->start())
            return *error;
    }
    d->makeWorkers();
    for (const auto &step : {&Private::listen, &Private::open}) {
        if (const auto error = (d.get()->*step)())
            return *error;
    }
    d->join();
    if (const auto error = d->listenForDns())
        return *error;
    connect(d->gossip.get(), &GossipService::ready, this, &Node::ready);
    for (const auto &worker : d->workers) { // For requests that wait for the data, or for changes.
        for (const auto signal : {&GossipService::ready, &GossipService::staleChanged})
            connect(d->gossip.get(), signal, this, [waiting = worker.get()] { waiting->wake(); });
    }
    connect(d->hooks.get(), &HookService::stopped, d->gossip.get(), &GossipService::leave);
    connect(d->gossip.get(), &GossipService::leadingChanged, this, [this] { d->rollouts->wake(); });
    d->makeViews();
    d->makeContext([this] { QMetaObject::invokeMethod(this, &Node::stop, Qt::QueuedConnection); });

    d->liveness->start([expiry = d->expiry.get()] { expiry->wake(); });
    d->expiry->start();
    // The tokens come first: before a client receives an event or a response, the new rules are valid.
    d->writer->start(
        {d->tokens.get(), &d->changes, d->gossip.get(), d->feed.get(), d->rollouts.get(), d->secretKeyService.get()});
    d->gossip->start();
    d->hooks->start();
    d->history->start();
    d->rollouts->start();
    d->status->start([this] {
        for (const auto &worker : d->workers)
            worker->wake();
    });
    if (d->dns)
        d->dns->start();
    for (size_t i = 0; i < d->workers.size(); ++i)
        d->workers[i]->start(static_cast<int>(i));
    if (d->isOpenToOthers())
        qCWarning(lcNode,
                  "This node is open: anyone who can reach it may read and change all data. See --cluster-key-file.");
    qCInfo(lcNode, "Node %s serves %s://%s, data file %ls.", d->writer->nodeId().toHex().constData(),
           d->scheme().constData(), d->context->address.constData(), qUtf16Printable(d->options.dataFile));
    return d->listener->port();
}

void Node::Private::makeWorkers()
{
    budget.limits = options.limits;
    budget.reserve.setEssential(essentialRequests());
    budget.isPrivate = !security.keys()->isEmpty();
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
        workers.push_back(std::make_unique<HttpWorker>(
            budget, [this](HttpWorker &worker) { return std::make_unique<RestApi>(*context, worker); }));
        those.push_back(workers.back().get());
    }
    listener = std::make_unique<Listener>(budget, std::move(those));
}

void Node::Private::makeViews()
{
    consul = std::make_unique<ConsulCache>(store, *services);
    prometheus = std::make_unique<HostTables<PrometheusHost>>(store, *services);
    unusedViews.callOnTimeout([this] {
        consul->dropUnused();
        prometheus->dropUnused();
    });
    unusedViews.start(unusedViewInterval);
}

void Node::Private::makeBackups()
{
    if (options.backupDir.isEmpty())
        return;
    backups = std::make_unique<BackupService>(
        BackupService::Settings{.dataFile = options.dataFile,
                                .folder = options.backupDir,
                                .interval = std::chrono::seconds(options.backupEverySeconds),
                                .keep = options.backupKeep},
        *writer);
    QObject::connect(gossip.get(), &GossipService::ready, gossip.get(), [this] { backups->start(); });
}

void Node::Private::makeStatus()
{
    status = std::make_unique<StatusService>(
        StatusSetup{.own = {store, *writer, budget.tls, *secretKeyService, backups.get()},
                    .liveness = *liveness,
                    .services = *services,
                    .gossip = *gossip,
                    .hooks = *hooks,
                    .security = security,
                    .isOpenToOthers = isOpenToOthers()});
}

/// REST and gossip use the same port number.
std::optional<QString> Node::Private::listen()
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

std::optional<QString> Node::Private::open()
{
    auto opened
        = Writer::open({.file = options.dataFile,
                        .historyBytes = options.historyBytes,
                        .hasClusterKey = !security.keys()->isEmpty(),
                        .mayLoseKey = options.isOpen,
                        .joinsCluster = !options.seeds.isEmpty() || options.beginAlone == BeginAlone::Never},
                       {.maxStorage = options.maxStorage > 0 ? options.maxStorage : usableMemory() / 2}, store, clock);
    if (!opened)
        return opened.error().sentence;
    writer = *std::move(opened);
    if (options.beginAlone == BeginAlone::Never && !options.seeds.isEmpty() && writer->hadData()
        && writer->savedRoster().past == Roster::Past::Alone && store.size().stored > 0)
        qCWarning(lcNode,
                  "This node has stored records while it was alone. It serves them without waiting for its seeds, and "
                  "merges them with the cluster's data. To join without them, stop it and delete its data file.");
    tokens = std::make_unique<TokenIndex>(store, security.keys()->adminTokens());
    if (!tokens->isOpen())
        jwts = std::make_unique<JwtVerifier>(*tokens, options.dataFile + u"-issuers"_s, [this] { return clock.now(); });
    return std::nullopt;
}

void Node::Private::join()
{
    const NetworkAddress address = advertised();
    if (isWildcard(options.address))
        qCInfo(lcNode, "Other nodes probably reach this one at %s. If not, set --advertise.",
               address.toText().constData());
    gossip = std::make_unique<GossipService>(GossipSetup{.security = security,
                                                         .settings = gossipSettings(options),
                                                         .address = address,
                                                         .isAdvertised = options.advertise.has_value(),
                                                         .seeds = options.seeds,
                                                         .isCutOff = &budget.isCutOff,
                                                         .isStale = &budget.isStale},
                                             std::move(transport), store, *writer, clock);
    schemaChecker = std::make_unique<SchemaChecker>(store, *gossip);
    writes = std::make_unique<WriteEntrance>(store, *schemaChecker, gossip->writes(), *writer);
    secretKeyService = std::make_unique<SecretKeyService>(store, secretKeys, *gossip, security);
    history = std::make_unique<HistoryService>(options.dataFile, store, *gossip, security, *writer);
    arrivals = std::make_unique<ArrivalHorizon>(steadyMicroseconds, heartbeatQueues());
    liveness = std::make_unique<Liveness>(
        store, livenessClocks(),
        Liveness::Reaper{.isLeader = [this] { return gossip->view()->isLeading(); },
                         .isHealthy = [this] { return !writer->storageError(); },
                         .write = [this](WriteRequest &&request) { std::ignore = writer->submit(std::move(request)); },
                         .noteTime = [this] { writer->noteTime(); },
                         .store = [this](std::vector<RecordPointer> &&hosts) { writer->merge(std::move(hosts)); }},
        writer->savedRoster().expiredUntil(writer->notedTime()));
    const QByteArray ownUrl = scheme() + "://" + address.toText();
    const int dnsClients = options.dnsPort > 0 ? affordableDnsConnections() : 0;
    hooks = std::make_unique<HookService>(
        HookSetup{.store = store,
                  .writer = *writer,
                  .gossip = *gossip,
                  .liveness = *liveness,
                  .security = security,
                  .publicUrl = options.publicUrl.isEmpty() ? ownUrl : options.publicUrl,
                  .sender = {.connectTimeoutMs = options.hookConnectTimeoutMs,
                             .timeoutMs = options.hookTimeoutMs,
                             .policy = hookPolicy,
                             .maxConnections = affordableHookConnections(budget.limits.maxConnections + dnsClients)}});
    services = std::make_unique<ServiceIndex>(store, *liveness);
    makeBackups();
    makeStatus();
    feed = std::make_unique<ChangeFeed>(
        *liveness, std::vector<CommitListener *>{services.get(), hooks.get(), status.get(), &events});
    expiry = std::make_unique<ExpiryThread>(*feed, *liveness);
    rollouts = std::make_unique<RolloutService>(store, *writer, *gossip, *liveness, options.prometheusUrl);
}

/// Returns the queues that a heartbeat passes on this node, in that order.
std::vector<ArrivalHorizon::Queue> Node::Private::heartbeatQueues()
{
    using Done = std::function<void()>;
    std::vector<ArrivalHorizon::Queue> queues;
    queues.emplace_back([this](const Done &done) {
        const auto accept = [this, done] {
            listener->acceptWaiting();
            done();
        };
        QMetaObject::invokeMethod(&mainThread, accept, Qt::QueuedConnection);
    });
    for (const auto &worker : workers) // A Mailbox may outlive its worker.
        queues.emplace_back([mailbox = worker->mailbox(), to = worker.get()](const Done &done) {
            mailbox->post([to, done] { to->afterReading(done); });
        });
    queues.emplace_back([this](const Done &done) { gossip->afterReading(done); });
    queues.emplace_back([this](const Done &done) { gossip->writes().afterPendingWrites(done); });
    // Twice, because a merge joins the first batch of all the writes that wait.
    queues.insert(queues.end(), 2, [this](const Done &done) { writer->merge({}, [done](bool) { done(); }); });
    return queues;
}

Liveness::Clocks Node::Private::livenessClocks() const
{
    const auto horizon = [this] {
        ExpiryHorizon both = gossip->view()->horizon;
        both.untilUs = std::min(both.untilUs, arrivals->untilUs());
        return both;
    };
    const auto advanceHorizon = [this] {
        gossip->advanceHorizon();
        arrivals->advance();
    };
    return {.cluster = [this] { return clock.now(); },
            .steady = steadyMicroseconds,
            .upSince = [this] { return gossip->view()->upSince * 1000; },
            .horizon = horizon,
            .advanceHorizon = advanceHorizon};
}

std::optional<QString> Node::Private::listenForDns()
{
    if (options.dnsPort == 0)
        return std::nullopt;
    const auto refusal = [this] {
        const auto view = gossip->view();
        // dnsmasq waits for another server only after REFUSED. HAProxy keeps its servers longer after SERVFAIL.
        if (view->defersToPeers())
            return dns::Code::Refused;
        return view->hasData ? dns::Code::NoError : dns::Code::ServerFailure;
    };
    dns = std::make_unique<DnsServer>(affordableDnsConnections(),
                                      std::make_unique<DnsZone>(store, *services, options.dnsDomain, refusal));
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

NetworkAddress Node::Private::advertised() const
{
    const quint16 port = listener->port();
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

void Node::Private::makeContext(std::function<void()> leave)
{
    context = std::make_unique<NodeContext>(NodeContext{.store = store,
                                                        .writer = *writer,
                                                        .writes = *writes,
                                                        .dataFile = options.dataFile,
                                                        .representations = representations,
                                                        .budget = budget,
                                                        .gossip = *gossip,
                                                        .security = security,
                                                        .unreadable = unreadable,
                                                        .history = *history,
                                                        .hooks = *hooks,
                                                        .rollouts = *rollouts,
                                                        .liveness = *liveness,
                                                        .services = *services,
                                                        .events = events,
                                                        .hookPolicy = hookPolicy,
                                                        .tokens = *tokens,
                                                        .secretKeys = secretKeys,
                                                        .corsOrigins = options.corsOrigins,
                                                        .scheme = scheme(),
                                                        .publicUrl = options.publicUrl,
                                                        .leaveFrom = options.leaveFrom,
                                                        .leave = std::move(leave),
                                                        .copies = options.copies,
                                                        .acceptsKeepAlives = options.acceptsKeepAlives,
                                                        .changes = &changes,
                                                        .schemaChecker = schemaChecker.get(),
                                                        .consul = consul.get(),
                                                        .prometheus = prometheus.get(),
                                                        .secretKeyService = secretKeyService.get(),
                                                        .status = status.get(),
                                                        .backups = backups.get(),
                                                        .dns = dns.get(),
                                                        .jwts = jwts.get(),
                                                        .audit = audit.get()});
    for (const auto &worker : workers) {
        context->workers.push_back(worker.get());
        auto &live = context->live[worker.get()] = std::make_unique<LiveState>();
        const auto wake = [worker = worker.get()] { worker->wake(); };
        events.addReader(live->hasReads, wake);
        events.addReader(live->hasStreams, wake);
        events.addReader(live->readsWantRefreshes, wake, EventBuffer::Refreshes::Included);
        events.addReader(live->streamsWantRefreshes, wake, EventBuffer::Refreshes::Included);
    }
    context->address = Endpoint{options.address, listener->port()}.toString().toLatin1();
    context->startedAt = std::chrono::steady_clock::now();
}

void Node::setKeys(const ClusterKeys &keys)
{
    d->security.setKeys(keys);
    d->tokens->setAdministrators(keys.adminTokens());
}

void Node::setSecretKeys(const ClusterKeys &keys)
{
    d->secretKeys.set(SecretKeys(keys));
    if (d->secretKeyService)
        d->secretKeyService->keysChanged();
}

void Node::reopenAuditLog()
{
    if (d->audit)
        d->audit->reopen();
}

void Node::reloadCertificate()
{
    d->tlsFilesHash = hashTlsFiles(d->options);
    if (d->tlsFilesHash.isEmpty())
        return;
    if (const auto error = d->budget.tls.load(d->options.tlsCertificate, d->options.tlsKey))
        qCWarning(lcNode, "The previous certificate stays in use: %ls", qUtf16Printable(*error));
    else
        qCInfo(lcNode, "New connections use the certificate in %ls.", qUtf16Printable(d->options.tlsCertificate));
}

void Node::reloadChangedCertificate()
{
    if (hashTlsFiles(d->options) != d->tlsFilesHash)
        reloadCertificate();
}

bool Node::checkWorkers()
{
    // Not all_of(), which would stop at the first worker that has not run: checkLoop() also prepares the next check.
    return std::ranges::count_if(d->workers, [](const auto &worker) { return !worker->checkLoop(); }) == 0;
}

void Node::stop()
{
    if (std::exchange(d->isStopping, true))
        return;
    Q_EMIT stopping();
    if (d->backups)
        d->backups->stop();
    const auto view = d->gossip->view();
    const bool isAlone = std::ranges::none_of(
        view->members, [&view](const Member &member) { return member.id != view->self && member.isLive(); });
    if (isAlone)
        return close();
    qCInfo(lcNode, "Stopping: waiting until another node has the last writes.");
    connect(d->gossip.get(), &GossipService::handedOver, this, &Node::close);
    d->writer->refuseWrites(); // Writes after leaving would reach no other node.
    d->gossip->handOver();
}

void Node::close()
{
    qCInfo(lcNode, "Stopping: finishing the requests in flight.");
    // Then the node leaves the cluster. By then the next leader has the last checkpoints of this node.
    d->hooks->stop();
    const auto drain = [this] {
        d->listener->close();
        for (const auto &worker : d->workers)
            worker->drain();
    };
    if (d->writer->isStopping() && d->gossip->view()->isLeading()) // Large calls of other members come over TCP.
        connect(d->gossip.get(), &GossipService::left, this, drain);
    else
        drain();
    d->drainUntil = std::chrono::steady_clock::now() + std::chrono::milliseconds(drainLimitMs);
    connect(&d->drainCheck, &QTimer::timeout, this, &Node::finishWhenIdle);
    d->drainCheck.start(5);
}

void Node::finishWhenIdle()
{
    const bool idle
        = d->gossip->hasLeft() && std::ranges::all_of(d->workers, [](const auto &worker) { return worker->isIdle(); });
    if (!idle && std::chrono::steady_clock::now() < d->drainUntil)
        return;
    d->drainCheck.stop();
    d->status->stop();
    d->gossip->finish();
    d->writer->stop();
    qCInfo(lcNode, "Stopped.");
    Q_EMIT stopped();
}

} // namespace nesoi
