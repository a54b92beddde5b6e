// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QCoreApplication>
#include <QDropEvent>
#include <QFile>
#include <QMimeData>
#include <QTemporaryDir>
#include <QUrl>
#include <QWidget>
#include <QWindow>

namespace nesoi
{

/// A file that the user drags from a file manager.
class DroppedFile
{
public:
    DroppedFile(const QString &name, const QByteArray &content)
        : m_path(m_folder.filePath(name))
    {
        QFile file(m_path);
        m_isWritten = file.open(QIODevice::WriteOnly) && file.write(content) == content.size();
    }

    /// Returns whether the window took the file as a copy.
    [[nodiscard]] bool dropOn(const QWidget &window) const
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(m_path)});
        const Qt::DropActions actions = Qt::CopyAction | Qt::MoveAction;
        QDragEnterEvent enter(window.rect().center(), actions, &data, Qt::LeftButton, Qt::NoModifier);
        QDropEvent drop(window.rect().center(), actions, &data, Qt::LeftButton, Qt::NoModifier);
        QCoreApplication::sendEvent(window.windowHandle(), &enter);
        if (enter.isAccepted())
            QCoreApplication::sendEvent(window.windowHandle(), &drop);
        return m_isWritten && drop.isAccepted() && drop.dropAction() == Qt::CopyAction;
    }

private:
    QTemporaryDir m_folder;
    QString m_path;
    bool m_isWritten = false;
};

} // namespace nesoi
