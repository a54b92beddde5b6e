// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "history/historycodec.h"
#include "storage/historybounds.h"
#include "storage/historyreader.h"

#include <QByteArray>

#include <functional>
#include <optional>
#include <vector>

namespace nesoi
{

class HistoryAccess;

/// Reads the versions of one node in pieces: those of this node, or of another member. It hides that members of release
/// 0.1.0 need other requests.
///
/// Threads: "history". Each callback is called once, and later. This object must live until then.
class VersionSource
{
public:
    /// member: nothing for this node.
    VersionSource(HistoryAccess &access, std::optional<Member> member);

    /// Begins a scan.
    /// Compat(0.1.0): paths: filter paths that select at least what the caller needs, for members that know no
    /// RowFilter.
    void beginScan(const RowFilter &filter, std::vector<QByteArray> paths = {"/"});
    /// Returns the next versions of the scan, in any order; nothing if the node has not responded.
    void scan(int timeoutMs, const std::function<void(std::optional<std::vector<VersionRow>> &&)> &done);
    /// Returns whether the scan has seen all versions that the node had at its beginning, and still has.
    [[nodiscard]] bool isAtEnd() const { return m_isAtEnd; }

    /// Returns the records of the first of these versions, about a megabyte; none if the node has not responded. Null
    /// stands for a version that it has deleted since. rows: if one has a sequence, the rest of it does not matter.
    void read(const std::vector<VersionRow> &rows, const std::function<void(std::vector<RecordPointer> &&)> &done);

    [[nodiscard]] const std::optional<Member> &member() const { return m_member; }
    /// Returns what the node has said during the scan. Compat(0.1.0): These members say nothing.
    [[nodiscard]] const std::optional<HistoryBounds> &bounds() const { return m_bounds; }

private:
    using Rows = std::optional<std::vector<VersionRow>>;

    [[nodiscard]] std::optional<ScanResponse> scanOwnFile();
    [[nodiscard]] Rows advance(std::optional<ScanResponse> &&response);
    [[nodiscard]] Rows advance(std::optional<std::vector<Version>> &&versions);
    void readByName(const std::vector<VersionRow> &rows,
                    const std::function<void(std::vector<RecordPointer> &&)> &done);

    HistoryAccess &m_access;
    std::optional<Member> m_member;
    bool m_knowsRows; ///< Compat(0.1.0): False for a member of level 0.
    ScanRequest m_scan; ///< The next request, if the node knows rows.
    HistoryQuery m_query; ///< Compat(0.1.0): The next request otherwise.
    std::optional<quint64> m_lastRow; ///< At the beginning of the scan.
    bool m_isAtEnd = false;
    std::optional<HistoryBounds> m_bounds;
};

} // namespace nesoi
