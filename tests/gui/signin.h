// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/signindialog.h"
#include "keyfile.h"
#include "pagewindow.h"
#include "resource/token.h"
#include "restclient.h"

#include <QCheckBox>
#include <QDateTime>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>

#include <algorithm>
#include <chrono>

namespace nesoi
{

/// Waits for the dialog that asks for a token, enters one, and clicks "Sign In". Returns when the token is accepted or
/// refused.
[[nodiscard]] inline bool enterToken(const QWidget &window, const QByteArray &token, bool remember = false)
{
    const QPointer<SignInDialog> dialog = openDialog<SignInDialog>(window);
    if (!dialog)
        return false;
    dialog->findChild<QLineEdit *>(QStringLiteral("token"))->setText(QString::fromUtf8(token));
    if (remember)
        dialog->findChild<QCheckBox *>(QStringLiteral("remember"))->click();
    const auto signIn = [&dialog] { return click(*dialog, QStringLiteral("signIn")); };
    return signIn() && waitFor([&] {
               if (!dialog || dialog->isHidden())
                   return true;
               const auto *problem = dialog->findChild<QLabel *>(QStringLiteral("problem"));
               const bool isRepeated = problem->text().contains(u"in time") && signIn(); // The machine has stalled.
               return !isRepeated && problem->isVisible();
           });
}

[[nodiscard]] inline QByteArray adminField(const KeyFile &key)
{
    return "Authorization: Bearer " + key.adminToken() + "\r\n";
}

/// Creates a token on a node and returns its secret. rules: the member `allow`.
inline QByteArray createToken(quint16 port, const KeyFile &key, const QByteArray &name, const QByteArray &rules)
{
    const QByteArray body = R"({"name": ")" + name + R"(", "allow": )" + rules + '}';
    return jsonOf(RestClient(port).put("/tokens/" + name, body, adminField(key))).value(u"token").toString().toLatin1();
}

/// Returns the document of a token that may write everything. lifetime: negative if it has expired.
[[nodiscard]] inline QByteArray expiringTokenBody(const QByteArray &name, std::chrono::seconds lifetime)
{
    const QByteArray expires = printExpiry((QDateTime::currentSecsSinceEpoch() + lifetime.count()) * 1'000'000);
    return R"({"name": ")" + name + R"(", "allow": {"/": "write"}, "expires": ")" + expires + "\"}";
}

/// Returns whether a visible label contains this text.
[[nodiscard]] inline bool showsText(const QWidget &within, const QString &part)
{
    return std::ranges::any_of(within.findChildren<QLabel *>(), [&part](const QLabel *label) {
        return label->isVisible() && label->text().contains(part);
    });
}

} // namespace nesoi
