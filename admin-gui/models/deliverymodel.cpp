// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/deliverymodel.h"

#include <QLocale>

#include <algorithm>

namespace nesoi
{

namespace
{

QString nameOf(const QByteArray &node, const ClusterStatus &cluster)
{
    const auto member = std::ranges::find(cluster.members, node, &MemberStatus::id);
    return member == cluster.members.end() ? QString::fromLatin1(node) : member->address;
}

} // namespace

DeliveryModel::DeliveryModel(QObject *parent)
    : RowModel(parent)
{
    using Row = DeliveryRow;
    const auto details = [](const Row &row) { return (reasonText(row) + u'\n' + row.response).trimmed(); };
    //: Title of a column: when a notification was sent to a web-hook.
    addColumn({.title = QT_TR_NOOP("Sent"),
               .text = [](const Row &row) { return ageText(row.at, nowMicroseconds()); },
               .toolTip = [](const Row &row) -> QString { return timeText(row.at) + u'\n' + row.sender; },
               .isAge = true});
    //: Title of a column: whether a notification was received, and if not, why.
    addColumn({.title = QT_TR_NOOP("Outcome"),
               .text = [](const Row &row) { return outcomeText(row.outcome); },
               .toolTip = details});
    //: Title of a column: the HTTP status code of the receiver's response, such as 200.
    addColumn({.title = QT_TR_NOOP("Status"),
               .text = [](const Row &row) { return row.status > 0 ? QString::number(row.status) : QString(); },
               .toolTip = details,
               .isNumber = true});
    //: Title of a column: how long a delivery took.
    addColumn({.title = QT_TR_NOOP("Duration"),
               .text = [](const Row &row) { return durationText(row.durationMs); },
               .isNumber = true});
    //: Title of a column: why a web-hook was notified: "change" or "test".
    addColumn({QT_TR_NOOP("Cause"), [](const Row &row) {
                   //: Why a web-hook was notified: a user asked for a test.
                   return row.isTest ? tr("test")
                                     //: Why a web-hook was notified: the resource that it watches has changed.
                                     : tr("change");
               }});
    setRole(PathRole, &Row::id);
    setRole(StateRole, &Row::isReceived);
}

void DeliveryModel::setAttempts(const QList<DeliveryAttempt> &attempts, const ClusterStatus &cluster)
{
    QList<DeliveryRow> fresh;
    for (const DeliveryAttempt &attempt : attempts)
        fresh.append({attempt, nameOf(attempt.node, cluster)});
    std::ranges::sort(fresh, {}, &DeliveryRow::key);
    const auto [first, last] = std::ranges::unique(fresh, {}, &DeliveryRow::key);
    fresh.erase(first, last);
    m_rows.replace(0, m_rows.size(), std::move(fresh));
}

QString DeliveryModel::reasonText(const DeliveryAttempt &attempt)
{
    // Only the node's sentence says where a redirect leads, or which step has taken too long.
    if (attempt.status / 100 == 3 && !attempt.reason.isEmpty())
        return attempt.reason;
    if (attempt.outcome == "refused" && attempt.status > 0)
        //: %1: an HTTP status, such as 503.
        return tr("The receiver responded with status %1.").arg(attempt.status);
    if (attempt.outcome == "timeout"
        && (attempt.reason.isEmpty() || attempt.reason.contains(u"did not respond within")))
        //: %1: a duration, such as "10.0 s".
        return tr("The receiver did not respond within %1.").arg(durationText(attempt.durationMs));
    return attempt.reason;
}

QString DeliveryModel::outcomeText(const QByteArray &outcome)
{
    if (outcome == "received")
        //: Outcome of a delivery to a web-hook.
        return tr("received");
    if (outcome == "refused")
        //: Outcome of a delivery to a web-hook: the receiver responded, but with an error status.
        return tr("refused");
    if (outcome == "timeout")
        //: Outcome of a delivery to a web-hook: the receiver did not respond in time.
        return tr("timeout");
    if (outcome == "unreachable")
        //: Outcome of a delivery to a web-hook: the receiver could not be reached.
        return tr("unreachable");
    if (outcome == "tls")
        //: Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.
        return tr("TLS failed");
    if (outcome == "forbidden")
        //: Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.
        return tr("forbidden");
    return QString::fromLatin1(outcome); // An outcome that only newer nodes know.
}

QString DeliveryModel::durationText(double milliseconds)
{
    const QLocale locale;
    if (milliseconds < 1000)
        //: A number of milliseconds.
        return tr("%1 ms").arg(locale.toString(milliseconds, 'f', milliseconds < 10 ? 1 : 0));
    //: A number of seconds.
    return tr("%1 s").arg(locale.toString(milliseconds / 1000, 'f', 1));
}

} // namespace nesoi
