// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"
#include "editing/plan/plan.h"

#include <QCoreApplication>

namespace nesoi
{

/// Says what the items of a plan do to running programs, and what the user may not expect.
class PlanEffects
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::PlanEffects)

public:
    PlanEffects() = default;
    /// Takes the live hosts that use the applications of these items.
    PlanEffects(const PlanTarget &target, const Plan &plan, const QList<PlanItem> &items);
    /// Names the instances that the chosen items affect. Empty if these are no applications.
    [[nodiscard]] QString instancesText(const QList<PlanItem> &items) const;
    [[nodiscard]] QStringList patchTexts(const PlanItem &item) const; ///< Says which host gets which patch of `for`.
    [[nodiscard]] QStringList warningsOf(const PlanItem &item) const;
    [[nodiscard]] QByteArrayList labels() const; ///< Of all instances, sorted.
    [[nodiscard]] static QString refusedBaseText();

private:
    struct Instances;

    [[nodiscard]] QStringList patchWarnings(const PlanItem &item) const;
    void addInstances(const PlanItem &item, Instances &found) const;

    QHash<QByteArray, QList<HostRow>> m_instances; ///< By the name of their application.
    std::function<bool(const HostRow &)> m_reaches;
    bool m_hasUnhealthy = false; ///< The status suspects an application. Its unhealthy instances may have no hosts.
    QString m_gap; ///< Why there may be other instances. Empty: all are known.
};

/// Joins the first of these texts, and says how many are left out.
[[nodiscard]] QString joinFirst(const QStringList &texts, const QString &separator, qsizetype max);

} // namespace nesoi
