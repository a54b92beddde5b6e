// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"

#include <QByteArray>
#include <QProcess>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

#include <csignal>
#include <initializer_list>
#include <optional>

namespace nesoi
{

/// This build uses a sanitizer. It is slower, and its memory usage says nothing about a release.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
inline constexpr bool isSanitized = true;
#else
inline constexpr bool isSanitized = false;
#endif

class NodeProcess;

/// Returns the arguments of a node in a cluster with these seeds. Gossip is five times as fast as usual, so that tests
/// need not wait long for failure detection.
[[nodiscard]] QStringList clusterOptions(std::initializer_list<const NodeProcess *> seeds = {},
                                         const QStringList &further = {});

/// The same with slow gossip, for tests in which a member that stalls for some seconds must not count as dead.
[[nodiscard]] QStringList patientClusterOptions(std::initializer_list<const NodeProcess *> seeds = {});

/// Creates cert.pem and key.pem in a folder: a certificate for 127.0.0.1 that nothing else has signed.
[[nodiscard]] bool createCertificate(const QString &folder);

/// A real nesoid process on 127.0.0.1, on a port that the system chooses. It is killed when this object is destroyed.
///
/// Threads: the one that created it.
class NodeProcess
{
public:
    /// dataFile: kept after the test; empty: a temporary file.
    explicit NodeProcess(const QString &dataFile = {});
    ~NodeProcess();

    /// Starts it with additional options and waits until it serves. Returns false if it does not: log() says why. It
    /// can be started again after its end, and then has another port.
    [[nodiscard]] bool start(const QStringList &options = {});
    /// Starts it with exactly these arguments and waits until it ends. Returns its exit code, or nothing if it did not
    /// end or crashed.
    [[nodiscard]] std::optional<int> run(const QStringList &arguments);

    void limitOpenFiles(int count); ///< Sets the soft and the hard limit for each later start.

    [[nodiscard]] bool isRunning();
    [[nodiscard]] quint16 port() const { return m_port; }
    [[nodiscard]] qint64 pid() const { return m_process.processId(); }
    [[nodiscard]] QString dataFile() const { return m_dataFile; }
    [[nodiscard]] QByteArray log() const; ///< The standard error of this run so far.
    [[nodiscard]] qint64 rssKiB() const; ///< Resident memory in bytes; 0 while it is not running.

    void kill(); ///< Kills it with SIGKILL and waits for its end.
    void signal(int number); ///< The same without waiting.
    void suspend(); ///< Sends SIGSTOP and waits until it has stopped. SIGCONT resumes it.
    /// Waits for its end. Returns its exit code, or nothing after a timeout or a crash.
    [[nodiscard]] std::optional<int> waitForExit(int timeoutMs = testPatienceMs);
    /// Sends SIGTERM and waits for its end.
    [[nodiscard]] std::optional<int> terminate();

private:
    void launch(const QStringList &arguments);
    [[nodiscard]] QString logFile() const;

    QTemporaryDir m_folder;
    QString m_dataFile;
    QProcess m_process;
    quint16 m_port = 0;
};

} // namespace nesoi
