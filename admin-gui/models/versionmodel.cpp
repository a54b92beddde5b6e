// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/versionmodel.h"

#include "client/catalog/rowparser.h"
#include "client/transport/timeparser.h"
#include "common/values/secretreferences.h"
#include "models/hostmodel.h"
#include "models/statustexts.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

std::optional<ShownRollout> parseShownRollout(const QJsonValue &value)
{
    if (!value.isObject())
        return std::nullopt;
    return ShownRollout{value["state"_L1].toString(), value["base_tag"_L1].toString().toLatin1(),
                        parseHostFailure(value["failure"_L1].toObject()), value["detail"_L1].toString()};
}

QString shownRolloutText(const ShownRollout &rollout)
{
    const QHash<QString, QString> texts{
        {u"waiting"_s, VersionModel::tr("rollout waiting")},
        {u"running"_s, VersionModel::tr("rollout running")},
        {u"promoting"_s, VersionModel::tr("rollout running")},
        {u"promoted"_s, VersionModel::tr("rollout promoted")},
        {u"taken-back"_s, VersionModel::tr("rollout rolled back")},
        {u"aborted"_s, VersionModel::tr("rollout aborted")},
        {u"superseded"_s, VersionModel::tr("rollout superseded")},
        {u"rejected"_s, VersionModel::tr("rollout rejected")},
        {u"failed"_s, VersionModel::tr("rollout not started")},
        {u"stored"_s, VersionModel::tr("stored without a trial")},
    };
    return texts.value(rollout.state, VersionModel::tr("rollout, outcome unknown"));
}

QString versionKeysText(const ShownVersion &version)
{
    constexpr qsizetype maxShown = 20;
    if (version.keys.isEmpty() && !version.hasAllKeys)
        //: It is not known which keys a change has changed.
        return VersionModel::tr("(not known)");
    QStringList keys = version.keys.mid(0, maxShown);
    for (QString &key : keys) {
        if (key.section(u'.', 0, 0) == QLatin1StringView(secretPinsMember) && key.contains(u'.'))
            //: Among the keys that a change has changed. %1: name of a secret.
            key = VersionModel::tr("secret %1").arg(key.section(u'.', 1));
    }
    return keys.join(u", "_s) + (version.keys.size() > maxShown || !version.hasAllKeys ? u", …"_s : QString());
}

std::optional<ShownVersion> parseVersion(const QJsonObject &object)
{
    const auto change = parseChangeEvent(object["event"_L1].toString().toLatin1(), object);
    if (!change)
        return std::nullopt;
    return ShownVersion{*change,
                        object["replaces"_L1].toString().toLatin1(),
                        object["overwritten"_L1].toBool(),
                        object["by"_L1].toString(),
                        object["size"_L1].toInteger(),
                        object["reason"_L1].toString(),
                        object["follows_gap"_L1].toBool(),
                        object["keys"_L1].toVariant().toStringList(),
                        object.contains("keys"_L1) && !object["keys_incomplete"_L1].toBool(),
                        parseShownRollout(object["rollout"_L1]),
                        object["emergency"_L1].toBool(),
                        object["urgent"_L1].toBool(),
                        object["untested"_L1].toBool(),
                        object["revert"_L1].toBool(),
                        parseTime(object["reverted_at"_L1].toString().toLatin1()).value_or(change->updatedAt)};
}

bool isRejection(const ShownVersion &version)
{
    return version.rollout && version.rollout->state == u"rejected";
}

QString versionResourceText(const ShownVersion &version)
{
    return QString::fromLatin1((version.rollout ? version.path.subject() : version.path).text());
}

QString versionTimeText(const ShownVersion &version)
{
    //: When a proposal was rejected. Only the time of the proposal is known, which is %1.
    return (isRejection(version) ? VersionModel::tr("after %1") : u"%1"_s).arg(shortTimeText(version.writtenAt));
}

QString changeKindText(const ChangeEvent &change)
{
    if (change.path.kind() == ResourceKind::Maintenance)
        //: What happened to a host.
        return change.kind == ChangeEvent::Kind::Deleted ? VersionModel::tr("put back in service")
                                                         : VersionModel::tr("taken out of service");
    switch (change.kind) {
    case ChangeEvent::Kind::Created:
        //: What happened to a resource.
        return VersionModel::tr("created");
    case ChangeEvent::Kind::Replaced:
        //: What happened to a resource: its content was changed.
        return VersionModel::tr("changed");
    case ChangeEvent::Kind::Deleted:
        //: What happened to a resource.
        return VersionModel::tr("deleted");
    case ChangeEvent::Kind::Expired:
        //: What happened to a host: its last heartbeat is too long ago.
        return VersionModel::tr("expired");
    case ChangeEvent::Kind::Revived:
        //: What happened to a host: it had expired and sent a heartbeat again.
        return VersionModel::tr("came back");
    }
    return {};
}

} // namespace

std::optional<QList<ShownVersion>> parseVersions(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    if (!document.isArray())
        return std::nullopt;
    QList<ShownVersion> versions;
    const QJsonArray array = document.array();
    for (const auto &value : array) {
        auto version = parseVersion(value.toObject());
        if (!version)
            continue;
        if (isRejection(*version)) {
            ShownRollout &rollout = *version->rollout;
            rollout.proposedBy = std::exchange(version->by, value["rollout"_L1]["rejected_by"_L1].toString());
            rollout.proposalReason = std::exchange(version->reason, std::exchange(rollout.detail, {}));
        }
        versions << *std::move(version);
    }
    return versions;
}

