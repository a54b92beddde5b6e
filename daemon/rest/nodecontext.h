// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/changecounter.h"
#include "http/httpmetrics.h"
#include "http/httpworker.h"
#include "http/workingmemory.h"
#include "live/eventbuffer.h"
#include "live/liveness.h"
#include "network.h"
#include "rest/access/tokenindex.h"
#include "storage/writer.h"
#include "store/store.h"
#include "webpagesettings.h"
#include "writes/writeroster.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QList>
#include <QString>

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace nesoi
{

class AuditLog;
class BackupService;
class ConsulCache;
class CurrentSecretKeys;
class DnsServer;
class EndpointPolicy;
class GossipService;
class HistoryService;
class HookService;
class HostLists;
class JwtVerifier;
class LargeRequests;
class MissingServices; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class PeerSecurity;
class RepresentationCache;
class RolloutService; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class SchemaChecker;
class SecretKeyService; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class ServiceIndex; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class StatusService; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class UnreadableLogger;
class WriteEntrance; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.

/// The state of a worker's long polls and event streams that other threads need: whether they wait for changes
/// (EventBuffer::addReader()), and their numbers.
///
/// Threads: written by the worker's thread, read by any.
struct LiveState {
    std::atomic<bool> hasReads{false};
    std::atomic<bool> hasStreams{false};
    std::atomic<bool> readsWantRefreshes{false};
    std::atomic<bool> streamsWantRefreshes{false};
    std::atomic<qint64> waitingReads{0};
    std::atomic<qint64> streams{0};
    Counter eventsSent; ///< Counted for each stream.
    Counter resets; ///< The same.
};

/// The parts of the node that the REST handlers of all workers use. Created before the first worker starts and constant
/// afterwards. Everything that it refers to can be used from any thread.
struct NodeContext {
    const Store &store;
    const Writer &writer; ///< Only for its state.
    WriteEntrance &writes; ///< Takes all writes of clients.
    const QString &dataFile; ///< Options::dataFile.
    RepresentationCache &representations;
    const HttpBudget &budget;
    WorkingMemory &memory;
    GossipService &gossip;
    PeerSecurity &security;
    const UnreadableLogger &unreadable;
    HistoryService &history;
    HookService &hooks;
    const RolloutService &rollouts;
    Liveness &liveness;
    const ServiceIndex &services;
    MissingServices &missingServices;
    EventBuffer &events;
    const EndpointPolicy &hookPolicy; ///< Decides whether a web-hook may be registered with an address.
    const TokenIndex &tokens;
    const CurrentSecretKeys &secretKeys;
    const QByteArrayList &corsOrigins; ///< Options::corsOrigins.
    QByteArray scheme; ///< "http", or "https" if the node has a certificate.
    const QByteArray &publicUrl; ///< Options::publicUrl.
    const QList<Network> &leaveFrom; ///< Options::leaveFrom.
    std::function<void()> leave; ///< Makes the node stop as after SIGTERM. Returns at once.
    Copies copies{}; ///< Options::copies.
    bool acceptsKeepAlives = true; ///< Options::acceptsKeepAlives.
    bool isDev = false; ///< Options::isDev.
    WebPageSettings webPage{};
    const ChangeCounter *changes = nullptr; ///< Compat(preview): For `behind` and its metrics.
    SchemaChecker *schemaChecker = nullptr;
    LargeRequests *largeRequests = nullptr;
    ConsulCache *consul = nullptr;
    HostLists *hostLists = nullptr;
    SecretKeyService *secretKeyService = nullptr;
    StatusService *status = nullptr;
    const BackupService *backups = nullptr; ///< Null without --backup-dir.
    const DnsServer *dns = nullptr; ///< Null without --dns-port.
    JwtVerifier *jwts = nullptr; ///< Null in open mode.
    AuditLog *audit = nullptr; ///< Null without --audit-log.
    std::vector<const HttpWorker *> workers{};
    std::map<const HttpWorker *, std::unique_ptr<LiveState>> live{}; ///< Of each worker.
    QByteArray address{}; ///< "ADDRESS:PORT" that the node listens on.
    std::chrono::steady_clock::time_point startedAt{};
};

} // namespace nesoi
