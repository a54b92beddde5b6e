// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/namepattern.h"
#include "client/transport/clusterclient.h"
#include "resource/rules.h"

#include <QObject>

#include <array>
#include <map>
#include <memory>
#include <optional>

namespace nesoi
{

/// Finds the differences between two sets of resources. Each set is that of a cluster, now or at an earlier time,
/// of one node, or of an exported file.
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
        /// If both sides have one, only the applications that match are compared. Those with the same stem are a pair.
        std::optional<NamePattern> pattern{};
        std::optional<NodeAddress> node{}; ///< The only node that is asked. Nothing: the entry node of the client.
    };
    using Sides = std::array<Side, 2>;

    struct Difference {
        QByteArray path; ///< If the sides have patterns: the stem.
        std::array<QByteArray, 2> texts; ///< Canonical JSON. Null: the resource does not exist on this side.
        QByteArray schemas{}; ///< Of an application on both sides, as a JSON array. Each may mark secrets.
        /// The applications of a pair, also if they do not exist. Nothing: no pair, or the name would be invalid.
        std::array<std::optional<ResourcePath>, 2> pair{};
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
    void failed(size_t side, const QString &reason, bool isUnreachable);

private:
    struct File {
        QByteArray text{};
        std::optional<AccessRules> rules{}; ///< Only if the text lacks what they do not allow.
    };
    using Files = std::array<File, 2>;
    using Texts = std::map<QByteArray, std::array<QByteArray, 2>>; ///< Of both sides, by path.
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
    void fail(size_t side, const QString &reason, bool isUnreachable = false);
    void receive(size_t side, File file);
    [[nodiscard]] static Result compare(const Sides &sides, const Files &files);
    [[nodiscard]] static Result comparePatterns(const Sides &sides, const Files &files, const Texts &texts);
    [[nodiscard]] static Difference differenceBetween(const Texts &texts, const QByteArray &left,
                                                      const QByteArray &right);

    Sides m_sides;
    Files m_files{};
    int m_missing = 0; ///< Responses.
    Result m_result{};
    std::unique_ptr<QObject> m_run; ///< The context of the requests and of the thread.
};

} // namespace nesoi
