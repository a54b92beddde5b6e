// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QVBoxLayout>
#include <QWidget>

namespace nesoi
{

/// Offers what to do with an empty cluster, each with a button and a command to copy.
class FirstSteps : public QWidget
{
    Q_OBJECT

public:
    FirstSteps(const PageContext &context, QWidget *parent); ///< context: must outlive this object.

private:
    void addStep(const QString &page, const QString &action, const std::function<QStringList()> &texts);

    const PageContext &m_context;
    QVBoxLayout *m_steps;
};

} // namespace nesoi
