// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayList>

namespace nesoi
{

/// The first few names for a message, such as "web1, web2 and 3 more".
template <qint64 maxNamed>
class SomeNames
{
public:
    void add(const QByteArray &name)
    {
        if (++m_count <= maxNamed)
            m_named.append(name);
    }
    [[nodiscard]] bool isEmpty() const { return m_count == 0; }
    [[nodiscard]] QByteArray toText() const
    {
        const qint64 more = m_count - m_named.size();
        return m_named.join(", ") + (more > 0 ? " and " + QByteArray::number(more) + " more" : QByteArray());
    }

private:
    QByteArrayList m_named;
    qint64 m_count = 0;
};

[[nodiscard]] inline QByteArray firstFewOf(const QByteArrayList &all)
{
    SomeNames<5> names;
    for (const QByteArray &name : all)
        names.add(name);
    return names.toText();
}

} // namespace nesoi
