// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "status/statusrow.h"

#include <array>
#include <memory>
#include <vector>

namespace nesoi
{

/// The body of GET /status. Its lists are printed while they are sent, and share their texts with the StatusBoard until
/// then. So an entry needs 32 bytes, and an unhealthy instance 64.
///
/// Threads: any.
class StatusText
{
public:
    /// Times are microseconds since 1970.
    struct Unhealthy {
        QByteArray host;
        QString detail;
        qint64 since;
        qint64 version; ///< 0: it is not shown.
    };

    struct Lists {
        void addEntry(const StatusRow &row, bool hidesRelated);
        void addRelated(const StatusRow &row, bool hidesRelated);
        void addUnhealthy(Unhealthy instance);

        std::vector<ShownEntry> entries;
        std::vector<ShownEntry> related;
        std::vector<Unhealthy> unhealthy;
        size_t hash = 0; ///< Of all that was added.
    };

    /// members: those beside the lists.
    StatusText(Lists lists, QJsonObject members);

    [[nodiscard]] QByteArray entityTag() const;
    /// Returns a response with the whole body if that is short, and otherwise one with a BodySource.
    [[nodiscard]] static Response respond(const std::shared_ptr<const StatusText> &text);

private:
    class Source;

    /// Returns the number of elements in all lists.
    [[nodiscard]] size_t size() const { return m_ends.back(); }
    [[nodiscard]] QByteArray printElement(size_t index) const;

    const Lists m_lists;
    const std::array<size_t, 3> m_ends; ///< The index after the last element of each list.
    QByteArray m_frame; ///< The body with empty lists.
};

} // namespace nesoi
