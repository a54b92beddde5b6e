// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/fileintake.h"

#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourcelist.h"
#include "editing/resource/resourceoperations.h"
#include "shell/look/controls.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDropEvent>
#include <QMimeData>
#include <QWindow>

#include <utility>

namespace nesoi
{

namespace
{

/// Returns the path if the data is exactly one local file.
QString singleFileOf(const QMimeData &data)
{
    const QList<QUrl> urls = data.urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

} // namespace

void acceptDroppedFiles(QWidget &widget, std::function<void(const QString &file)> dropped)
{
    // Takes the events from the window, because an editor below the pointer would insert the name of the file.
    const auto filter = [&widget, dropped = std::move(dropped)](const QObject *receiver, QEvent &event) {
        if (receiver != widget.window()->windowHandle())
            return false;
        auto &drop = dynamic_cast<QDropEvent &>(event);
        const QString file = singleFileOf(*drop.mimeData());
        const QWidget *modal = QApplication::activeModalWidget();
        if (file.isEmpty() || (modal && modal != widget.window()))
            return false;
        drop.setDropAction(Qt::CopyAction); // After a move, the file manager would delete the file.
        drop.accept();
        if (event.type() == QEvent::Drop)
            dropped(file);
        return true;
    };
    filterEvents(*qApp, widget, {QEvent::DragEnter, QEvent::DragMove, QEvent::Drop}, filter);
}

void acceptConfigurations(ResourceBrowser &applications, PageContext &context)
{
    const auto create = [&applications](const QString &fileName, const QByteArray &content) {
        applications.operations().create(ResourcePath::applications(), "{\"config\": {}}").setFile(fileName, content);
    };
    const auto import = [&applications, &context](const QString &file) {
        if (context.client.state().phase == ConnectionState::Phase::Idle)
            return;
        context.open({pageId::applications});
        applications.files().importFrom(file);
    };
    const auto paste = [&applications, create, import](QEvent &event) {
        if (!dynamic_cast<QKeyEvent &>(event).matches(QKeySequence::Paste)
            || !applications.action(ResourceBrowser::Action::New)->isEnabled())
            return false;
        const QMimeData *data = QApplication::clipboard()->mimeData();
        if (const QString file = data ? singleFileOf(*data) : QString(); !file.isEmpty())
            import(file);
        else if (data && !data->text().isEmpty())
            create({}, data->text().toUtf8());
        return true;
    };
    QObject::connect(&applications.files(), &FileExchange::configurationChosen, &applications, create);
    acceptDroppedFiles(applications, import);
    filterEvents(applications.list(), {QEvent::KeyPress}, paste);
}

} // namespace nesoi
