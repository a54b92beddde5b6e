// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/hookmodel.h"

#include "common/files/masking/secrets.h"

#include <QLocale>

namespace nesoi
{

HookModel::HookModel(const SortedTable<HookRow> &table, QObject *parent)
    : RowModel(table, parent)
{
    const auto name = [](const HookRow &row) { return row.path.sliced(row.path.lastIndexOf('/') + 1); };
    //: Title of a column: the resource that a web-hook watches, "/app/shop".
    addColumn({QT_TR_NOOP("Watches"), subjectText});
    //: Title of a column: the name of a web-hook.
    addColumn({QT_TR_NOOP("Web-hook"), [=](const HookRow &row) { return QString::fromLatin1(name(row)); }});
    //: Title of a column: the URL to which a web-hook's notifications are sent.
    addColumn({QT_TR_NOOP("Endpoint"), [](const HookRow &row) {
                   return QString::fromStdString(maskSecretsInText(row.endpoint.toStdString()));
               }});
    //: Title of a column: the delivery state of a web-hook, such as "healthy" or "retrying".
    addColumn({.title = QT_TR_NOOP("State"),
               .text = statusText,
               .sortKey = [](const HookRow &row) { return -static_cast<int>(stateOf(row)); }, // Problems come first.
               .toolTip = statusToolTip});
    //: Title of a column: how many deliveries in a row have failed.
    addColumn(
        {.title = QT_TR_NOOP("Failures"),
         .text = [](const HookRow &row) { return row.failures > 0 ? QLocale().toString(row.failures) : QString(); },
         .sortKey = &HookRow::failures,
         .isNumber = true});
    //: Title of a column: when the last notification was sent to a web-hook.
    addAgeColumn(QT_TR_NOOP("Last delivery"), &HookRow::lastDelivery);
    setRole(PathRole, &HookRow::path);
    setRole(StateRole, [](const HookRow &row) { return static_cast<int>(stateOf(row)); });
}

QString HookModel::subjectText(const HookRow &row)
{
    const ResourcePath path = row.resourcePath();
    const auto prefix = path.coveredPrefix();
    return QString::fromLatin1(prefix ? QByteArray("/app/" + *prefix + '*') : path.subject().text());
}

HookModel::State HookModel::stateOf(const HookRow &row)
{
    if (!row.isRead)
        return State::Unknown;
    if (row.isFailing)
        return State::Failing;
    if (row.failures > 0)
        return State::Retrying;
    if (row.lastStatus.isEmpty())
        return State::Idle;
    return row.lastStatus.startsWith('2') ? State::Healthy : State::LastFailed;
}

QString HookModel::statusText(const HookRow &row)
{
    switch (stateOf(row)) {
    case State::Unknown:
        return {};
    case State::Idle:
        //: State of a web-hook: no notification was sent to it yet.
        return tr("idle");
    case State::Healthy:
        //: State of a web-hook: the last notification was received.
        return tr("healthy");
    case State::LastFailed:
        //: State of a web-hook: the last attempt, a test, failed, and no other notification is pending.
        return tr("last failed");
    case State::Retrying:
        //: State of a web-hook: the last delivery failed and will be repeated.
        return tr("retrying");
    case State::Failing:
        //: State of a web-hook: deliveries failed for too long, and have stopped.
        return tr("failing");
    }
    return {};
}

QString HookModel::statusToolTip(const HookRow &row)
{
    if (row.lastStatus.isEmpty())
        return statusText(row);
    //: Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as "timeout".
    const QString last = tr("Last response: %1.").arg(QString::fromLatin1(row.lastStatus));
    //: When a delivery to a web-hook will be repeated: %1 is a date and time.
    return row.nextTry > 0 ? last + u'\n' + tr("Next attempt: %1.").arg(timeText(row.nextTry)) : last;
}

bool HookModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(at(row).path, folded) || containsFolded(at(row).endpoint, folded)
        || (folded.startsWith('/') && containsFolded(subjectText(at(row)).toLatin1(), folded));
}

} // namespace nesoi
