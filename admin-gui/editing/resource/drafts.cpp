// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/drafts.h"

#include <utility>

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
    if (!contains(path))
        return;
    m_drafts[path].reason = reason;
    Q_EMIT contentChanged();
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

void Drafts::addUnconfirmed(const ResourcePath &path, Draft save)
{
    if (const Draft earlier = m_unconfirmed.value(path); earlier.savedEtag == save.base.etag && !earlier.text.isNull())
        save.base = earlier.base;
    m_unconfirmed.insert(path, save);
    Q_EMIT contentChanged();
    Q_EMIT unconfirmedAdded(path);
}

void Drafts::removeUnconfirmed(const ResourcePath &path)
{
    if (m_unconfirmed.remove(path) > 0)
        Q_EMIT contentChanged();
}

void Drafts::requestReview(const ResourcePath &path)
{
    m_pathToReview = path;
    Q_EMIT reviewRequested(path);
}

bool Drafts::takeReviewRequest(const ResourcePath &path)
{
    return std::exchange(m_pathToReview, {}) == path;
}

} // namespace nesoi
