// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/setup.h"

#include "clocks.h"
#include "gossip/hostaddress.h"
#include "http/textfile.h"
#include "keyfile.h"
#include "settingsfile.h"
#include "setup/filechanges.h"
#include "setup/installation.h"
#include "setup/joinfile.h"
#include "setup/nodesettings.h"
#include "storage/sqlitelog.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <utility>

#include <sys/file.h>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr FileAccess readableByAll{.mode = 0644};

void tellUser(const QString &text)
{
    std::puts(qUtf8Printable(text));
    std::fflush(stdout);
}

void warnUser(const QString &text)
{
    std::fprintf(stderr, "nesoid: warning: %s\n", qUtf8Printable(text));
}

bool isPathTaken(const QString &path)
{
    const QFileInfo file(path);
    return file.exists() || file.isSymbolicLink();
}

/// Returns an empty text if the file cannot be read.
QByteArray contentOrEmpty(const QString &path)
{
    const auto text = readTextFile(path);
    return text ? *text : QByteArray();
}

/// Returns whether a text has just the settings of the package. The comments may differ, because an upgrade keeps the
/// file of the older release.
bool hasPackagedSettings(const QByteArray &text)
{
    const auto withoutComments = [](const QByteArray &file) {
        QByteArrayList lines = file.split('\n');
        lines.removeIf([](const QByteArray &line) { return line.isEmpty() || line.startsWith(';'); });
        return lines;
    };
    return withoutComments(text) == withoutComments(contentOrEmpty(u":/nesoid.conf"_s));
}

/// Returns the values of `address` and `advertise` in a settings file.
QStringList addressesInSettings(const QByteArray &text)
{
    const auto entries = parseSettingsFile(QString::fromUtf8(text).replace("\r\n"_L1, "\n"_L1));
    QStringList addresses;
    for (const SettingsEntry &entry : entries ? *entries : QList<SettingsEntry>()) {
        if (const QString key = entry.key.section(u'/', -1); key == "address"_L1 || key == "advertise"_L1)
            addresses << entry.values;
    }
    return addresses;
}

/// Returns the hosts in these texts that a certificate can name, without their ports.
QStringList parseCertifiableHosts(const QStringList &texts)
{
    QStringList hosts;
    for (const QString &text : texts) {
        for (const ListedNode &node : parseNodeList(text).value_or(NodeList())) {
            if (const QHostAddress address = parseAddress(node.host);
                address.isNull() || (!isWildcard(address) && address.scopeId().isEmpty()))
                hosts << node.host;
        }
    }
    return hosts;
}

/// Returns a path for a command that the user runs in this folder.
QString pathForShell(const QString &path)
{
    const QString relative = QDir::current().relativeFilePath(path);
    QString word = relative.startsWith(".."_L1) || relative.startsWith(u'-') ? path : relative;
    if (!word.contains(QRegularExpression(u"[^\\w/.-]"_s)))
        return word;
    return u"'%1'"_s.arg(word.replace(u'\'', "'\\''"_L1));
}

/// One run of --init or --join. It finds all reasons for a refusal before it stops the node or writes a file.
class NodeSetup
{
public:
    NodeSetup(const SetupRequest &request, Installation place, JoinFile cluster)
        : m_request(request)
        , m_place(std::move(place))
        , m_cluster(std::move(cluster))
    {
    }

    [[nodiscard]] std::optional<QString> run();

private:
    [[nodiscard]] std::optional<QString> refuseSecondInit() const;
    [[nodiscard]] std::optional<QString> compareKeys();
    [[nodiscard]] std::optional<QString> prepareSettings();
    [[nodiscard]] std::optional<QString> prepareCertificate();
    [[nodiscard]] std::optional<QString> refuseOtherData(bool mayRun) const;
    [[nodiscard]] std::optional<QString> writeFiles() const;
    [[nodiscard]] std::optional<QString> bootstrap() const;
    [[nodiscard]] std::optional<QString> startNode() const;
    void tellNextSteps() const;
    void removeDataFile() const;

    const SetupRequest &m_request;
    const Installation m_place;
    const JoinFile m_cluster;
    const QString m_settingsFile = m_place.file(u"nesoid.conf");
    const QString m_joinFile = QDir(m_place.outputFolder).filePath(u"nesoi.join"_s);
    const QString m_contextFile = QDir(m_place.outputFolder).filePath(u"admin.context"_s);

