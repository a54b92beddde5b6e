// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "endpoint.h"
#include "gossip/gossipnode.h"
#include "hooks/hookproxy.h"
#include "http/httplimits.h"
#include "logging.h"
#include "network.h"
#include "result.h"
#include "rollout/prometheusserver.h"
#include "setup/nodelist.h"
#include "webpagesettings.h"
#include "writes/writeroster.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>
#include <QHostAddress>
#include <QList>
#include <QProcessEnvironment>
#include <QString>
#include <QStringList>

#include <optional>

namespace nesoi
{

/// The settings of a node. Only main() reads the command line, the environment or a settings file.
struct Options {
    enum class Action : quint8 {
        Run,
        Check,
        Restore,
        SetUp,
        ShowHelp,
        ShowVersion,
        CreateClusterKey,
        CreateSecretsKey,
        ShowAdminToken
    };

    Action action = Action::Run;
    bool isDev = false; ///< A development node: see devnode.h.
    QHostAddress address;
    quint16 port = 0; ///< 0: any free port, which the log names.
    QString dataFile;

    QStringList seeds; ///< "HOST:PORT", "ADDRESS:PORT" or "[ADDRESS]:PORT" each: isSeed().
    BeginAlone beginAlone = BeginAlone::IfEmpty;
    /// Where other nodes reach this node, if not at its address; port 0: its own port.
    std::optional<Endpoint> advertise;
    QByteArray cluster{"nesoi"}; ///< Only nodes with the same name talk to each other. 1…64 of [0-9A-Za-z._-].
    int priority = 0; ///< To become the leader; the highest wins. −1000…1000.
    Copies copies{}; ///< For writes without ?copies, except heartbeats.
    bool acceptsKeepAlives = true;
    int gossipIntervalMs = 500; ///< 50…60,000.
    int cutOffHoldSeconds = 600; ///< GossipSettings::holdMs. 0…86,400.
    int gossipMtu = 1400; ///< Maximum size of a datagram in bytes. 512…65,000.
    QString clusterKeyFile; ///< Empty: open mode.
    QString secretsKeyFile; ///< Empty: this node cannot store or read the values of secrets.
    NodeList firstNodes; ///< These four are of Action::SetUp.
    QString joinFile;
    QString setupFolder;
    bool hasShortCertificate = false;
    QString backupToRestore; ///< Of Action::Restore.
    QString newKeyFile; ///< Of Action::CreateClusterKey and Action::CreateSecretsKey.
    bool isOpen = false; ///< Accept a data file that was used with a cluster key.
    QList<Network> leaveFrom; ///< Networks besides loopback from which POST /cluster/leave is accepted.

    int hookTimeoutMs = 3000; ///< For a whole delivery to a web-hook. 100…60,000.
    int hookConnectTimeoutMs = 3000; ///< Part of it for looking up the name and connecting. The same range.
    QList<Network> hookAllow; ///< EndpointPolicy.
    QList<Network> hookDeny;
    HookProxy hookProxy;

    QString tlsCertificate; ///< Files in PEM format. Either both or none.
    QString tlsKey;
    QHash<QString, QString> issuerTokenFiles; ///< By the URL of an issuer.
    QByteArray publicUrl; ///< The beginning of links in responses and notifications; no slash at the end. May be empty.
    QByteArrayList corsOrigins; ///< CrossOrigin: origins whose web pages may read here.
    WebPageSettings webPage;

    PrometheusServer prometheus;

    int dnsPort = 0; ///< 0: no DNS.
    QByteArray dnsDomain{"nesoi.internal"}; ///< In lower case.

    HttpLimits limits{.maxConnections = 0}; ///< 0: defaultMaxConnections().
    int threads = 0; ///< HTTP workers; 0: one per core.
    qint64 historyBytes = 64 * 1024 * 1024;
    qint64 maxStorage = 0; ///< Maximum size of the stored data in bytes; 0: half of the memory.
    QString backupDir; ///< Empty: no scheduled backups.
    qint64 backupEverySeconds = 6 * 3600;
    int backupKeep = 28;
    QString auditLog; ///< Empty: none. "-": the standard error.
    LogFormat logFormat = LogFormat::Text;
    LogLevel logLevel = LogLevel::Info;

    QStringList warnings; ///< About settings that have no effect, or may not say what the user meant.

    [[nodiscard]] qint64 storageLimit() const; ///< maxStorage, or what its default means on this machine.

    /// Reads the settings from the command line, NESOI_* variables, the INI file that --config (or NESOI_CONFIG) names,
    /// and the defaults, in this order of precedence. The error is one sentence that says what is wrong and how to fix
    /// it.
    [[nodiscard]] static Result<Options, QString> parse(const QStringList &arguments,
                                                        const QProcessEnvironment &environment);
    [[nodiscard]] static QString helpText();
};

} // namespace nesoi
