// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/hooktexts.h"

#include "models/agetext.h"
#include "models/membertexts.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <array>
#include <cmath>

namespace nesoi
{

using State = HookModel::State;

namespace
{

struct HookLook {
    const char *symbol;
    QColor Theme::*colour;
    const char *title;
};

/// In the order of State.
constexpr std::array<HookLook, 6> hookLooks{{
    //: Title if the state of a web-hook is unknown.
    {"idle", &Theme::mutedText, QT_TRANSLATE_NOOP("HookTexts", "Deliveries")},
    //: State of a web-hook, as a title: nothing has been delivered to it yet.
    {"idle", &Theme::mutedText, QT_TRANSLATE_NOOP("HookTexts", "Idle")},
    //: State of a web-hook, as a title.
    {"good", &Theme::good, QT_TRANSLATE_NOOP("HookTexts", "Healthy")},
    //: State of a web-hook, as a title: a test was not received, and there is nothing else to send.
    {"warning", &Theme::warning, QT_TRANSLATE_NOOP("HookTexts", "Last Attempt Failed")},
    //: State of a web-hook, as a title: the last delivery failed and will be repeated.
    {"retry", &Theme::warning, QT_TRANSLATE_NOOP("HookTexts", "Retrying")},
    //: State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.
    {"error", &Theme::bad, QT_TRANSLATE_NOOP("HookTexts", "Failing")},
}};

/// Returns a sentence about the last attempt.
QString lastAttempt(const QByteArray &status)
{
    if (status == "timeout")
        return HookTexts::tr("The last attempt timed out.");
    if (status == "unreachable")
        return HookTexts::tr("The last attempt could not reach the receiver.");
    if (status == "tls")
        return HookTexts::tr("In the last attempt, the TLS connection failed or was not trusted.");
    if (status == "forbidden")
        //: The operators of a node decide where it may send notifications.
        return HookTexts::tr("In the last attempt, the node was not allowed to send to this address.");
    if (status == "storage")
        return HookTexts::tr("The last attempt sent nothing, because the leader could not write to its disk.");
    //: %1: an HTTP status, such as 503.
    return HookTexts::tr("The last response had status %1.").arg(QString::fromLatin1(status));
}

/// Returns what to do after a response with this HTTP status, which is not 2xx.
QString adviceForStatus(int status)
{
    if (status >= 300 && status < 400)
        return HookTexts::tr("Redirects are not followed. Enter the new address of the receiver.");
    if (status == 401 || status == 403)
        return HookTexts::tr("The receiver requires a signature or a password. Compare the secret with the one that "
                             "the receiver uses, or add a user and a password to the address.");
    if (status == 404 || status == 405 || status == 410)
        return HookTexts::tr("The receiver responds, but not at this address. Correct the path in the address.");
    return HookTexts::tr("The receiver was reached, but reported an error. Check its response below, and its log.");
}

QString nextTry(qint64 time, qint64 now)
{
    const double seconds = std::ceil(static_cast<double>(time - now) / 1e6);
    if (seconds < 1)
        return HookTexts::tr("The next attempt is about to start.");
    //: When a notification is sent again. %1: a duration, such as "8 s".
    return HookTexts::tr("Next attempt in %1.")
        .arg(durationText(seconds < 120 ? seconds : std::ceil(seconds / 60) * 60));
}

} // namespace

QIcon HookTexts::icon(State state)
{
    return symbol(QString::fromLatin1(hookLooks.at(static_cast<size_t>(state)).symbol), colour(state));
}

QColor HookTexts::colour(State state)
{
    return Theme::current().*hookLooks.at(static_cast<size_t>(state)).colour;
}

QString HookTexts::title(State state)
{
    return tr(hookLooks.at(static_cast<size_t>(state)).title);
}

QString HookTexts::description(const HookRow &row, qint64 now)
{
    QStringList description;
    //: How many deliveries to a web-hook have failed in a row.
    const QString failures = tr("%Ln attempt(s) in a row have failed.", nullptr, row.failures);
    switch (HookModel::stateOf(row)) {
    case State::Unknown:
        break;
    case State::Idle:
        description << tr("Nothing has been sent to this web-hook yet.");
        break;
    case State::Healthy:
        description
            << tr("The last notification was received %1.", "%1 is how long ago").arg(ageText(row.lastDelivery, now))
            << lastAttempt(row.lastStatus);
        break;
    case State::LastFailed:
        description << lastAttempt(row.lastStatus) << tr("No notification is pending.");
        break;
    case State::Retrying:
        description << failures << lastAttempt(row.lastStatus);
        if (row.nextTry > 0)
            description << nextTry(row.nextTry, now);
        break;
    case State::Failing:
        //: %1: the resource that a web-hook watches, such as "/app/shop".
        description << tr("Deliveries have stopped until %1 changes or a test succeeds.")
                           .arg(MemberTexts::isolated(QString::fromLatin1(row.resourcePath().subject().text())))
                    << failures << lastAttempt(row.lastStatus);
        break;
    }
    return description.join(u' ');
}

QString HookTexts::advice(const HookRow &row)
{
    const QByteArray &status = row.lastStatus;
    if (status.isEmpty() || status.startsWith('2'))
        return {};
    if (status == "timeout")
        return tr("The receiver must respond first and do slow work afterwards. If it already does, a firewall may be "
                  "dropping the requests.");
    if (status == "unreachable")
        return tr("Check that the receiver is running, that the host and port in its address are correct, and that no "
                  "firewall blocks the nodes from reaching it.");
    if (status == "tls")
        return tr("The receiver needs a certificate for its host name, issued by a CA that the nodes trust.");
    if (status == "forbidden")
        return tr("Choose another receiver, or allow this one with the --hook-allow option of the nodes.");
    if (status == "storage")
        return tr("Free up space on the leader's disk. See its log for details.");
    return adviceForStatus(status.toInt());
}

} // namespace nesoi
