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

CompareWithDialog *Comparisons::makeChoice()
{
    const ShownConnection &shown = m_window.connectionState();
    QList<Connection> others = savedConnections(m_settings);
    others.removeIf([&shown](const Connection &one) {
        return one.addresses.contains(shown.node) || one.members.contains(shown.node);
    });
    auto *dialog = new CompareWithDialog(shown.title, others, &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    return dialog;
}

void Comparisons::choose(const QString &path)
{
    CompareWithDialog *dialog = makeChoice();
    connect(dialog, &CompareWithDialog::clusterChosen, this,
            [this, path](const Connection &connection) { compareWithNodeOrCluster(connection).filter(path); });
    connect(dialog, &CompareWithDialog::patternsChosen, this,
            [this](const NamePattern &left, const NamePattern &right) {
                CompareDialog::Sides sides{ownSide({}), ownSide({})};
                sides[0].content.pattern = left;
                sides[1].content.pattern = right;
                open(sides);
            });
    connect(dialog, &CompareWithDialog::fileChosen, this,
            [this, path](const QString &file) { compareWithFile(file, path); });
    dialog->open();
}

void Comparisons::compareApplications(const QList<ResourcePath> &paths)
{
    const ResourcePath &own = paths.first();
    if (paths.size() > 1) {
        open({ownSide(own), ownSide(paths.last())});
        return;
    }
    QStringList names;
    for (const ApplicationRow &row : m_catalog.applications().rows())
        names << QString::fromLatin1(row.name);
    CompareWithDialog *dialog = makeChoice();
    dialog->askForApplication(own, names);
    connect(dialog, &CompareWithDialog::ownClusterChosen, this, [this, own, dialog] {
        open({ownSide(own), ownSide(dialog->application())});
    });
    connect(dialog, &CompareWithDialog::clusterChosen, this, [this, own, dialog](const Connection &connection) {
        compareWithCluster(connection, own, dialog->application());
    });
    dialog->open();
}

/// A node that the cluster lists gets the present credentials, as it does for all other requests.
CompareDialog &Comparisons::compareWithNodeOrCluster(const Connection &connection)
{
    const QList<NodeAddress> typed = nodeAddresses(connection.addresses);
    for (const MemberStatus &member : m_client.status().members) {
        const auto node = m_client.addressOf(member);
        if (member.isLive() && node && typed.size() == 1 && node->host == typed.first().host
            && node->port == typed.first().port)
            return CompareDialog::openForNodes(m_client, member, m_window);
    }
    return compareWithCluster(connection, {}, {});
}

CompareDialog &Comparisons::compareWithCluster(const Connection &connection, const Application &left,
                                               const Application &right)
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
    CompareDialog &dialog
        = open({ownSide(left), Side{shown, {.client = &other->client, .application = right}, target, owner}});
    other->setParent(&m_window);
    auto *connector = new Connector(other->client, m_settings, dialog, &dialog);
    connector->connectTo(connection);
    return dialog;
}

void Comparisons::compareWithFile(const QString &file, const QString &path)
{
    const Result<QByteArray, QString> content = readFile(file);
    if (content)
        open({ownSide({}), Side{{.title = QFileInfo(file).fileName()}, {.file = *content}}}).filter(path);
    else
        //: %1: name of a file.
        m_window.banners().post(Banner::failed(tr("%1 could not be read").arg(file), content.error()));
}

Comparisons::Side Comparisons::ownSide(const Application &application) const
{
    const ShownConnection &shown = m_window.connectionState();
    return {shown,
            {.client = &m_client, .application = application},
            PlanTarget{m_client, m_catalog, m_window.banners(), shown}};
}

CompareDialog &Comparisons::open(CompareDialog::Sides sides)
{
    for (Side &side : sides) {
        side.leftOut = m_leftOut.value(side.shown.title, side.leftOut);
        m_leftOut.insert(side.shown.title, side.leftOut);
    }
    auto *dialog = new CompareDialog(sides, &m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return *dialog;
}

} // namespace nesoi
