// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <chrono>

namespace nesoi
{

/// Texts about members in the user's language. The map and the tables share them.
class MemberTexts
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::MemberTexts)

public:
    /// Returns a text such as "suspect".
    [[nodiscard]] static QString state(MemberStatus::State state);
    [[nodiscard]] static QString leader(); ///< Returns "leader".
    /// Returns "connected here", the mark of the member to which the console is connected.
    [[nodiscard]] static QString entry();
    /// Returns "voter", "outgoing voter" or an empty text.
    [[nodiscard]] static QString vote(const MemberStatus &member, const ClusterStatus &cluster);
    /// Returns a sentence that says who counts towards the majority. It is empty if that is unknown.
    [[nodiscard]] static QString voters(const ClusterStatus &cluster);
    /// Returns those of leader(), vote() and entry() that apply to a member.
    [[nodiscard]] static QStringList roles(const MemberStatus &member, const ClusterStatus &cluster);
    /// Returns whether the member has all data: "up to date", "lags by 75 s" or "lag unknown". Returns nothing for a
    /// member that is dead or has left.
    [[nodiscard]] static QString freshness(const MemberStatus &member, Comparison comparison,
                                           const QLocale &locale = {});
    [[nodiscard]] static QString age(std::chrono::seconds age); ///< Returns a text such as "3 minutes".

    /// Isolates an address, so that it is shown correctly in texts that are written from right to left.
    [[nodiscard]] static QString isolated(const QString &address);

    /// Returns the address of a member with its state, its roles and its lag.
    [[nodiscard]] static QString sentence(const MemberStatus &member, const ClusterStatus &cluster,
                                          const QLocale &locale = {});
};

} // namespace nesoi
