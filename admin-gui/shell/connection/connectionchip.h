// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"
#include "shell/look/enterbutton.h"

namespace nesoi
{

/// A button that shows the current cluster, its node and the state of the connection. A click lets the user choose
/// another connection.
class ConnectionChip : public EnterButton
{
    Q_OBJECT

public:
    explicit ConnectionChip(QWidget *parent = nullptr);

    void setState(const ShownConnection &state);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QString phaseText() const;
    [[nodiscard]] QString secondLine() const;
    void refresh();

    ShownConnection m_state;
};

} // namespace nesoi
