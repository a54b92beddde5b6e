// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

namespace nesoi
{

class DeliveriesPane;
class HookList;
class ResourceBrowser;

/// Lists the web-hooks of all applications and services. Shows the last deliveries to the selected one, and its
/// settings on further tabs.
class HooksPage : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive the page.
    explicit HooksPage(PageContext context, QWidget *parent = nullptr);
    ~HooksPage() override;

    /// selection: from Place::selection. The path of one web-hook selects it. The path of a resource's web-hooks shows
    /// only these, and that of all web-hooks shows all.
    void select(const QString &selection);
    void create();

    [[nodiscard]] ResourceBrowser &browser() const { return *m_browser; }
    [[nodiscard]] HookList &list() const { return *m_list; }
    [[nodiscard]] DeliveriesPane &deliveries() const { return *m_deliveries; }
    [[nodiscard]] QList<PageEntry> entries() const; ///< For the window's menus.

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void addDeliveries();

    PageContext m_context;
    HookList *m_list;
    ResourceBrowser *m_browser;
    DeliveriesPane *m_deliveries;
};

} // namespace nesoi
