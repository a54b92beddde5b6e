// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/hostmodel.h"

#include "common/files/masking/secrets.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <iterator>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Converts {"admin": "http://h:1/"} to "admin: http://h:1/", with passwords masked. Returns one text per endpoint.
QStringList endpointTexts(const QByteArray &endpoints)
{
    const QJsonObject object = QJsonDocument::fromJson(endpoints).object();
    QStringList texts;
    for (auto endpoint = object.begin(); endpoint != object.end(); ++endpoint) {
        const QString uri = QString::fromStdString(maskSecretsInText(endpoint.value().toString().toStdString()));
        texts.append(uri.startsWith(endpoint.key() + "://"_L1) ? uri : QString(endpoint.key() + ": "_L1 + uri));
    }
    return texts;
}

QString usedVersionsText(const HostRow &row)
{
    QStringList texts;
    for (const ApplicationUse &use : row.uses) {
        const QString text = QString::fromLatin1(use.application) + u": "_s + versionNameText(use.version);
        //: About a host. %1: such as "shop: 3f9c2ab"; %2: the name of a later version.
        texts << (use.refusedVersion > use.version
                      ? HostModel::tr("%1 (refused %2)").arg(text, versionNameText(use.refusedVersion))
                      : text);
    }
    return texts.join(u"; "_s);
}

QString usedVersionsToolTip(const QList<ApplicationUse> &uses)
{
    const auto origin = [](qint64 version) { return u"%1 (%2)"_s.arg(timeText(version), versionNameText(version)); };
    QStringList lines;
    for (const ApplicationUse &use : uses) {
        const QString name = QString::fromLatin1(use.application);
        if (use.version != 0)
            //: About a host. %1: name of an application; %2: date and time.
            lines << HostModel::tr("It uses the version of %1 from %2.").arg(name, origin(use.version));
        if (use.refusedVersion != 0)
            //: About a host. %1: name of an application; %2: date and time.
            lines << HostModel::tr("It has refused the version of %1 from %2.").arg(name, origin(use.refusedVersion))
                  << instanceFailureText(use.refusal);
    }
    return lines.join(u'\n');
}

HostModel::State livenessOf(const HostRow &row)
{
    if (!row.isRead)
        return HostModel::State::Unknown;
    if (row.isOutOfService)
        return HostModel::State::OutOfService;
    if (row.isHeld)
        return HostModel::State::Held;
    return row.isAlive ? HostModel::State::Alive : HostModel::State::Expired;
}

QString livenessText(const HostRow &row)
{
    if (!row.isRead)
        return {};
    if (row.isOutOfService)
        //: State of a host: a user has hidden it from clients, for example to repair it.
        return HostModel::tr("out of service");
    if (row.isHeld)
        //: State of a host: it has expired, but clients still get it, because its service has too few live hosts.
        return HostModel::tr("held by the floor");
    //: State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.
    return row.isAlive ? HostModel::tr("alive")
                       //: State of a host: its last heartbeat is longer ago than its lifetime (TTL).
                       : HostModel::tr("expired");
}

QString masterClaimText(const HostRow &row)
{
    if (row.isTrustedMaster)
        //: Of a host: it is the master of its service.
        return HostModel::tr("master");
    //: Of a host: it says that it is the master, but another host has said so more recently.
    return row.isMaster ? HostModel::tr("outdated") : QString();
}

QString masterClaimToolTip(const HostRow &row)
{
    return row.isMaster && !row.isTrustedMaster ? HostModel::tr(
               "This host claims to be the master, but another host made that claim later. Clients use the other host.")
                                                : masterClaimText(row);
}

} // namespace

HostModel::HostModel(const SortedTable<HostRow> &table, QObject *parent)
    : RowModel(parent)
    , m_hosts(table)
{
    addColumns();
    connect(&table, &TableSignals::inserted, this, &HostModel::updateRows);
    connect(&table, &TableSignals::changed, this, &HostModel::updateRows);
    connect(&table, &TableSignals::aboutToRemove, this, &HostModel::removeHosts);
}

