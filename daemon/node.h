// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"
#include "options.h"
#include "result.h"

#include <QByteArrayList>
#include <QObject>
#include <QString>

#include <memory>

namespace nesoi
{

/// A running node: creates its parts, connects them, and owns their threads. Lives on the main thread. start() may be
/// called once.
class Node : public QObject
{
    Q_OBJECT

public:
    explicit Node(Options options, ClusterKeys keys = {}); ///< No keys: open mode.
    ~Node() override;

    /// Opens the port, then the data file: if the port is taken, the file is not touched. The error is one sentence for
    /// the user (exit code 1).
    [[nodiscard]] Result<quint16, QString> start(); ///< The port that it listens on.

    /// Replaces the keys of the cluster while the node runs.
    void setKeys(const ClusterKeys &keys);
    /// Sets the keys of the secrets key file, before start() or while the node runs.
    void setSecretKeys(const ClusterKeys &keys);
    /// Reads the certificate for HTTPS again. If it is faulty, logs this and keeps the previous one.
    void reloadCertificate();
    /// Calls reloadCertificate() if the certificate or its key has changed since the last attempt.
    void reloadChangedCertificate();
    void reopenAuditLog();

    /// Returns whether the event loops of all HTTP workers have run since the last call. Never waits for them.
    [[nodiscard]] bool checkWorkers();
    /// Returns why the node is not ready yet, as a text for the administrator. Call it between start() and ready().
    [[nodiscard]] QString describeWait() const;

    /// Shuts down cleanly: refuses further writes (503), waits until another member has the last ones (at most 10 s),
    /// leaves the cluster, accepts no more connections, finishes the requests in flight (at most 10 s) and syncs the
    /// data file. Then emits stopped(). Does nothing if the node is already stopping.
    void stop();

Q_SIGNALS:
    void ready(); ///< It has compared its data with another member, or found none.
    void stopping(); ///< stop() has begun.
    void stopped();

private:
    void close();
    void finishWhenIdle();

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace nesoi
