// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QObject>

namespace nesoi
{

/// While it exists, labels show their text as it is, unless their format is set to Qt::RichText. Otherwise Qt would
/// render what looks like HTML, also in its own labels: tool tips, message boxes and input dialogs.
class PlainLabels : public QObject
{
public:
    explicit PlainLabels(QObject *parent = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

/// While it exists, no window or dialog opens larger than its screen.
class ScreenFit : public QObject
{
public:
    explicit ScreenFit(QObject *parent = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace nesoi