void HostModel::addColumns()
{
    using Row = HostRow;
    const auto state = [](const Row &row) { return static_cast<int>(livenessOf(row)); };
    //: Title of a column: the name of a host of a service.
    addColumn({QT_TR_NOOP("Host"), [](const Row &row) { return QString::fromLatin1(row.name); }});
    //: Title of a column: whether a host is alive or expired.
    addColumn({QT_TR_NOOP("State"), livenessText, state, [](const Row &row) {
                   return row.reason.isEmpty() ? livenessText(row) : QString::fromUtf8(row.reason);
               }});
    //: Title of a column: the URLs of a host.
    addColumn({.title = QT_TR_NOOP("Endpoints"),
               .text = [](const Row &row) { return endpointTexts(row.endpoints).join(u", "_s); },
               .toolTip = [](const Row &row) { return endpointTexts(row.endpoints).join(u'\n'); }});
    //: Title of a column: whether the host is the master.
    addColumn({QT_TR_NOOP("Master"), masterClaimText,
               [](const Row &row) { return row.isTrustedMaster ? 0 : (row.isMaster ? 1 : 2); }, masterClaimToolTip});
    //: Title of a column: how long a host stays alive without a heartbeat (time to live).
    addColumn({.title = QT_TR_NOOP("TTL"),
               .text = [](const Row &row) { return row.ttl > 0 ? durationText(row.ttl) : QString(); },
               .sortKey = &Row::ttl,
               .isNumber = true});
    //: Title of a column: which versions of which applications a host uses, such as "shop: 3f9c2ab".
    addColumn({.title = QT_TR_NOOP("Configuration"), .text = usedVersionsText, .toolTip = [](const Row &row) {
                   return usedVersionsToolTip(row.uses);
               }});
    //: Title of a column: when the host was last changed or sent its last heartbeat.
    addAgeColumn(QT_TR_NOOP("Updated"), &Row::updatedAt);
    //: Title of a column: the service to which a host belongs.
    addColumn({QT_TR_NOOP("Service"), [](const Row &row) { return QString::fromLatin1(row.service); }});
    //: Title of a column: the labels of a host, such as "canary".
    addColumn({QT_TR_NOOP("Labels"), [](const Row &row) { return QString::fromUtf8(row.labels.join(", ")); }});
    setRole(PathRole, [](const Row &row) { return row.path().text(); });
    setRole(StateRole, state);
}

void HostModel::setScope(const Scope &scope)
{
    if (scope == m_scope)
        return;
    m_rows.clear();
    m_scope = scope;
    if (m_hosts.size() > 0)
        updateRows(0, m_hosts.size() - 1);
}

bool HostModel::isShown(const HostRow &row) const
{
    return m_scope.isExpired ? row.isExpired() : row.service == m_scope.service;
}

void HostModel::updateRows(qsizetype first, qsizetype last)
{
    QList<HostRow> shown;
    std::copy_if(m_hosts.rows().begin() + first, m_hosts.rows().begin() + last + 1, std::back_inserter(shown),
                 [this](const HostRow &row) { return isShown(row); });
    // Both tables have the same order.
    m_rows.replace(m_rows.lowerBound(m_hosts.at(first).key()), upperBound(m_rows, m_hosts.at(last).key()),
                   std::move(shown));
}

void HostModel::removeHosts(qsizetype first, qsizetype last)
{
    m_rows.remove(m_rows.lowerBound(m_hosts.at(first).key()), upperBound(m_rows, m_hosts.at(last).key()) - 1);
}

bool HostModel::matches(int row, QByteArrayView folded) const
{
    const HostRow &host = m_rows.at(row);
    return containsFolded(host.name, folded) || containsFolded(host.endpoints, folded)
        || containsFolded(host.labels.join(' '), folded)
        || (m_scope.service.isEmpty() && containsFolded(host.service, folded));
}

QString instanceFailureText(const RolloutHost &failure)
{
    const QString code = failure.exitCode ? QString::number(*failure.exitCode) : QString();
    const QString detail = QString::fromStdString(failure.detail);
    const auto withDetail = [&detail](const QString &text) { return QString(text + u' ' + detail).trimmed(); };
    switch (failure.cause.row().kind) {
    case HostCause::Verify:
        return code.isEmpty() ? HostModel::tr("Its --verify command did not accept the change.")
                              : HostModel::tr("Its --verify command refused the change with exit code %1.").arg(code);
    case HostCause::Exit:
        return code.isEmpty() ? HostModel::tr("Its program cannot be started with the change.")
                              : HostModel::tr("Its program exited with code %1 after the change.").arg(code);
    case HostCause::Check:
        //: The health check of an instance.
        return HostModel::tr("Its health check has failed since the change.");
    case HostCause::Write:
        return withDetail(HostModel::tr("It cannot write the new file."));
    case HostCause::Template:
        return withDetail(HostModel::tr("Its template cannot be rendered with the change."));
    case HostCause::Secret:
        return withDetail(HostModel::tr("It cannot get a secret, or cannot write it into the file."));
    case HostCause::Patch:
        return withDetail(HostModel::tr("Its patches cannot be applied together."));
    case HostCause::Reload:
        return HostModel::tr("Its --reload or --restart command failed with the change.");
    case HostCause::Expired:
        return HostModel::tr("It expired after the change.");
    case HostCause::Metric:
        //: %1: English text with the name of a metric, its value and its limit.
        return HostModel::tr("A metric exceeded its limit: %1").arg(detail);
    case HostCause::NoData:
        //: %1: English text that says why.
        return HostModel::tr("A metric had no value: %1").arg(detail);
    case HostCause::Invalid:
        //: %1: English text that says why.
        return HostModel::tr("The change can no longer be stored: %1").arg(detail);
    case HostCause::SiteLost:
        //: A site is a data centre, for example. %1: English text that names it.
        return HostModel::tr("A site was lost: %1").arg(detail);
    case HostCause::Restarts:
        return HostModel::tr("It has restarted repeatedly since the change.");
    case HostCause::Ended:
        return HostModel::tr("It exited and did not register again in time.");
    case HostCause::Silent:
        return HostModel::tr("It did not become healthy in time after the change.");
    default: // A later release may have more causes.
        return detail.isEmpty() ? QString::fromStdString(failure.cause.name()) : detail;
    }
}

} // namespace nesoi
