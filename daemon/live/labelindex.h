// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/chunkedset.h"
#include "store/entitytag.h"
#include "store/sortedrecords.h"

#include <QByteArray>
#include <QByteArrayView>

#include <map>
#include <vector>

namespace nesoi
{

/// Returns the labels by which a client can prefer a host, each once. A held host has none. They point into the record.
[[nodiscard]] std::vector<QByteArrayView> preferableLabelsOf(const Record &host);

/// Some hosts of one service by their preferableLabelsOf(). Finding the hosts of a label needs no look at each of them,
/// unless they are few.
///
/// Memory: about 20 bytes for each label of a host, and at most 70.
///
/// Threads: one at a time.
class LabelIndex
{
public:
    struct Hosts {
        RecordQueue queue{}; ///< Ordered by name.
        qsizetype count = 0;
        CollectionHash hash{};
    };

    void insert(const RecordPointer &host);
    void erase(const RecordPointer &host); ///< It must have been inserted.
    [[nodiscard]] Hosts find(QByteArrayView label) const;

private:
    static QByteArrayView nameOf(const Record &host) { return host.name(); }

    struct CommonLabel {
        SortedRecords<nameOf> hosts;
        CollectionHash hash;

        void insert(const RecordPointer &host);
    };
    /// That a host has a label which few hosts have.
    struct RareLabel {
        RecordPointer host;
        quint32 offset; ///< Of the label in the host's text.
        quint8 size;

        /// label: points into the host's text.
        [[nodiscard]] static RareLabel of(const RecordPointer &host, QByteArrayView label);
        [[nodiscard]] QByteArrayView label() const { return host->body().sliced(offset, size); }
        bool operator<(const RareLabel &other) const;
    };

    [[nodiscard]] std::vector<RareLabel> findRare(QByteArrayView label) const;

    // A label is in only one of these:
    std::map<QByteArray, CommonLabel, std::less<>> m_common;
    ChunkedSet<RareLabel> m_rare;
};

} // namespace nesoi
