// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"

#include <QObject>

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
        QByteArray schemas{}; ///< Of an application on both sides, as a JSON array. Each may mark secrets.
    };

    /// At least one side must be a cluster. The clients must outlive this object.
    explicit ComparisonJob(Sides sides, QObject *parent = nullptr);

    /// Reads and compares everything. Another call starts again.
    void start();
    void stop() { m_run.reset(); } ///< No signal follows.

    [[nodiscard]] const QList<Difference> &differences() const { return m_result.differences; } ///< Sorted by path.
    [[nodiscard]] qsizetype equalCount() const { return m_result.equalCount; } ///< Number of equal resources.
    /// Returns whether a file says that it is incomplete. Nodes send all or nothing.
    [[nodiscard]] bool hasGaps() const { return m_result.hasGaps; }

Q_SIGNALS:
    void finished();
    /// side: index of the one that could not be read. reason: a sentence for the user.
    void failed(size_t side, const QString &reason);

private:
    using Files = std::array<QByteArray, 2>;
    struct Result {
        QString error{}; ///< Why a file is invalid. Empty: both are valid.
        size_t invalidSide = 0;
        QList<Difference> differences{};
        qsizetype equalCount = 0;
        bool hasGaps = false;
    };

    void compareIfComplete();
    [[nodiscard]] static Result compare(const Files &files);

    Sides m_sides;
    Files m_files{};
    int m_missing = 0; ///< Responses.
    Result m_result{};
    std::unique_ptr<QObject> m_run; ///< The context of the requests and of the thread.
};

} // namespace nesoi