    bool m_isMember = false; ///< The node already has the keys of this cluster.
    QStringList m_hosts = hostsOfThisMachine(); ///< Those of the certificate after prepareCertificate()
    QStringList m_keptHosts; ///< Those among them that come only from the previous certificate
    QByteArray m_settings; ///< Empty: the file stays.
    QByteArray m_nodeKey;
    Authority::Issued m_issued;
};

std::optional<QString> NodeSetup::run()
{
    std::optional<QString> error = m_request.isInit() ? refuseSecondInit() : compareKeys();
    if (!error)
        error = prepareSettings();
    if (!error)
        error = prepareCertificate();
    const bool needsStop = !m_settings.isEmpty(); // A node reloads its certificate by itself.
    if (!error && needsStop)
        error = refuseOtherData(m_place.hasService);
    if (error)
        return u"Nothing was changed. %1"_s.arg(*error);

    for (const int number : {SIGINT, SIGTERM, SIGHUP})
        std::signal(number, [](int) {}); // No step stays half done. Unlike with SIG_IGN, Ctrl+C still ends systemctl.
    if (needsStop && !m_place.controlService(u"stop"_s))
        return u"The node does not stop. Read systemctl status nesoid, and try again."_s;
    if (needsStop)
        error = refuseOtherData(false); // A client may have written meanwhile.
    if (!error)
        error = writeFiles();
    if (error) {
        const bool isRunning = !needsStop || m_place.controlService(u"start"_s);
        return u"The node is not set up. Correct this, and repeat the command: %1%2"_s.arg(
            *error, isRunning ? u""_s : u" The node is stopped."_s);
    }
    tellUser(
        (needsStop ? u"The keys and the settings are in %1."_s : u"The keys and the settings in %1 stay as they are."_s)
            .arg(m_place.settingsFolder));
    tellUser(u"The new certificate is valid until %1, for %2."_s.arg(m_issued.expires.date().toString(Qt::ISODate),
                                                                     m_hosts.join(", "_L1)));
    if (!m_keptHosts.isEmpty())
        tellUser(u"It keeps %1 from the previous one. If no client needs that, delete %2 and repeat the command."_s.arg(
            m_keptHosts.join(", "_L1), m_place.file(u"cert.pem")));
    error = startNode();
    tellNextSteps();
    return error;
}

std::optional<QString> NodeSetup::refuseSecondInit() const
{
    for (const QString &path :
         {m_place.file(u"cluster.key"), m_place.file(u"secrets.key"), m_joinFile, m_contextFile}) {
        if (isPathTaken(path))
            return u"%1 exists, so there already is a cluster, and --init never bootstraps it again. To add or repair "
                   "a node, use --join with the file nesoi.join. After the loss of all disks, also use --restore. "
                   "To start over instead, see Setup in docs/reference/configuration.md."_s.arg(path);
    }
    return std::nullopt;
}

/// A node belongs to the file's cluster if it has its cluster key, or its CA after a rotation of that key.
std::optional<QString> NodeSetup::compareKeys()
{
    m_isMember = isPathTaken(m_place.file(u"cluster.key"))
        && (!isPathTaken(m_place.file(u"cert.pem"))
            || isCertificateFromSetup(contentOrEmpty(m_place.file(u"cert.pem"))))
        && contentOrEmpty(m_place.file(u"ca.pem")) == m_cluster.authority.certificate;
    for (const KeyFile::Kind kind : {KeyFile::Kind::Cluster, KeyFile::Kind::Secrets}) {
        const bool isClusterKey = kind == KeyFile::Kind::Cluster;
        const QString path = m_place.file(isClusterKey ? u"cluster.key" : u"secrets.key");
        if (!isPathTaken(path))
            continue;
        const auto present = KeyFile::read(kind, path);
        if (!present)
            return present.error();
        const auto given = ClusterKeys::parse(isClusterKey ? m_cluster.clusterKeys : m_cluster.secretsKeys);
        const QByteArrayList wanted = given ? given->adminTokens() : QByteArrayList();
        const qsizetype position = wanted.indexOf(present->adminTokens().constFirst());
        if (position < 0 && !m_isMember)
            return u"%1 has another key than %2, so this node belongs to another cluster. To give up that one, stop "
                   "the node, and move away its keys, its settings and its data file."_s.arg(path, m_request.joinFile);
        m_isMember = m_isMember || isClusterKey;
        if (position != 0)
            warnUser(u"%1 and %2 begin with different keys, and neither is changed. Compare them with a working node, "
                     "and correct the one that has missed a rotation."_s.arg(path, m_request.joinFile));
    }
    return std::nullopt;
}

