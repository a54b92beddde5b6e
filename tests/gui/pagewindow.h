// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"
#include "editing/pagecontext.h"
#include "editing/resource/drafts.h"
#include "nodeprocess.h"
#include "restclient.h"
#include "waitfor.h"

#include <QDialog>
#include <QPushButton>
#include <QVBoxLayout>
#include <QWidget>
#include <QtTest>

#include <optional>

namespace nesoi
{

class KeyFile;
class RejectingProxy;

/// The environment of a page in the console: a real node, a client and the catalog of its cluster, banners and a
/// window.
class PageWindow
{
public:
    PageWindow();
    ~PageWindow();

    /// Starts the node and connects to it.
    [[nodiscard]] bool start(const QStringList &options = {});
    /// Connects to the node without a token.
    [[nodiscard]] bool connect();
    /// Starts the node with a new cluster key, and connects to it as its administrator.
    [[nodiscard]] bool startWithKey(KeyFile &key);
    /// Connects to the node through a proxy.
    [[nodiscard]] bool connectThrough(const RejectingProxy &proxy);
    [[nodiscard]] bool waitUntilRead() const;
    /// Shows a widget in the window, which takes ownership.
    void show(QWidget *widget);

    [[nodiscard]] RestClient &rest() { return *m_rest; } ///< A client of the same node. It acts as another user.
    [[nodiscard]] NodeAddress address() const { return {QStringLiteral("127.0.0.1"), node.port()}; }

    /// Returns the texts of all banners, the newest first.
    [[nodiscard]] QStringList bannerTexts() const;
    [[nodiscard]] bool waitForBanner(const QString &text) const;

    NodeProcess node;
    ClusterClient client;
    Catalog catalog;
    Drafts drafts;
    QWidget window;
    BannerStack *banners;
    QList<Place> opened;
    QList<Place> created; ///< The arguments of PageContext::create.
    QList<Place> visited;
    PageContext context;

private:
    std::optional<RestClient> m_rest;
    QVBoxLayout *m_layout;
};

/// Waits for an open dialog of this type that has the focus. Returns null if there is none.
template <typename Dialog>
Dialog *openDialog(const QWidget &within)
{
    Dialog *found = nullptr;
    (void)waitFor([&] {
        const QList<Dialog *> all = within.findChildren<Dialog *>();
        for (Dialog *one : all)
            found = one->isVisible() && one->isActiveWindow() ? one : found;
        return found != nullptr;
    });
    return found;
}

/// Returns the visible button with this text (without mnemonic) or object name, or null if there is none.
[[nodiscard]] QAbstractButton *button(const QWidget &within, const QString &text);

/// Clicks this button with the mouse. Returns false if it is disabled or not visible.
[[nodiscard]] bool click(const QWidget &within, const QString &text);

/// Saves a light and a dark picture of the widget if the environment variable CONSOLE_PICTURES names a folder.
void takePicture(QWidget &widget, const QString &name);

} // namespace nesoi
