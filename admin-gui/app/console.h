// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/comparisons.h"
#include "app/connectioncontrol.h"
#include "app/resourcecommands.h"
#include "client/catalog/catalog.h"
#include "client/catalog/rejectionwatch.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/drafts.h"
#include "editing/resource/draftstore.h"
#include "editing/resource/savewatch.h"
#include "editing/resource/unsavedguard.h"
#include "shell/window/mainwindow.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <unordered_map>

namespace nesoi
{

/// The whole console: the window with its pages, the client and the catalog. Only this class knows all parts and
/// connects them.
class Console : public QObject
{
    Q_OBJECT

public:
    /// All arguments must outlive the console.
    Console(QSettings &settings, Appearance &appearance, LanguageSwitch &languageSwitch);
    ~Console() override;

    [[nodiscard]] MainWindow &window() { return m_window; }
    [[nodiscard]] ClusterClient &client() { return m_client; }
    [[nodiscard]] const Catalog &catalog() const { return m_catalog; }

private:
    void addPages();
    template <typename Widget>
    void add(const QString &id, Widget *widget, const std::function<QString()> &title);
    void showBadges();
    void followLoading();
    void showLoading();
    void restoreDrafts(const Connection &connection);

    // The order matters: later members use earlier ones.
    ClusterClient m_client;
    Catalog m_catalog{m_client};
    Drafts m_drafts;
    DraftStore m_draftStore;
    std::vector<std::unique_ptr<CommandSource>> m_commands;
    MainWindow m_window;
    UnsavedGuard m_unsaved{m_window, m_drafts};
    SaveWatch m_saves{{m_client, m_catalog, m_window.banners(), {}, &m_drafts},
                      [this](const Place &place) { m_window.open(place); }};
    ConnectionControl m_control;
    Comparisons m_comparisons;
    RejectionWatch m_rejections{m_client, m_catalog};
    QTimer m_loadingTimer; ///< Runs while the catalog is being read.
    /// Functions that create a resource. Keys are the ids of the pages.
    std::unordered_map<QString, std::function<void(const QString &selection)>> m_creators{};
};

} // namespace nesoi
