// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "allocator.h"
#include "backup/backupfolder.h"
#include "backup/backupprocess.h"
#include "buildversion.h"
#include "clocks.h"
#include "coredumps.h"
#include "devnode.h"
#include "http/tlsserver.h"
#include "keyfile.h"
#include "logging.h"
#include "node.h"
#include "options.h"
#include "publicfile.h"
#include "rest/access/auditlog.h"
#include "setup/setup.h"
#include "stopsignals.h"
#include "storage/restoredfile.h"
#include "storage/sqlitelog.h"

#include <QCoreApplication>
#include <QNetworkRequest>
#include <QThread>
#include <QTimer>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <new>
#include <optional>
#include <thread>

#ifdef NESOI_SYSTEMD
#include <systemd/sd-daemon.h>
#endif
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

enum ExitCode : quint8 { Success = 0, Failure = 1, WrongUsage = 2 };

constexpr std::chrono::seconds keyFilesInterval(5); ///< Between two looks at the cluster key and the certificate.

void say(std::FILE *stream, const QString &text)
{
    std::fputs(text.toUtf8().constData(), stream);
}

/// This comes before Qt reads the environment.
void prepareEnvironment()
{
    qputenv("QT_NO_GLIB", "1"); // Qt's own event dispatcher needs less.
    qputenv("LC_ALL", "C.UTF-8"); // Service managers often start with no locale, about which Qt warns.
}

void prepareProcess()
{
    std::signal(SIGPIPE, SIG_IGN); // A client that disconnects must not end the process.
    if (isatty(STDIN_FILENO) == 0) // In a terminal, it ends the process when the terminal is closed.
        std::signal(SIGHUP, SIG_IGN); // Until StopSignals handles it.
    std::signal(SIGXFSZ, SIG_IGN); // A limit on file sizes counts as a full disk: writes are answered with 503.
    umask(077); // Other users must not read the data file.
    CoreDumps::forbid();

    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max; // Each connection needs one.
    setrlimit(RLIMIT_NOFILE, &files);
}

/// Returns the keys, or none in open mode.
Result<ClusterKeys, QString> readKeys(const Options &options)
{
    return options.clusterKeyFile.isEmpty() ? ClusterKeys()
                                            : KeyFile::read(KeyFile::Kind::Cluster, options.clusterKeyFile);
}

/// Returns no keys if there is no such file, except for a development node.
Result<ClusterKeys, QString> readSecretsKeys(const Options &options, const ClusterKeys &clusterKeys)
{
    if (options.isDev)
        return makeThrowawayKey();
    return options.secretsKeyFile.isEmpty()
        ? ClusterKeys()
        : KeyFile::read(KeyFile::Kind::Secrets, options.secretsKeyFile, clusterKeys);
}

int fail(const QString &sentence)
{
    say(stderr, "nesoid: "_L1 + sentence + u'\n');
    return Failure;
}

QStringList collectWarnings(const Options &options)
{
    const auto advice = options.tlsKey.isEmpty() ? std::nullopt : KeyFile::checkPermissions(options.tlsKey);
    QStringList warnings = advice ? options.warnings + QStringList{*advice} : options.warnings;
    for (const QString &file : options.issuerTokenFiles.values() + QStringList{options.prometheus.headersFile}) {
        if (isPublicFile(file.toStdString()))
            warnings << u"All users can read the credentials in %1: run \"chmod o= %1\"."_s.arg(file);
    }
    return warnings;
}

int check(const Options &options)
{
    const auto keys = readKeys(options);
    if (!keys)
        return fail(keys.error());
    if (const auto secretsKeys = readSecretsKeys(options, *keys); !secretsKeys)
        return fail(secretsKeys.error());
    if (!options.tlsCertificate.isEmpty()) {
        if (const auto error = TlsServer().load(options.tlsCertificate, options.tlsKey))
            return fail(*error);
    }
    if (const auto error = options.backupDir.isEmpty() ? std::nullopt : BackupFolder::check(options.backupDir))
        return fail(*error);
    if (const auto error = options.auditLog.isEmpty() ? std::nullopt : AuditLog::check(options.auditLog))
        return fail(*error);
    if (const auto request = options.prometheus.request(); !request)
        return fail(request.error());
    const SqliteLog::Settings file{.file = options.dataFile,
                                   .historyBytes = options.historyBytes,
                                   .hasClusterKey = !keys->isEmpty(),
                                   .mayLoseKey = options.isOpen};
    auto report = SqliteLog::check(file);
    if (!report && report.error().isInUse) {
        say(stdout, u"A running node uses the data file.\n"_s);
        report = SqliteLog::checkWhileInUse(file);
    }
    if (!report)
        return fail(report.error().sentence);
    say(stdout,
        report->exists
            ? u"The settings are fine, and so is the data file %1 with %2 records.\n"_s.arg(options.dataFile)
                  .arg(report->records)
            : u"The settings are fine; the data file %1 will be created at the first start.\n"_s.arg(options.dataFile));
    return Success;
}

