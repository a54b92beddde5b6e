// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

#include <string>

namespace nesoi
{

class CopyLinkAction;
class InstancesTab;
class ResourceBrowser;
class RolloutView;

/// Lists all applications and shows the configuration, the instances, the history and the schema of the selected one.
class ApplicationsPage : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive the page.
    explicit ApplicationsPage(PageContext context, QWidget *parent = nullptr);
    ~ApplicationsPage() override;

    /// selection: the path of an application, which "/rollout" or "/status" may follow. Both open the tab "Instances",
    /// and the second one also the difference from the version that works.
    void select(const QString &selection);
    void create();

    [[nodiscard]] ResourceBrowser &browser() const { return *m_browser; }
    [[nodiscard]] QAction *newTokenAction() const { return m_newToken; }
    [[nodiscard]] QList<PageEntry> entries() const; ///< For the window's menus.

private:
    void retranslate();
    void enableActions();
    [[nodiscard]] std::string linkToView(const std::string &page) const;

    PageContext m_context;
    ResourceBrowser *m_browser;
    QAction *m_newToken; ///< Creates a token for the shown application.
    QAction *m_deleteSchema;
    QAction *m_compare;
    CopyLinkAction *m_copyLink;
    RolloutView *m_rollout = nullptr;
    InstancesTab *m_instances = nullptr;
    QWidget *m_history = nullptr;
};

} // namespace nesoi
