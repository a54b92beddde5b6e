// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "models/versionmodel.h"

namespace nesoi
{

class ClusterClient;

struct RecentChange : ChangeEvent {
    qint64 number = 0; ///< Counts the rows in the order of their arrival.
    int earlier = 0; ///< Number of the earlier changes of hosts that the row stands for, too.

    [[nodiscard]] qint64 key() const { return -number; }
    bool operator==(const RecentChange &) const = default;
};

/// The latest changes in the cluster, newest first. Consecutive changes of hosts share a row, because each instance
/// reports a new configuration with one. StateRole returns the ChangeEvent::Kind.
class ChangeModel : public RowModel<RecentChange>
{
    Q_OBJECT

public:
    static constexpr int maxRows = 200;

    enum Column : quint8 { Time, Change, Path, ColumnCount };

    explicit ChangeModel(QObject *parent = nullptr);

    /// Adds the latest changes from the history whenever the client may have missed some, also at its start.
    void followHistory(ClusterClient &client);
    void add(const ChangeEvent &event);
    void clear();
    [[nodiscard]] const ChangeEvent &change(int row) const { return at(row); }

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    void readHistory(ClusterClient &client);
    void addRow(const ChangeEvent &event);

    RequestHandle m_request;
    QList<ShownVersion> m_history; ///< The last response. Events may repeat its changes.
    QList<ChangeEvent> m_pending; ///< Events that arrive while the history is read.
};

/// Returns "created", "changed", …, in the user's language.
[[nodiscard]] QString changeKindText(ChangeEvent::Kind kind);

} // namespace nesoi
