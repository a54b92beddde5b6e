// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <array>
#include <optional>

namespace nesoi
{

/// A host as the lists of Consul's API show it. Its values are put into the form that a list needs.
class ConsulInstance
{
public:
    enum class Form : quint8 {
        Node,
        Service, ///< With its ID as a key in front.
        Check,
        CatalogEntry,
        HealthEntry,
    };

    /// Returns nothing if the host has no endpoint with a port.
    [[nodiscard]] static std::optional<ConsulInstance> of(const Record &host);

    /// Appends JSON.
    void print(QByteArray &out, Form form, bool isPassing) const;

    /// What the index and the size of a list need to know of an instance.
    struct Outline {
        quint64 valuesHash = 0;
        quint32 valuesSize = 0;

        /// Returns about how many bytes print() appends.
        [[nodiscard]] qsizetype estimateSize(Form form) const;
        /// Returns a hash of what print() appends in this form. It is the same on all nodes.
        [[nodiscard]] quint64 hash(Form form, bool isPassing) const;
    };
    [[nodiscard]] Outline outline() const { return {m_hash, m_offsets.back()}; }

    static constexpr size_t valueCount = 8;

private:
    QByteArray m_values; ///< All in a row.
    std::array<quint32, valueCount + 1> m_offsets{}; ///< Where each value begins, and where the last one ends.
    quint64 m_hash = 0;
};

} // namespace nesoi
