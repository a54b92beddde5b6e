// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "models/filtermodel.h"
#include "models/versionmodel.h"

#include <QTimer>
#include <QTreeView>

#include <utility>

namespace nesoi
{

/// Lists versions of resources, the newest first. It follows changes, and reads older versions when the user scrolls to
/// the end.
class VersionList : public QTreeView
{
    Q_OBJECT

public:
    explicit VersionList(ClusterClient &client, QWidget *parent = nullptr); ///< client: must outlive this object.

    /// Shows only versions at this path, as for GET /history. Empty: all.
    void setPath(const QByteArray &path);
    /// Shows only versions whose path or author contains all words of the text.
    void setFilter(const QString &text);
    /// Stops to follow changes, or continues.
    void setPaused(bool isPaused);

    [[nodiscard]] FilterModel &rows() const { return *m_rows; } ///< The rows that are shown.
    [[nodiscard]] const ShownVersion &version(int row) const; ///< row: of rows().
    [[nodiscard]] QList<ShownVersion> selectedVersions() const; ///< Returns them in the order of the list.

Q_SIGNALS:
    void selectionRead(); ///< The selection has changed, or the resource that is selected.
    void failed(const QString &reason);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void retranslate();
    void reportSelection();
    void readChanges();
    void readMore();
    void searchMore();
    void read(const QByteArray &before);
    void processPage(const QByteArray &before, const ApiResponse &response);
    void addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore);

    ClusterClient &m_client;
    VersionModel *m_versions;
    FilterModel *m_rows;
    RequestHandle m_request;
    QTimer m_refresh; ///< Several changes cause only one request.
    QByteArray m_path{};
    bool m_isOtherPath = false; ///< The rows are those of another path.
    bool m_isPaused = false;
    /// The selected versions and the newest version of their resource at the last selectionRead().
    std::pair<QList<ShownVersion>, QByteArray> m_reported;
    QByteArray m_gap{}; ///< Some versions that are older than this one were not read yet. Empty: none.
    bool m_hasMore = false; ///< There are versions that are older than the last row.
};

} // namespace nesoi