std::optional<QString> NodeSetup::prepareSettings()
{
    const auto wanted = printNodeSettings(m_request, m_cluster.nodes, m_hosts, m_place);
    const QByteArray present = contentOrEmpty(m_settingsFile);
    if (!isPathTaken(m_settingsFile) || hasPackagedSettings(present)) {
        if (!wanted)
            return wanted.error();
        m_settings = *wanted;
    } else if (!m_isMember) {
        return u"%1 has settings that would be lost. Move it away, repeat the command, and add your settings to the "
               "new file."_s.arg(m_settingsFile);
    } else if (wanted) {
        for (const QByteArray &line : wanted->split('\n')) {
            const bool isAskedFor = line.startsWith("advertise") || (line.startsWith("port") && m_request.port != 0)
                || (line.startsWith("address") && !m_request.address.isNull())
                || (line.startsWith("seed") && m_cluster.nodes.size() > 1);
            if (isAskedFor && !present.split('\n').contains(line))
                warnUser(uR"(If you want "%1", edit %2 and restart the node.)"_s.arg(QString::fromUtf8(line),
                                                                                     m_settingsFile));
        }
    }
    return std::nullopt;
}

std::optional<QString> NodeSetup::prepareCertificate()
{
    const QString certificateFile = m_place.file(u"cert.pem");
    const QString authorityFile = m_place.file(u"ca.pem");
    const QString keyFile = m_place.file(u"key.pem");
    const QString foreign = u"%1 comes from elsewhere, and would be lost. Move it away if you no longer need it."_s;
    if (isPathTaken(certificateFile) && !isCertificateFromSetup(contentOrEmpty(certificateFile)))
        return foreign.arg(certificateFile);
    if (isPathTaken(authorityFile) && contentOrEmpty(authorityFile) != m_cluster.authority.certificate) {
        if (!m_isMember || !isPathTaken(certificateFile))
            return foreign.arg(authorityFile);
        warnUser(u"This replaces the CA. Clients that trust only the old one cannot connect."_s);
    }

    if (!m_request.address.isNull() && !isWildcard(m_request.address) && m_request.address.scopeId().isEmpty())
        m_hosts << m_request.address.toString();
    if (m_request.advertise)
        m_hosts << m_request.advertise->address.toString();
    // Behind NAT or an alias, a node cannot tell which of them it is.
    for (const ListedNode &node : m_cluster.nodes)
        m_hosts << node.host;
    if (m_settings.isEmpty())
        m_hosts << parseCertifiableHosts(addressesInSettings(contentOrEmpty(m_settingsFile)));
    m_keptHosts = parseCertifiableHosts(hostsOfCertificate(contentOrEmpty(certificateFile)));
    m_keptHosts.removeIf([this](const QString &host) { return m_hosts.contains(host); });
    m_hosts << m_keptHosts;
    m_hosts.removeDuplicates();

    m_nodeKey = isPathTaken(keyFile) ? contentOrEmpty(keyFile) : newPrivateKey();
    const bool isShort = m_request.hasShortCertificate || isShortCertificate(contentOrEmpty(certificateFile));
    const auto certificate = m_cluster.authority.issue(m_nodeKey, m_hosts, isShort);
    if (!certificate)
        return u"No certificate can be issued for the key in %1. Move that file away to get a new key."_s.arg(keyFile);
    m_issued = *certificate;
    return std::nullopt;
}

/// A member may keep data that it has stored with a cluster key. SqliteLog refuses exactly those without one.
std::optional<QString> NodeSetup::refuseOtherData(bool mayRun) const
{
    return m_place.asNode([&]() -> std::optional<QString> {
        const auto check = [&](bool hasClusterKey) {
            const SqliteLog::Settings file{.file = m_place.dataFile, .hasClusterKey = hasClusterKey};
            const auto report = SqliteLog::check(file);
            return !report && report.error().isInUse && mayRun ? SqliteLog::checkWhileInUse(file) : report;
        };
        const auto report = check(true);
        if (!report)
            return report.error().sentence;
        if (!report->isUsed || (m_isMember && !check(false)))
            return std::nullopt;
        return u"This node holds other data in %1. Save what you need with nesoi export. Then stop the node, and move "
               "that file away with its -wal and -shm."_s.arg(m_place.dataFile);
    });
}

