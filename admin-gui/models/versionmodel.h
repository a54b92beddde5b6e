// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/changeevent.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "models/rowmodel.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace nesoi
{

/// How far a rollout or a proposal has come, as GET /history describes it.
struct ShownRollout {
    QString state{}; ///< Such as "taken-back".
    QByteArray base{}; ///< ETag of the version of the application that it replaces.
    RolloutHost failure{};
    QString detail{}; ///< Why a proposal has failed.
    // The author and the reason of a rejected row are those of the rejection. These are those of its proposal.
    QString proposedBy{};
    QString proposalReason{};

    [[nodiscard]] bool isInProgress() const { return isStateInProgress(state.toStdString()); }
    bool operator==(const ShownRollout &) const = default;
};

/// A version of a resource, as GET /history describes it. Here, deletions have an ETag as well.
struct ShownVersion : ChangeEvent {
    QByteArray replaces{}; ///< ETag of the version before. Empty: there was none, or it is unknown.
    bool isOverwritten = false; ///< Another node accepted a newer change without knowing this one.
    QString by{}; ///< Who made the change. Empty: unknown.
    qint64 size = 0; ///< Of the text, in bytes.
    QString reason{}; ///< Why the change was made. Empty: none was given.
    bool followsGap = false; ///< The version before this one is not kept.
    QStringList keys{}; ///< Those whose values have changed.
    bool hasAllKeys = false;
    std::optional<ShownRollout> rollout{}; ///< Nothing if the version is an ordinary change.
    bool isEmergency = false; ///< The write has bypassed a policy.
    bool isUrgent = false; ///< The emergency was an urgent rollout.
    bool isUntested = false; ///< No instance has tried the change, although a policy applies.
    bool isRevert = false; ///< The leader has stored an earlier version again.
    qint64 writtenAt = 0; ///< It differs from updatedAt only for a revert, which is dated back.

    /// Returns the ETag of the text that a user wants back: this one, or the one that was deleted.
    [[nodiscard]] const QByteArray &restorable() const { return kind == Kind::Deleted ? replaces : etag; }

    /// Sorts the newest version first. It has the greatest ETag.
    struct Key {
        QByteArrayView etag;

        bool operator==(const Key &) const = default;
        bool operator<(const Key &other) const { return other.etag < etag; }
    };
    [[nodiscard]] Key key() const { return {etag}; }
    bool operator==(const ShownVersion &) const = default;
};

/// Parses the response to GET /history. Returns nothing if it is invalid.
[[nodiscard]] std::optional<QList<ShownVersion>> parseVersions(const QByteArray &json);

/// Versions of resources, the newest first. StateRole says whether a change was overwritten.
class VersionModel : public RowModel<ShownVersion>
{
    Q_OBJECT

public:
    /// New versions push out the oldest ones beyond this number, or beyond the number that the user has read.
    static constexpr int maxRows = 50'000;
    /// If more versions than these are new at once, all older ones are removed instead of reading what is between.
    static constexpr int maxNewRows = 10'000;

    enum Column : quint8 { Time, Resource, What, By, Keys, Reason, Version, ColumnCount };

    explicit VersionModel(QObject *parent = nullptr);

    /// Adds a page of GET /history: the versions that are older than `before`, or the newest ones if it is empty.
    /// hasMore: there are older versions. Returns the ETag of the last version in the page if versions are missing
    /// between the page and the next row, otherwise an empty one.
    QByteArray addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore);
    void clear();
    [[nodiscard]] bool hasOlder() const { return m_hasOlder; } ///< Returns whether versions follow the last row.
    [[nodiscard]] const QList<ShownVersion> &versions() const { return m_rows.rows(); }
    /// Returns the ETag of the newest version of this resource; empty if there is none.
    [[nodiscard]] QByteArray newestOf(const ResourcePath &path) const;

    /// Searches the path, the author, the keys, the reason and the name of the version.
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;
    /// Returns the resource, the author and the time, as a title for the difference.
    [[nodiscard]] static QString titleText(const ShownVersion &version);
    /// Returns why a rollout has failed, or what was rejected; otherwise an empty text.
    [[nodiscard]] static QString causeText(const ShownVersion &version);

private:
    [[nodiscard]] static QString changeText(const ShownVersion &version);
    [[nodiscard]] qsizetype rowAfter(const QByteArray &etag) const;

    bool m_hasOlder = false;
};

} // namespace nesoi
