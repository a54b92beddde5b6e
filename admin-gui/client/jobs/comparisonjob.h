// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"

#include <QObject>
#include <QThread>

#include <array>
#include <memory>

namespace nesoi
{

/// Finds the differences between two sets of resources. Each set is that of a cluster, now or at an earlier time, or
/// that of an exported file.
///
/// Threads: one, with Qt's event loop. It compares the resources in a thread of its own.
class ComparisonJob : public QObject
{
    Q_OBJECT

public:
    struct Side {
        ClusterClient *client = nullptr; ///< Null: the resources are in the file.
        ApiRequest request{.path = "/export"}; ///< Returns an exported file.
        QByteArray file{};
    };
    using Sides = std::array<Side, 2>;

    struct Difference {
        QByteArray path;
        std::array<QByteArray, 2> texts; ///< Canonical JSON. Null: the resource does not exist on this side.
    };

    /// At least one side must be a cluster. The clients must outlive this object.
    explicit ComparisonJob(Sides sides, QObject *parent = nullptr);
    ~ComparisonJob() override;

    /// Reads and compares everything. Another call starts again.
    void start();

    [[nodiscard]] const QList<Difference> &differences() const { return m_result.differences; } ///< Sorted by path.
    [[nodiscard]] qsizetype equalCount() const { return m_result.equalCount; } ///< Number of equal resources.

Q_SIGNALS:
    void finished();
    void failed(const QString &reason); ///< reason: a sentence for the user.

private:
    using Files = std::array<QByteArray, 2>;
    struct Result {
        QString error{}; ///< Why a file is invalid. Empty: both are valid.
        QList<Difference> differences{};
        qsizetype equalCount = 0;
    };

    void compareIfComplete();
    [[nodiscard]] static Result compare(const Files &files);

    Sides m_sides;
    Files m_files{};
    std::array<RequestHandle, 2> m_requests{};
    Result m_result{};
    std::unique_ptr<QThread> m_thread;
};

} // namespace nesoi
