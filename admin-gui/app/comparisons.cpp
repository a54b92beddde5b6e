// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/comparisons.h"

#include "app/connector.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/fileexchange.h"
#include "pages/compare/comparewithdialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/savedconnections.h"
#include "shell/window/mainwindow.h"

#include <QFileInfo>

namespace nesoi
{

Comparisons::Comparisons(MainWindow &window, ClusterClient &client, QSettings &settings)
    : m_window(window)
    , m_client(client)
    , m_settings(settings)
{
    connect(&window, &MainWindow::compareRequested, this, [this] { choose(); });
}

void Comparisons::choose(const QString &path)
{
    const ShownConnection &shown = m_window.connectionState();
    QList<Connection> others = savedConnections(m_settings);
    others.removeIf([&shown](const Connection &one) { return one.addresses.contains(shown.node); });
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
    auto *client = new ClusterClient;
    CompareDialog &dialog = open(
        {.shown = {.title = connection.title(), .colour = connection.colour, .isReadOnly = connection.isReadOnly},
         .content = {.client = client},
         .target = client},
        path);
    client->setParent(&dialog);
    auto *connector = new Connector(*client, m_settings, dialog, &dialog);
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
    const CompareDialog::Side own{m_window.connectionState(), {.client = &m_client}, &m_client};
    auto *dialog = new CompareDialog({own, other}, &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->filter(path);
    dialog->open();
    return *dialog;
}

} // namespace nesoi