int restore(const Options &options)
{
    const auto keys = readKeys(options);
    const auto secretsKeys = keys ? readSecretsKeys(options, *keys) : keys;
    if (!secretsKeys)
        return fail(secretsKeys.error());
    const auto report = restoreDataFile(options.backupToRestore, options.dataFile, SecretKeys(*secretsKeys),
                                        HybridTime::fromMicroseconds(wallMicroseconds()), options.storageLimit());
    if (!report)
        return fail("Nothing was restored. "_L1 + report.error().sentence);
    for (const QString &key : report->missingKeys)
        say(stderr,
            u"nesoid: warning: Secrets need the key %1: add it to each node's --secrets-key-file.\n"_s.arg(key));
    say(stdout,
        u"Created %1 with %2 resources, as they were at %3 UTC.\n"
        "Start this node. Then start the others without data files, and with begin-alone = never.\n"_s.arg(
            options.dataFile, QString::number(report->resources),
            QString::fromLatin1(report->reaches.toUpdatedAt()).section(u'.', 0, 0)));
    if (report->hasCredentials)
        say(stdout,
            u"Warning: Revoked tokens and destroyed secrets may be back. Restored tokens: %1.\n"
            "Repeat each revocation, rotation and destruction since the backup. Then run nesoi acknowledge /cluster.\n"_s
                .arg(report->tokens.isEmpty() ? u"none"_s : QString::fromLatin1(report->tokens.toText())));
    if (report->hadVoters)
        say(stdout, u"The list of voters was dropped. Once all nodes are ready, run nesoi voters set.\n"_s);
    return Success;
}

#ifdef NESOI_SYSTEMD
/// Sets the text that `systemctl status` shows.
void setSystemdStatus(const QString &text)
{
    sd_notifyf(0, "STATUS=%s", qUtf8Printable(text.simplified()));
}

/// Tells systemd why the node waits, when it is ready and when it stops. If the unit has WatchdogSec=, also reports
/// regularly that the event loops are running. Does nothing if systemd did not start the process.
void notifySystemd(Node &node)
{
    auto *statusTimer = new QTimer(&node);
    QObject::connect(statusTimer, &QTimer::timeout, &node, [&node] { setSystemdStatus(node.describeWait()); });
    statusTimer->start(std::chrono::seconds(1));
    QObject::connect(&node, &Node::ready, statusTimer, [statusTimer] {
        statusTimer->stop();
        setSystemdStatus({});
        sd_notify(0, "READY=1");
    });
    QObject::connect(&node, &Node::stopping, [] { sd_notify(0, "STOPPING=1"); });
    std::uint64_t limit = 0; // In microseconds
    if (sd_watchdog_enabled(0, &limit) > 0) {
        auto *timer = new QTimer(&node);
        QObject::connect(timer, &QTimer::timeout, &node, [&node] {
            if (node.checkWorkers())
                sd_notify(0, "WATCHDOG=1");
        });
        timer->start(std::chrono::milliseconds(limit / 3000 + 1)); // Three times per limit.
    }
}
#else
void setSystemdStatus(const QString &) { }
void notifySystemd(Node &) { }
#endif

int createKey(KeyFile::Kind kind, const QString &file)
{
    const auto error = KeyFile::create(kind, file);
    return error ? fail(*error) : Success;
}

int setUp(const Options &options)
{
    const auto error = setUpNode({options.firstNodes, options.joinFile, options.setupFolder, options.address,
                                  options.port, options.advertise, options.hasShortCertificate});
    return error ? fail(*error) : Success;
}

int showAdminToken(const Options &options)
{
    const auto keys = readKeys(options);
    if (!keys)
        return fail(keys.error());
    say(stdout, QString::fromLatin1(keys->adminTokens().constFirst()) + u'\n');
    return Success;
}

void printFirstStepsWhenReady(const Node &node, const QString &steps)
{
    QObject::connect(&node, &Node::ready, &node, [steps] {
        say(stdout, steps);
        std::fflush(stdout); // A script may wait for these lines.
    });
}

