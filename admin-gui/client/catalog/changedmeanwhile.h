// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QSet>

namespace nesoi
{

/// The names of resources for which events arrived while a collection was being read. A page may contain older data for
/// them. So the catalog ignores these members of the page and relies on the events, which are complete.
class ChangedMeanwhile
{
public:
    void clear() { m_names.clear(); }
    void add(const QByteArray &name) { m_names.insert(name); }
    [[nodiscard]] bool isEmpty() const { return m_names.isEmpty(); }
    [[nodiscard]] bool contains(QByteArrayView name) const
    {
        return !m_names.isEmpty() && m_names.contains(QByteArray::fromRawData(name.data(), name.size()));
    }

private:
    QSet<QByteArray> m_names;
};

} // namespace nesoi
