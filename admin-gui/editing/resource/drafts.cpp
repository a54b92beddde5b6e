// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/drafts.h"

namespace nesoi
{

void Drafts::put(const ResourcePath &path, const Draft &draft)
{
    const bool isNew = !contains(path);
    m_drafts.insert(path, draft);
    if (isNew)
        Q_EMIT changed(path);
    Q_EMIT contentChanged();
}

void Drafts::setReason(const ResourcePath &path, const QString &reason)
{
    if (const Draft *draft = find(path))
        put(path, {draft->base, draft->text, reason, draft->leftOut});
}

void Drafts::remove(const ResourcePath &path)
{
    if (m_drafts.remove(path) == 0)
        return;
    Q_EMIT changed(path);
    Q_EMIT contentChanged();
}

void Drafts::clear()
{
    for (const ResourcePath &path : paths())
        remove(path);
}

const Draft *Drafts::find(const ResourcePath &path) const
{
    const auto found = m_drafts.find(path);
    return found == m_drafts.end() ? nullptr : &*found;
}

} // namespace nesoi