VersionModel::VersionModel(QObject *parent)
    : RowModel(parent)
{
    addColumn({QT_TR_NOOP("Time"), versionTimeText, &ShownVersion::updatedAt,
               [](const ShownVersion &row) { return isRejection(row) ? causeText(row) : timeText(row.writtenAt); }});
    addColumn({QT_TR_NOOP("Resource"), versionResourceText});
    addColumn({QT_TR_NOOP("Change"), changeText});
    //: Title of a column: who made a change.
    addColumn({QT_TR_NOOP("By"), &ShownVersion::by});
    addColumn({QT_TR_NOOP("Changed keys"), versionKeysText});
    //: Title of a column: why a change was made.
    addColumn({QT_TR_NOOP("Reason"), &ShownVersion::reason});
    //: Title of a column: the short name of a version of a resource, such as 3f9c2ab.
    addColumn({QT_TR_NOOP("Version"), [](const ShownVersion &row) { return versionNameText(row.updatedAt); }});
    setRole(PathRole, [](const ShownVersion &row) { return row.path.text(); });
    setRole(StateRole, &ShownVersion::isOverwritten);
}

QString VersionModel::titleText(const ShownVersion &version)
{
    QStringList parts{versionResourceText(version), version.by, versionTimeText(version)};
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString VersionModel::causeText(const ShownVersion &version)
{
    const ShownRollout rollout = version.rollout.value_or(ShownRollout());
    const QString host = QString::fromStdString(rollout.failure.blamedPath());
    QStringList parts{host, instanceFailureText(rollout.failure), rollout.detail};
    if (isRejection(version))
        //: %1: name of a user. %2: a date and a time.
        parts = {tr("Proposed by %1 on %2").arg(rollout.proposedBy, shortTimeText(version.writtenAt)),
                 rollout.proposalReason};
    parts.removeAll(QString());
    return parts.join(u": "_s);
}

QString VersionModel::changeText(const ShownVersion &version)
{
    if (version.rollout)
        return shownRolloutText(*version.rollout);
    //: What happened to an application: the cluster has brought its previous version back.
    QString kind = version.isRevert ? tr("reverted automatically") : changeKindText(version);
    if (version.isEmergency)
        kind += u" (%1)"_s.arg(version.isUrgent ? tr("urgent rollout") : StatusTexts::tr("emergency"));
    else if (version.isUntested)
        kind += u" (%1)"_s.arg(StatusTexts::tr("untested"));
    if (version.isOverwritten)
        //: %1: what happened to a resource, such as "changed". Another user changed it at the same time and won.
        return tr("%1, but overwritten").arg(kind);
    //: %1: what happened to a resource, such as "changed". The version before is missing in the history.
    return version.followsGap ? tr("%1, after a gap").arg(kind) : kind;
}

QByteArray VersionModel::addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore)
{
    const qsizetype first = before.isEmpty() ? 0 : rowAfter(before);
    const qsizetype end = hasMore && !page.isEmpty() ? rowAfter(page.last().etag) : m_rows.size();
    const bool isConnected = end == m_rows.size() || (end > first && m_rows.at(end - 1).etag == page.last().etag);
    const qsizetype count = m_rows.size();
    if (end == count)
        m_hasOlder = hasMore && !page.isEmpty(); // Pages of newer nodes may have only events that are unknown here.
    m_rows.replace(first, end, page);
    const qsizetype next = first + page.size();
    const qsizetype kept = !isConnected && next > maxNewRows ? next : std::max({qsizetype(maxRows), count, next});
    m_hasOlder = m_hasOlder || kept < m_rows.size();
    m_rows.remove(kept, m_rows.size() - 1);
    return isConnected || next >= m_rows.size() ? QByteArray() : page.last().etag;
}

void VersionModel::clear()
{
    m_hasOlder = false;
    m_rows.clear();
}

/// Returns the first row that is older than this version.
qsizetype VersionModel::rowAfter(const QByteArray &etag) const
{
    const qsizetype row = m_rows.lowerBound({etag});
    return row < m_rows.size() && m_rows.at(row).etag == etag ? row + 1 : row;
}

QByteArray VersionModel::newestOf(const ResourcePath &path) const
{
    const auto newest = std::ranges::find(m_rows.rows(), path, &ShownVersion::path);
    return newest == m_rows.rows().end() ? QByteArray() : newest->etag;
}

bool VersionModel::matches(int row, QByteArrayView folded) const
{
    const ShownVersion &version = m_rows.at(row);
    return containsFolded(version.path.text(), folded) || containsFolded(version.by.toUtf8(), folded)
        || (version.rollout && containsFolded(version.rollout->proposedBy.toUtf8(), folded))
        || version.reason.toLower().toUtf8().contains(folded) || versionNameText(version.updatedAt).toLatin1() == folded
        || version.keys.join(u' ').toLower().toUtf8().contains(folded);
}

} // namespace nesoi
