// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "resource/rules.h"

#include <QObject>

#include <array>
#include <memory>
#include <optional>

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
        /// If both sides have one, only these are compared. They give one Difference, even if they are equal.
        std::optional<ResourcePath> application{};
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
    /// Returns the paths that one side has, and that the token of the other side may not read.
    [[nodiscard]] const QByteArrayList &hidden() const { return m_result.hidden; }
    /// Returns whether a file says that it is incomplete.
    [[nodiscard]] bool hasGaps() const { return m_result.hasGaps; }

Q_SIGNALS:
    void finished();
    /// side: index of the one that could not be read. reason: a sentence for the user.
    void failed(size_t side, const QString &reason);

private:
    struct File {
        QByteArray text{};
        std::optional<AccessRules> rules{}; ///< Only if the text lacks what they do not allow.
    };
    using Files = std::array<File, 2>;
    struct Result {
        QString error{}; ///< Why a file is invalid. Empty: both are valid.
        size_t invalidSide = 0;
        QList<Difference> differences{};
        QByteArrayList hidden{};
        qsizetype equalCount = 0;
        bool hasGaps = false;
    };

    void readExport(size_t side);
    void readPart(size_t side);
    void fail(size_t side, const QString &reason);
    void receive(size_t side, File file);
    [[nodiscard]] static Result compare(const Sides &sides, const Files &files);

    Sides m_sides;
    Files m_files{};
    int m_missing = 0; ///< Responses.
    Result m_result{};
    std::unique_ptr<QObject> m_run; ///< The context of the requests and of the thread.
};

} // namespace nesoi
