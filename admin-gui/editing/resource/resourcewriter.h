// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/resource/snapshot.h"

#include <QObject>
#include <QString>
#include <QStringList>

#include <optional>

namespace nesoi
{

class RequestQueue;

/// The result of writing or deleting a resource.
struct SendOutcome {
    enum class Kind : quint8 {
        Written, ///< `now` is the stored version. It is empty after a deletion. A rollout has only an ETag.
        Conflict, ///< The resource was changed elsewhere; `now` is the new version.
        Gone, ///< The resource that was to be replaced has been deleted.
        Refused, ///< The node did not accept the resource. `problem` contains the reason if the node sent one.
        Unreached, ///< No response says what became of the write.
    };

    Kind kind = Kind::Unreached;
    ResourceSnapshot now{};
    std::optional<Problem> problem{};
    QString secret{}; ///< Written: of a new token. For showSecret().
    /// Refused and Unreached: a sentence for the user. Conflict: one only if `now` may be from this write.
    QString reason{};
    bool mayBeWritten = false; ///< Refused and Unreached: the write may have happened all the same.
    QStringList warnings{}; ///< Written: those of the node that the console does not find itself. Most are English.
    bool isPending = false; ///< Written: the node has responded with 202, so the change has not happened yet.
    WriteRisk risk = WriteRisk::None; ///< Written: why it may still be overwritten.
};

/// What to write, and on which condition.
struct ResourceWrite {
    ResourcePath path;
    QByteArray text; ///< Null deletes the resource.
    ResourceSnapshot base{}; ///< The version to replace or delete. Without an ETag, the resource is created.
    QByteArray reason{}; ///< See ApiRequest::reason.
    bool isExact = false; ///< A heartbeat is a conflict, too.
    std::optional<ApiRequest> request{}; ///< Sent once, instead of PUT or DELETE.
    QByteArray schema{}; ///< With which the console has looked for warnings.
    bool isRefusalKnown = false; ///< The review has dealt with the fact that instances have refused the base.
    bool isEmergency = false; ///< See ApiRequest::isEmergency.
    bool startsRollout = false; ///< `request` starts or proposes a rollout of the text.
};

/// Writes or deletes a resource, but only if it still is the version that the user has seen.
///
/// Qt or a proxy may have sent the request twice, so a refusal may be caused by the write itself. Therefore the
/// resource is read again:
/// - If it has the new text, or a rollout is trying that text, the write has succeeded.
/// - If the history has the new text right after the user's version, it is not known who wrote it. Nothing is repeated.
/// - If the content is still the same, the request is repeated with the new ETag. This happens with hosts that refresh
///   themselves every few seconds.
/// - Otherwise, there is a conflict.
///
/// Threads: one, with Qt's event loop.
class ResourceWriter : public QObject
{
    Q_OBJECT

public:
    /// Sends with this queue, which becomes the parent.
    ResourceWriter(RequestQueue &queue, ResourceWrite write);
    /// client: must outlive this object.
    ResourceWriter(ClusterClient &client, const ResourcePath &path, const QByteArray &text,
                   const ResourceSnapshot &base, QObject *parent = nullptr);

    void start();

    /// Returns whether the response to a write has the secret of a new token, which the node never shows again.
    [[nodiscard]] static bool issuesSecret(const ResourcePath &path, const QByteArray &text,
                                           const ResourceSnapshot &base);

    [[nodiscard]] const ResourcePath &path() const { return m_write.path; }
    [[nodiscard]] const QByteArray &text() const { return m_write.text; }

Q_SIGNALS:
    void finished(const nesoi::SendOutcome &outcome);

private:
    void written(const ApiResponse &response);
    void rolloutRead(const ApiResponse &response);
    void readTheirs();
    void theirsRead(const ApiResponse &response);
    void searchHistory(const ResourceSnapshot &theirs);
    void repeatOrConflict(const ResourceSnapshot &theirs);
    void succeed(SendOutcome outcome);
    void fail(const ApiResponse &response);
    void giveUp(const QString &reason);
    [[nodiscard]] bool isOwnText(const QByteArray &stored) const;
    [[nodiscard]] QStringList newWarningsOf(const ApiResponse &response) const;

    static constexpr int maxAttempts = 5;

    RequestQueue *m_queue;
    ResourceWrite m_write;
    ApiResponse m_response; ///< To the last write
    int m_attempts = 0;
};

} // namespace nesoi