/// The data file comes after the keys, so that a crash cannot leave a bootstrapped node that has none.
std::optional<QString> NodeSetup::writeFiles() const
{
    FileChanges files;
    if (m_request.isInit()) {
        files.create(m_joinFile, m_cluster.print(), m_place.ofOutput);
        files.create(m_contextFile, m_cluster.printContext(), m_place.ofOutput);
    }
    for (const auto &[path, key] : {std::pair(m_place.file(u"cluster.key"), m_cluster.clusterKeys),
                                    {m_place.file(u"secrets.key"), m_cluster.secretsKeys},
                                    {m_place.file(u"key.pem"), m_nodeKey}}) {
        if (!isPathTaken(path))
            files.create(path, key, m_place.ofKeys);
    }
    files.replace(m_place.file(u"ca.pem"), m_cluster.authority.certificate, readableByAll);
    files.replace(m_place.file(u"cert.pem"), m_issued.certificate, readableByAll);
    if (!m_settings.isEmpty())
        files.replace(m_settingsFile, m_settings, readableByAll);
    if (!m_request.isInit() || files.error())
        return files.commit();

    removeDataFile(); // It is unused.
    std::optional<QString> error = m_place.asNode([this] { return bootstrap(); });
    if (!error)
        error = files.commit();
    if (error)
        removeDataFile();
    return error;
}

void NodeSetup::removeDataFile() const
{
    for (const auto suffix : {"-wal"_L1, "-shm"_L1, ""_L1})
        QFile::remove(m_place.dataFile + suffix);
}

std::optional<QString> NodeSetup::bootstrap() const
{
    const auto log = SqliteLog::open({.file = m_place.dataFile,
                                      .hasClusterKey = true,
                                      .now = HybridTime::fromMicroseconds(wallMicroseconds()),
                                      .joinsCluster = true},
                                     [](const RecordPointer &) { return Change(); });
    const std::optional<StorageError> error = log ? (*log)->markData() : log.error();
    return error ? std::optional(error->sentence) : std::nullopt;
}

std::optional<QString> NodeSetup::startNode() const
{
    if (m_settings.isEmpty())
        tellUser(u"A running node begins to use it within five seconds."_s);
    if (!m_place.hasService) {
        tellUser(u"\nTo start this node, run:\n    %1nesoid --config %2"_s.arg(
            m_place.isPackage ? u"sudo -u nesoi "_s : QString(), pathForShell(m_settingsFile)));
        return std::nullopt;
    }
    if (!m_place.controlService(u"is-enabled"_s))
        warnUser(u"The node will not start after a reboot. Run systemctl enable nesoid."_s);
    tellUser(m_request.isInit() ? u"Starting the node…"_s : u"Waiting until the node has the cluster's data…"_s);
    if (!m_place.controlService(u"start"_s))
        return u"The node is set up, but not ready. Read journalctl -u nesoid. If it is waiting for the cluster, check "
               "that another node runs with the same cluster.key, and that the firewalls allow UDP and TCP. It then "
               "joins by itself."_s;
    tellUser(u"The node is ready."_s);
    return std::nullopt;
}

void NodeSetup::tellNextSteps() const
{
    if (m_request.isInit()) {
        tellUser(
            u"\nNext, copy %1 to each other machine, and run there:\n    %2\n"
            "Then work as the administrator:\n    nesoi members --context-file %3"_s.arg(
                pathForShell(m_joinFile),
                m_place.isPackage ? u"sudo nesoid --join nesoi.join"_s : u"nesoid --join nesoi.join --dir FOLDER"_s,
                pathForShell(m_contextFile)));
    } else {
        tellUser(u"\nNext, check with nesoi members that all nodes are alive."_s);
    }
    tellUser(
        u"\n%1 holds all keys of the cluster, and you need it to restore a backup.\nStore it in a safe place apart "
        "from the backups, and delete its copies."_s.arg(m_request.isInit() ? pathForShell(m_joinFile)
                                                                            : m_request.joinFile));
}

} // namespace

std::optional<QString> setUpNode(const SetupRequest &request)
{
    auto cluster = request.isInit() ? JoinFile::create(request.nodes) : JoinFile::read(request.joinFile);
    if (!cluster)
        return cluster.error();
    auto place = Installation::open(request.folder);
    if (!place)
        return place.error();
    const Descriptor lock(place->settingsFolder, O_RDONLY);
    if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        return u"Another --init or --join is setting up this node. Wait until it has finished."_s;
    return NodeSetup(request, *std::move(place), *std::move(cluster)).run();
}

} // namespace nesoi
