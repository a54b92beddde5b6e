// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/savewatch.h"

#include "editing/places.h"
#include "shell/banner/bannerstack.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString unconfirmedBannerKey(const ResourcePath &path)
{
    return u"unconfirmed:"_s + QString::fromLatin1(path.text());
}

} // namespace

SaveWatch::SaveWatch(const PlanTarget &target, std::function<void(const Place &)> open)
    : m_target(target)
    , m_drafts(*target.drafts)
    , m_open(std::move(open))
{
    connect(&m_drafts, &Drafts::unconfirmedAdded, this, &SaveWatch::added);
    connect(&m_drafts, &Drafts::changed, this, [this](const ResourcePath &path) {
        if (const auto doubt = m_doubts.find(path); doubt != m_doubts.end() && doubt->second.isRestored)
            forget(path); // The user has sent or discarded it.
    });
    connect(&target.client, &ClusterClient::statusRead, this, &SaveWatch::statusRead);
    connect(&target.client, &ClusterClient::clusterLeft, this, [this] {
        m_node.clear();
        while (!m_doubts.empty())
            forget(ResourcePath(m_doubts.begin()->first));
    });
}

void SaveWatch::added(const ResourcePath &path)
{
    m_heartbeats.clear();
    // This may be the same save: an editor has found it on a node that has just returned, and is about to replace it.
    const bool extendsDoubt = m_doubts.contains(path);
    forget(path);
    const ClusterStatus &status = m_target.client.status();
    if (extendsDoubt)
        m_doubts.emplace(path, Doubt{m_drafts.unconfirmed()[path]});
    else if (status.members.size() == 1 && !status.mayBeOutdated() && m_target.client.isOnline())
        m_drafts.removeUnconfirmed(path); // This node is the whole cluster.
}

void SaveWatch::statusRead(const ClusterStatus &status)
{
    const bool isOtherNode = std::exchange(m_node, status.self) != status.self;
    if (isOtherNode || status.mayBeOutdated())
        doubtAll();
    if (m_drafts.unconfirmed().isEmpty() && m_doubts.empty())
        return;
    const bool hasHeard = hasHeardFromAll(status);
    if (hasHeard || (m_heartbeats.isEmpty() && !status.mayBeOutdated())) {
        for (const MemberStatus &member : status.members)
            m_heartbeats[member.id] = member.heartbeat;
    }
    if (!hasHeard && !isOtherNode)
        return;
    for (const ResourcePath &path : m_drafts.unconfirmed().keys()) {
        if (!m_doubts.contains(path))
            m_drafts.removeUnconfirmed(path);
    }
    for (const auto &[path, doubt] : m_doubts) {
        const bool isSettled = doubt.isRestored && doubt.reported == Fate::Overwritten;
        if (!isSettled && (isOtherNode || !doubt.request.isActive()))
            lookFor(path, hasHeard);
    }
}

void SaveWatch::doubtAll()
{
    m_heartbeats.clear();
    for (const auto &[path, save] : m_drafts.unconfirmed().asKeyValueRange())
        m_doubts.try_emplace(path, save);
}

bool SaveWatch::hasHeardFromAll(const ClusterStatus &status) const
{
    return !m_heartbeats.isEmpty() && std::ranges::all_of(status.members, [&](const MemberStatus &member) {
        return !member.isLive() || member.id == status.self || member.heartbeat != m_heartbeats.value(member.id);
    });
}

/// mayConfirm: the node is known not to be cut off.
void SaveWatch::lookFor(const ResourcePath &path, bool mayConfirm)
{
    const auto decide = [this, path, mayConfirm](Fate fate) {
        if (fate != Fate::Arrived)
            restore(path, fate);
        else if (mayConfirm)
            confirm(path);
    };
    const auto compare = [this, path, decide](const ApiResponse &response) {
        const Draft &save = m_doubts.at(path).save;
        const auto now = response.ok() ? parseSnapshot(path, response) : std::nullopt;
        if (now
            && (isSameEtag(now->etag, save.savedEtag) || isResultOfWrite(path, now->text, save.text, save.base.text)))
            decide(Fate::Arrived);
        else if (now || response.status == 404)
            lookInHistory(path, path, decide);
    };
    m_doubts.at(path).request = m_target.client.send(ApiRequest::get(path), this, compare);
}

