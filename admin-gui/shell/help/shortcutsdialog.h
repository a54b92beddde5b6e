// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/dialog.h"

class QMenuBar;

namespace nesoi
{

/// Lists the keyboard shortcuts of all visible menu entries.
class ShortcutsDialog : public Dialog
{
    Q_OBJECT

public:
    explicit ShortcutsDialog(const QMenuBar &menuBar, QWidget *parent = nullptr);
};

} // namespace nesoi
