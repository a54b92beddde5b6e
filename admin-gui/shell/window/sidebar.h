// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"
#include "shell/window/page.h"
#include "shell/window/sidebarbutton.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace nesoi
{

class ConnectionChip;

/// A button that opens the command palette, buttons for the pages with their badges, the connection and its token.
/// The Up and Down keys change the page.
class Sidebar : public QWidget
{
    Q_OBJECT

public:
    /// tokenActions: the menu of the button that shows the token in use.
    explicit Sidebar(const QList<QAction *> &tokenActions, QWidget *parent = nullptr);

    void setCompact(bool isCompact); ///< A compact sidebar shows only icons.
    void addPage(const Page &page);
    void setCurrent(const QString &page);
    void setBadge(const QString &page, const Badge &badge);
    void setConnectionState(const ShownConnection &state);

Q_SIGNALS:
    void pageChosen(const QString &page);
    void findChosen();
    void connectionChosen();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Item {
        QString page;
        std::function<QString()> title;
        SidebarButton *button;
    };

    void retranslate();
    void showToken();

    QPushButton *m_find;
    QVBoxLayout *m_pages;
    ConnectionChip *m_chip;
    QPushButton *m_token;
    bool m_isCompact = false;
    ShownConnection m_state{};
    QList<Item> m_items{};
};

} // namespace nesoi
