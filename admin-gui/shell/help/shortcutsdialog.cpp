// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/help/shortcutsdialog.h"

#include "shell/command/actioncommands.h"

#include <QAction>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Adds a branch for each menu that has shortcuts.
void fill(QTreeWidget &tree, const QMenuBar &menuBar)
{
    const QList<MenuEntry> entries = menuEntries(menuBar);
    QTreeWidgetItem *branch = nullptr;
    for (const MenuEntry &entry : entries) {
        if (entry.action->shortcut().isEmpty())
            continue;
        const QString menu = entry.path.join(u" › "_s);
        if (branch == nullptr || branch->text(0) != menu) {
            branch = new QTreeWidgetItem(&tree, {menu});
            QFont font = tree.font();
            font.setWeight(QFont::DemiBold);
            branch->setFont(0, font);
            branch->setFirstColumnSpanned(true);
            branch->setFlags(Qt::ItemIsEnabled);
        }
        new QTreeWidgetItem(
            branch,
            {withoutMnemonic(entry.action->text()), entry.action->shortcut().toString(QKeySequence::NativeText)});
    }
    tree.expandAll();
}

} // namespace

ShortcutsDialog::ShortcutsDialog(const QMenuBar &menuBar, QWidget *parent)
    : Dialog(parent)
{
    setHeading(tr("Keyboard shortcuts"));
    auto *tree = new QTreeWidget(this);
    tree->setAccessibleName(windowTitle());
    tree->setColumnCount(2);
    tree->setHeaderHidden(true);
    tree->setRootIsDecorated(false);
    tree->setItemsExpandable(false);
    fill(*tree, menuBar);
    tree->header()->setStretchLastSection(false);
    tree->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    tree->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    //: Button: closes a window that only shows information.
    cancelButton().setText(tr("Close"));
    cancelButton().setDefault(true);
    addContent({tree});
    resize(520, 600);
}

} // namespace nesoi
