// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "models/hostmodel.h"
#include "resource/resourcepath.h"

#include <QWidget>

#include <array>
#include <optional>

class QPushButton;
class QSplitter;
class QStackedWidget;
class QToolButton;
class QUrl;

namespace nesoi
{

class CopyLinkAction;
class EmptyState;
class HostList;
class Label;
class ResourceBrowser;
class ServiceHeader;
class ServiceList;
class ServiceProblems;

/// Lists all services, the hosts of the selected service, and the JSON of the selected host. Instead of the hosts of
/// one service, it can show the expired hosts of all services.
///
/// A service exists only while it has hosts: it is created with its first host and deleted with its last one. If the
/// shown service loses its last host, the page still shows it until the user selects another one. The list also has
/// the services that are down and have no host left.
class ServicesPage : public QWidget
{
    Q_OBJECT

public:
    enum class Action : quint8 { New, Export, Delete, OpenInBrowser, ShowExpired, DeleteExpired, TakeOut, PutBack };
    static constexpr int actionCount = 8;

    /// The objects that context refers to must outlive the page.
    explicit ServicesPage(PageContext context, QWidget *parent = nullptr);
    ~ServicesPage() override;

    /// selection: from Place::selection. The path of a service or a host, or that of placeOfExpiredHosts().
    void select(const QString &selection);
    void create(); ///< Opens the dialog for a new service.

    [[nodiscard]] QAction *action(Action action) const { return m_actions.at(static_cast<size_t>(action)); }
    [[nodiscard]] QList<PageEntry> entries() const; ///< For the window's menus.
    [[nodiscard]] QList<ResourcePath> hostsOf(const QList<ResourcePath> &services) const;
    [[nodiscard]] ServiceList &services() const { return *m_services; }
    [[nodiscard]] ResourceBrowser &browser() const { return *m_browser; } ///< Shows the hosts.

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void makeActions();
    void createLayout();
    void createFold();
    void connectSignals();
    void retranslate();
    void enableActions();
    void enableSwitches();

    void goTo(const ResourcePath &path);
    void serviceSelected();
    void servicesAdded();
    void showHosts(const HostModel::Scope &scope);
    void follow(const QByteArray &service);
    void showExpired();
    void toggleExpired();
    void updateExpired();
    [[nodiscard]] QList<ResourcePath> expiredHosts(qsizetype max = -1) const; ///< Those that the user may delete.
    void showEditor();
    void foldForm();
    void hostsChanged(qsizetype first, qsizetype last);
    void showHint();

    [[nodiscard]] QList<ResourcePath> hostsToSwitch(bool takesOut) const; ///< Of the selected ones.
    void switchHosts(bool takesOut);
    void exportServices();
    void createHost();
    void deleteServices();
    void deleted(const QList<ResourcePath> &gone);
    [[nodiscard]] QUrl webAddress() const; ///< Returns an HTTP endpoint of the selected host; empty: it has none.

    PageContext m_context;
    HostModel::Scope m_scope; ///< The hosts that are shown.
    bool m_isNavigating = false; ///< The page is changing the selection itself, so the history must not change.
    QList<ResourcePath> m_hostsToDelete; ///< Hosts of the services that the user wants to delete.
    std::optional<ResourcePath> m_next; ///< The service to show after they have been deleted.
    std::array<QAction *, actionCount> m_actions{};
    QSplitter *m_splitter;
    ServiceList *m_services;
    QToolButton *m_expired; ///< Shows the expired hosts of all services. Hidden if there are none.
    QToolButton *m_deleteExpired;
    CopyLinkAction *m_copyLink = nullptr;
    QStackedWidget *m_right;
    EmptyState *m_nothing; ///< Shown if no service or several services are selected.
    ServiceHeader *m_header;
    ServiceProblems *m_problems;
    HostList *m_hosts;
    ResourceBrowser *m_browser;
    Label *m_instanceNote; ///< Hidden unless `nesoi run` has registered the shown host.
    QPushButton *m_unfold; ///< Shows the form of such a host.
};

} // namespace nesoi
