// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "models/filtermodel.h"
#include "models/versionmodel.h"

#include <QSet>
#include <QTimer>
#include <QTreeView>

#include <functional>
#include <limits>
#include <utility>

namespace nesoi
{

/// Selects changes. The default selects all.
struct VersionSearch {
    QString key{}; ///< As for isKeyWanted().
    QString author{}; ///< A part of the name.
    qint64 since = 0; ///< In microseconds since 1970.
    qint64 until = std::numeric_limits<qint64>::max(); ///< This time is not included.

    bool operator==(const VersionSearch &) const = default;
};

/// Lists versions of resources, the newest first. It follows changes, and reads older versions when the user scrolls to
/// the end. While there is a filter, it reads all.
class VersionList : public QTreeView
{
    Q_OBJECT

public:
    explicit VersionList(ClusterClient &client, QWidget *parent = nullptr); ///< client: must outlive this object.

    /// Shows only versions at this path, as for GET /history. Empty: all.
    void setPath(const QByteArray &path);
    /// Shows only versions whose path, author, keys or reason contain all words of the text.
    void setFilter(const QString &text);
    void setSearch(const VersionSearch &search);
    /// Adds a row for each rollout and each proposal.
    void showRollouts();
    /// Shows or hides the changes that hosts make themselves: each instance reports a new configuration with them.
    void setShowsHosts(bool showsHosts);
    /// Stops to follow changes, or continues.
    void setPaused(bool isPaused);
    void readChanges(); ///< Reads the newest versions again, if the list is visible.
    /// Reads all older versions. Calls done when it has them, or has failed: isComplete() tells which.
    void readAll(std::function<void()> done = [] {});
    void stopReadingAll(); ///< Ends readAll() early, and calls its done.

    [[nodiscard]] FilterModel &rows() const { return *m_rows; } ///< The rows that are shown.
    [[nodiscard]] const ShownVersion &version(int row) const; ///< row: of rows().
    [[nodiscard]] QList<ShownVersion> selectedVersions() const; ///< Returns them in the order of the list.
    [[nodiscard]] bool isComplete() const; ///< Returns whether all versions in the time range were read.
    [[nodiscard]] bool isReading() const { return !isComplete() && m_request.isActive() && !m_isRefreshing; }
    [[nodiscard]] QString summary() const; ///< Says how many changes are listed, and what is missing.
    [[nodiscard]] QStringList caveats() const; ///< Says what is missing even if all versions were read.

Q_SIGNALS:
    void selectionRead(); ///< The selection has changed, or the resource that is selected.
    void summaryChanged();

protected:
    void showEvent(QShowEvent *event) override;
    [[nodiscard]] int sizeHintForColumn(int column) const override;

private:
    [[nodiscard]] QString countText() const;
    [[nodiscard]] bool isInScope(const ShownVersion &version) const;
    [[nodiscard]] bool isWanted(const ShownVersion &version) const;
    [[nodiscard]] bool needsOlder() const;
    void restart();
    void rereadOlderRollout();
    void reportSelection();
    void readOn();
    void readOlder();
    void read(const QByteArray &before, bool isRepeated = false);
    void processPage(const QByteArray &before, const ApiResponse &response);
    void addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore);

    ClusterClient &m_client;
    VersionModel *m_versions;
    FilterModel *m_rows;
    RequestHandle m_request;
    QTimer m_refresh; ///< Several changes cause only one request.
    QTimer m_poll; ///< Rollouts cause no events.
    VersionSearch m_search;
    QByteArray m_fresh{}; ///< The versions down to this one were just read again. Empty: no more need that.
    QSet<QByteArray> m_incompletePages; ///< The `before` of each page in which the node has missed versions.
    QByteArray m_path{};
    bool m_isRead = false; ///< The first page has arrived.
    bool m_isRefreshing = false; ///< The request only keeps the rows up to date.
    bool m_isPaused = false;
    bool m_showsHosts = false;
    bool m_showsRollouts = false;
    bool m_isOldNode = false; ///< Compat(0.2.0): It tells neither keys nor rollouts.
    QString m_failure{}; ///< Why the last request has failed.
    QList<std::function<void()>> m_waiting; ///< The arguments of readAll().
    /// The selected versions and the newest version of their resource at the last selectionRead().
    std::pair<QList<ShownVersion>, QByteArray> m_reported;
    QByteArray m_gap{}; ///< Some versions that are older than this one were not read yet. Empty: none.
};

} // namespace nesoi