int run(const Options &options)
{
    installLogging(options.logFormat, options.logLevel);
    for (const QString &warning : collectWarnings(options))
        qCWarning(lcNode, "%ls", qUtf16Printable(warning));
    if (const auto request = options.prometheus.request(); !request) // Only rollouts with a metric need it.
        qCWarning(lcNode, "%ls", qUtf16Printable(request.error()));
    StopSignals signals;
    const auto keys = readKeys(options);
    if (!keys)
        return fail(keys.error());
    const auto secretsKeys = readSecretsKeys(options, *keys);
    if (!secretsKeys)
        return fail(secretsKeys.error());
    Node node(options, *keys);
    node.setSecretKeys(*secretsKeys);
    setSystemdStatus(u"Reading the data file."_s);
    const auto port = node.start();
    if (!port) {
        setSystemdStatus(port.error());
        return fail(port.error());
    }
    if (options.isDev)
        printFirstStepsWhenReady(node, describeFirstSteps({options.address, *port}, options.webPage.isEnabled));
    QObject::connect(&signals, &StopSignals::stopRequested, &node, &Node::stop);
    QObject::connect(&signals, &StopSignals::reloadRequested, &node, &Node::reloadCertificate);
    QObject::connect(&signals, &StopSignals::reloadRequested, &node, &Node::reopenAuditLog);
    QObject::connect(&node, &Node::stopped, QCoreApplication::instance(), &QCoreApplication::quit);
    notifySystemd(node);
    KeyFile clusterKeyFile(KeyFile::Kind::Cluster, options.clusterKeyFile, *keys);
    KeyFile secretsKeyFile(KeyFile::Kind::Secrets, options.secretsKeyFile, *secretsKeys, &clusterKeyFile);
    QTimer keyFilesTimer;
    const auto follow = [&](const KeyFile *keyFile, auto setKeys) {
        QObject::connect(&signals, &StopSignals::reloadRequested, keyFile, &KeyFile::readAgain);
        QObject::connect(&keyFilesTimer, &QTimer::timeout, keyFile, &KeyFile::readAgain);
        QObject::connect(keyFile, &KeyFile::changed, &node, setKeys);
    };
    if (!keys->isEmpty()) {
        follow(&clusterKeyFile, &Node::setKeys);
        if (!secretsKeys->isEmpty())
            follow(&secretsKeyFile, &Node::setSecretKeys);
        QObject::connect(&keyFilesTimer, &QTimer::timeout, &node, &Node::reloadChangedCertificate);
        keyFilesTimer.start(keyFilesInterval);
    }
    return QCoreApplication::exec();
}

/// Survives a response with a negative chunk size, for which Qt's HTTP client asks for 4 GiB of address space. If the
/// system refuses that, only this response ends, by its timeout.
struct NodeApplication : QCoreApplication {
    using QCoreApplication::QCoreApplication;
    bool notify(QObject *receiver, QEvent *event) override
    {
        try {
            return QCoreApplication::notify(receiver, event);
        } catch (const std::bad_alloc &) {
            if (QThread::currentThread()->objectName() != u"QNetworkAccessManager thread")
                throw;
            return true;
        }
    }
};

} // namespace

/// Replaces the function of the C library, so that a new thread waits for a free descriptor.
///
/// Qt needs one for each of its threads, and aborts the process if it gets none. It starts threads at any time, for
/// HTTP clients, name look-ups and pools, and has no hook for most of them. Qt calls this on the new thread, so only
/// the work of that thread waits or times out.
extern "C" Q_DECL_EXPORT int eventfd(unsigned int count, int flags) noexcept
{
    const bool isMainThread = gettid() == getpid(); // It needs descriptors of this kind only to start the node.
    for (int attempt = 0;; ++attempt) {
        const auto descriptor = static_cast<int>(syscall(SYS_eventfd2, count, flags));
        if (descriptor >= 0 || isMainThread || (errno != EMFILE && errno != ENFILE))
            return descriptor;
        if (attempt == 0)
            qCWarning(lcNode, "Some requests wait, because too many files are open. Raise the limit on open files.");
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
}

int main(int argc, char *argv[])
{
    shareOneHeapIfLimited(argv);
    prepareEnvironment();
    prepareProcess();
    if (const auto code = BackupProcess::runIfChild(argc, argv))
        return *code;
    const NodeApplication application(argc, argv);

    const auto options = Options::parse(QCoreApplication::arguments(), QProcessEnvironment::systemEnvironment());
    if (!options) {
        say(stderr, u"nesoid: %1\nTry 'nesoid --help'.\n"_s.arg(options.error()));
        return WrongUsage;
    }
    if (options->action != Options::Action::Run) { // A node writes them to its log.
        for (const QString &warning : collectWarnings(*options))
            say(stderr, u"nesoid: warning: %1\n"_s.arg(warning));
    }
    switch (options->action) {
    case Options::Action::ShowHelp:
        say(stdout, Options::helpText());
        return Success;
    case Options::Action::ShowVersion:
        say(stdout, "nesoid "_L1 + QLatin1StringView(buildVersion()) + u'\n');
        return Success;
    case Options::Action::Check:
        return check(*options);
    case Options::Action::Restore:
        return restore(*options);
    case Options::Action::SetUp:
        return setUp(*options);
    case Options::Action::CreateClusterKey:
        return createKey(KeyFile::Kind::Cluster, options->newKeyFile);
    case Options::Action::CreateSecretsKey:
        return createKey(KeyFile::Kind::Secrets, options->newKeyFile);
    case Options::Action::ShowAdminToken:
        return showAdminToken(*options);
    case Options::Action::Run:
        break;
    }
    return run(*options);
}
