// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/comparisons.h"

#include "app/connector.h"
#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/fileexchange.h"
#include "pages/compare/comparewithdialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/savedconnections.h"
#include "shell/window/mainwindow.h"

#include <QFileInfo>
#include <QPointer>

namespace nesoi
{

namespace
{

/// The connection to the cluster at the right of a comparison.
class OtherCluster : public QObject
{
public:
    ClusterClient client{this};
    Catalog catalog{client};
};

} // namespace

Comparisons::Comparisons(MainWindow &window, ClusterClient &client, const Catalog &catalog, QSettings &settings)
    : m_window(window)
    , m_client(client)
    , m_catalog(catalog)
    , m_settings(settings)
{
    connect(&window, &MainWindow::compareRequested, this, [this] { choose(); });
}

void Comparisons::choose(const QString &path)
{
    const ShownConnection &shown = m_window.connectionState();
    QList<Connection> others = savedConnections(m_settings);
    others.removeIf([&shown](const Connection &one) {
        return one.addresses.contains(shown.node) || one.members.contains(shown.node);
    });
    auto *dialog = new CompareWithDialog(shown.title, others, &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &CompareWithDialog::clusterChosen, this,
            [this, path](const Connection &connection) { compareWithCluster(connection, path); });
    connect(dialog, &CompareWithDialog::fileChosen, this,
            [this, path](const QString &file) { compareWithFile(file, path); });
    dialog->open();
}

void Comparisons::compareWithCluster(const Connection &connection, const QString &path)
{
    // It outlives the dialog while a banner offers to undo a copy, but not the window.
    auto *other = new OtherCluster;
    const std::shared_ptr<void> owner(other, [guard = QPointer(other)](void *) {
        if (guard)
            guard->deleteLater();
    });
    const ShownConnection shown{
        .title = connection.title(), .colour = connection.colour, .isReadOnly = connection.isReadOnly};
    const PlanTarget target{other->client, other->catalog, m_window.banners(), shown};
    CompareDialog &dialog = open({shown, {.client = &other->client}, target, owner}, path);
    other->setParent(&m_window);
    auto *connector = new Connector(other->client, m_settings, dialog, &dialog);
    connector->connectTo(connection);
}

void Comparisons::compareWithFile(const QString &file, const QString &path)
{
    const Result<QByteArray, QString> content = readFile(file);
    if (content)
        open({.shown = {.title = QFileInfo(file).fileName()}, .content = {.file = *content}}, path);
    else
        //: %1: name of a file.
        m_window.banners().post(Banner::failed(tr("%1 could not be read").arg(file), content.error()));
}

/// Opens the comparison with the other side at the right.
CompareDialog &Comparisons::open(const CompareDialog::Side &other, const QString &path)
{
    const ShownConnection &shown = m_window.connectionState();
    const CompareDialog::Side own{
        shown, {.client = &m_client}, PlanTarget{m_client, m_catalog, m_window.banners(), shown}};
    auto *dialog = new CompareDialog({own, other}, &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->filter(path);
    dialog->open();
    return *dialog;
}

} // namespace nesoi
