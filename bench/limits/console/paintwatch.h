// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QObject>
#include <QWidget>

#include <functional>
#include <optional>

namespace nesoi
{

/// Measures how long a window takes to show something.
class PaintWatch : public QObject
{
    Q_OBJECT

public:
    struct Times {
        double wallMs = 0;
        double threadMs = 0; ///< Processor time of the window's thread.
    };

    explicit PaintWatch(QWidget &window);

    /// Calls action() and processes events until isDone() returns true and everything is painted. Returns the time from
    /// the call to the last paint event. Returns nothing if this takes too long.
    std::optional<Times> measure(
        const std::function<void()> &action, const std::function<bool()> &isDone = [] { return true; });

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget &m_window;
    std::function<bool()> m_isDone; ///< Null if nothing is being measured.
    qsizetype m_paints = 0; ///< Number of paint events in the window while m_isDone returns true.
};

} // namespace nesoi
