// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/menus/windowmenus.h"
#include "shell/window/page.h"

#include <QAction>
#include <QList>

#include <functional>

namespace nesoi
{

/// A page of the console, and the entries that it adds to the window's menus.
struct ConsolePage {
    struct Entry {
        WindowMenus::Menu menu;
        QAction *action; ///< Owned by the page.
        bool isGlobal = false; ///< Available on all pages. Otherwise only while this page is shown.
    };

    Page page;
    QList<Entry> entries{};
    /// Opens the dialog for a new resource on this page. Null if nothing can be created there. selection: see
    /// PageContext::create.
    std::function<void(const QString &selection)> create{};
};

} // namespace nesoi
