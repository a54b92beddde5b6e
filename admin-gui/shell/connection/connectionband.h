// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <QColor>
#include <QWidget>

class QDialog;

namespace nesoi
{

/// A band with the name and the colour of a cluster, so that users see which one they change. It also says if the
/// connection is read-only.
class ConnectionBand : public QWidget
{
    Q_OBJECT

public:
    explicit ConnectionBand(QWidget *parent = nullptr);

    void setState(const ShownConnection &state);
    [[nodiscard]] QSize sizeHint() const override;

    /// Returns whether the user has marked this connection, so that its window and its dialogs need a band.
    [[nodiscard]] static bool isNeeded(const ShownConnection &state);
    /// Adds a band to the top of a dialog if it is needed. The dialog must have a layout.
    static void addTo(QDialog &dialog, const ShownConnection &state);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString hint() const;
    void refresh();

    ShownConnection m_state;
};

/// Returns the background for white text. It is the same in all themes, so that users recognize it. Invalid if the
/// connection has no colour.
[[nodiscard]] QColor backgroundOf(Connection::Colour colour);

} // namespace nesoi
