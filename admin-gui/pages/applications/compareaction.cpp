// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/compareaction.h"

#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourcelist.h"
#include "shell/language/keeptranslated.h"

#include <QAction>
#include <QTreeView>

namespace nesoi
{

QAction *addCompareAction(ResourceBrowser &browser, const PageContext &context)
{
    auto *action = new QAction(&browser);
    action->setObjectName("applications.compare");
    browser.list().view().insertAction(browser.action(ResourceBrowser::Action::CopyToCluster), action);
    browser.editor().addMoreActions({action});
    const auto chosen
        = [&browser] { return browser.editor().path() ? QList{*browser.editor().path()} : browser.list().selected(); };
    const auto update = [action, chosen] {
        const qsizetype count = chosen().size();
        action->setEnabled(count == 1 || count == 2);
        action->setText(count == 2 ? ResourceBrowser::tr("Compare These Applications")
                                   : ResourceBrowser::tr("Compare With Another Application…"));
    };
    QObject::connect(&browser.list(), &ResourceList::selectionChanged, action, update);
    QObject::connect(&browser.editor(), &ResourceEditor::pathChanged, action, update);
    QObject::connect(action, &QAction::triggered, action,
                     [compare = context.compareApplications, chosen] { compare(chosen()); });
    keepTranslated(browser, update);
    return action;
}

} // namespace nesoi
