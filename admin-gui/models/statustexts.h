// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"

#include <QCoreApplication>
#include <QString>

namespace nesoi
{

/// Says in the user's language what GET /status reports. For types, situations and reasons of a later release, it
/// returns the node's English sentences.
class StatusTexts
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::StatusTexts)

public:
    struct Description {
        QString summary; ///< It does not name the subject.
        QString nextStep;
        QString label{}; ///< A word or two for the lists of applications and services.
    };

    [[nodiscard]] static QString subject(const AttentionEntry &entry); ///< Returns a path, or a node's address.
    [[nodiscard]] static Description describe(const AttentionEntry &entry);
    /// Returns a sentence about the state of an application or a service.
    [[nodiscard]] static QString state(const AttentionReport &report, const QByteArray &path);
    /// Returns why entries may be missing. Empty: the report is complete and current.
    [[nodiscard]] static QString caveat(const AttentionReport &report);
    /// Returns what to do after a rollback for which HostCause::mayBeSlowStart().
    [[nodiscard]] static QString slowStartAdvice();

private:
    [[nodiscard]] static Description describeType(StatusType type, const QJsonObject &object);
    [[nodiscard]] static Description describeSituation(StatusSituation situation, const QJsonObject &object,
                                                       const Description &usual);
    [[nodiscard]] static Description withOwnDetails(const AttentionEntry &entry, const Description &usual);
    [[nodiscard]] static QString changeText(const QJsonObject &object);
    [[nodiscard]] static QString actionText(const QJsonObject &object);
    [[nodiscard]] static QString gapText(const AttentionReport::Gap &gap);
};

} // namespace nesoi