/// record: the resource itself. For an application, the search continues with its rollouts, and then its proposals.
void SaveWatch::lookInHistory(const ResourcePath &path, const ResourcePath &record,
                              const std::function<void(Fate)> &decide)
{
    const auto search = [=, this, etag = m_doubts.at(path).save.savedEtag](const ApiResponse &response) {
        if (response.error || response.status >= 500)
            return;
        for (const QJsonValue version : QJsonDocument::fromJson(response.body).array()) {
            if (isSameEtag(version["etag"_L1].toString().toLatin1(), etag))
                return decide(version["overwritten"_L1].toBool() ? Fate::Overwritten : Fate::Arrived);
        }
        if (path.kind() != ResourceKind::Application || record.kind() == ResourceKind::Proposal)
            return decide(Fate::Missing);
        lookInHistory(path, path.part(record == path ? ResourceKind::Rollout : ResourceKind::Proposal), decide);
    };
    const ApiRequest request{.path = record.text() + "/history", .query = {{"limit", "1000"}}};
    m_doubts.at(path).request = m_target.client.send(request, this, search);
}

void SaveWatch::confirm(const ResourcePath &path)
{
    Q_EMIT m_drafts.aboutToReplace(path);
    const auto doubt = m_doubts.extract(path);
    forget(path);
    m_drafts.removeUnconfirmed(path);
    const Draft *draft = m_drafts.find(path);
    if (doubt && doubt.mapped().isRestored && draft && draft->text == doubt.mapped().save.text
        && draft->held.label.isEmpty()) {
        m_drafts.remove(path);
        Q_EMIT m_drafts.replaced(path);
    }
}

void SaveWatch::restore(const ResourcePath &path, Fate fate)
{
    Q_EMIT m_drafts.aboutToReplace(path);
    if (!m_doubts.contains(path))
        return;
    Doubt &doubt = m_doubts.at(path);
    const Draft *kept = m_drafts.find(path);
    // A draft of another version lacks the saved edit. So the save waits until that draft is sent or discarded.
    if (!doubt.isRestored && (!kept || kept->base.etag == doubt.save.savedEtag)) {
        Draft draft = kept ? *kept : Draft{.base = {}, .text = doubt.save.text};
        draft.base = doubt.save.base;
        m_drafts.put(path, draft);
        m_drafts.removeUnconfirmed(path);
        Q_EMIT m_drafts.replaced(path);
        doubt.isRestored = true;
    }
    if (doubt.reported == fate)
        return;
    doubt.reported = fate;
    withdrawUndo(m_target, path);
    //: %1: path of a resource.
    const QString missing = tr("Your change of %1 was saved only on a node that is cut off or down");
    //: %1: path of a resource.
    const QString overwritten = tr("Your change of %1 was overwritten by a write that had not seen it");
    const auto apply = [this, path] {
        m_open(placeOf(path.isPart() ? path.subject() : path));
        m_drafts.requestReview(path);
    };
    m_target.banners.post(
        {.severity = Banner::Severity::Warning,
         .text = (fate == Fate::Missing ? missing : overwritten).arg(QString::fromLatin1(path.text())),
         .reason = tr("The console has kept your edit."),
         //: Button: reviews a change again that has not reached the cluster.
         .actions = {{tr("Apply Again…"), apply, false}},
         .key = unconfirmedBannerKey(path)});
}

void SaveWatch::forget(const ResourcePath &path)
{
    m_target.banners.remove(unconfirmedBannerKey(path));
    m_doubts.erase(path);
}

} // namespace nesoi
