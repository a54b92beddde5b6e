// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/menus/windowmenus.h"
#include "shell/window/navigator.h"

#include <functional>

namespace nesoi
{

class BannerStack;
class Catalog;
class ClusterClient;
class Drafts;
class ResourcePath;

/// The parts of the console that a page uses. The objects that it refers to outlive the pages.
struct PageContext {
    ClusterClient &client;
    Catalog &catalog;
    Drafts &drafts;
    BannerStack &banners; ///< Shows errors and confirmations.
    std::function<void(const Place &)> open; ///< Shows another place, as a link does.
    /// Shows the page and opens its dialog for a new resource. selection: path of a resource that the new one is for.
    std::function<void(const Place &place)> create;
    std::function<void(const Place &)> visit; ///< Adds a place on the current page to the history.
    /// Compares the resources whose path contains this text with those of another cluster, which the user chooses.
    std::function<void(const QString &path)> compare;
    /// Returns the title of the current connection, as the window shows it.
    std::function<QString()> connectionName = [] { return QString(); };
    /// Compares two applications, or one with another that the user chooses.
    std::function<void(const QList<ResourcePath> &)> compareApplications{};
};

/// An entry that a page adds to the window's menus.
struct PageEntry {
    WindowMenus::Menu menu;
    QAction *action; ///< Owned by the page.
    bool isGlobal = false; ///< Available on all pages. Otherwise only while this page is shown.
};

} // namespace nesoi
