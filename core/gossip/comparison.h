// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "store/store.h"

#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

/// A request of the node that compares: POST /cluster/compare. Each request can be answered without the previous ones.
struct CompareRequest {
    /// The sender's records in a part.
    struct Part {
        quint16 number = 0;
        std::vector<quint64> records{}; ///< fingerprintOf().low of each, in ascending order.
    };
    qint64 period = 0; ///< TombstoneGrace.
    std::vector<Fingerprint> groups{}; ///< First request: the fingerprint of each group.
    std::vector<Part> parts{}; ///< Later requests: the sender's records in the parts that differ.
    WireFormat format = WireFormat::V2; ///< Compat(0.1.0): The comparison covers what this format carries.
};

struct CompareResponse {
    struct Part {
        quint16 number = 0;
        Fingerprint sum{};
    };
    /// The responder's clock. After the comparison, the requesting node has everything that the responder had at this
    /// time.
    MonotonicMs at = 0;
    std::vector<Part> parts{}; ///< In response to the first request: all parts of the groups that differ.
    /// In response to later requests: how many of the requested parts are answered completely.
    quint32 completed = 0;
    std::vector<RecordPointer> records{}; ///< Records that the requesting node lacks.
    WireFormat format = WireFormat::V2; ///< Compat(0.1.0): That of the request.
    size_t skippedRecords = 0; ///< Records of a received response that this version cannot store.
    bool lacksData = false; ///< The responder lacks the cluster's data. Only format 3 carries this.
};

/// Returns the response to a request. Its records take at most maxBytes, unless it is a single larger record. Can be
/// called from any thread.
[[nodiscard]] CompareResponse respondToComparison(const CompareRequest &request, const Store &store, qint64 maxBytes,
                                                  MonotonicMs now);

/// Finds the records that another node has and this one lacks, step by step: first the parts that differ, then the
/// missing records in them. The other node runs its own comparison for the opposite direction.
class Comparison
{
public:
    /// parts: compares only these parts, without asking which ones differ; empty: all.
    Comparison(const Store &store, qint64 period, const std::set<quint16> &parts = {},
               WireFormat format = WireFormat::V3);

    /// Returns the next request, or nothing if the comparison is finished. All records of the previous response must be
    /// in the Store.
    [[nodiscard]] std::optional<CompareRequest> next() const;
    /// Returns the records to write.
    [[nodiscard]] std::vector<RecordPointer> take(CompareResponse &&response);

    [[nodiscard]] bool hasFailed() const { return m_hasFailed; } ///< The responses made no progress.
    [[nodiscard]] bool isComplete() const { return m_isComplete; } ///< It covers all parts of a node with the data.
    [[nodiscard]] MonotonicMs respondedAt() const { return m_respondedAt; } ///< CompareResponse::at of the first one.
    [[nodiscard]] WireFormat format() const { return m_format; }
    [[nodiscard]] bool hasSkipped() const { return m_hasSkipped; } ///< Some records could not be stored.
    [[nodiscard]] qsizetype partsLeft() const { return qsizetype(m_parts.size()); }

private:
    const Store &m_store;
    const qint64 m_period;
    const WireFormat m_format;
    bool m_isComplete;
    bool m_knowsParts;
    bool m_hasFailed = false;
    bool m_hasSkipped = false;
    MonotonicMs m_respondedAt = 0;
    std::vector<quint16> m_parts; ///< Parts that are not yet compared.
    /// Records of the first part in m_parts that were received. Some may not be in the Store, because a later version
    /// won.
    std::vector<quint64> m_received;
};

} // namespace nesoi
