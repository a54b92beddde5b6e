// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "resource/resourcepath.h"
#include "result.h"

#include <QList>
#include <QObject>
#include <QWidget>

#include <optional>

namespace nesoi
{

class ExportJob;

/// Reads a file that the user has chosen. The error is a sentence for the user.
[[nodiscard]] Result<QByteArray, QString> readFile(const QString &file);
/// Replaces a file as a whole. Only the user can read it, because it may contain secrets. Returns the error, if any.
[[nodiscard]] std::optional<QString> writePrivateFile(const QString &file, const QByteArray &content);

/// Exports resources to a file and imports them from a file. Asks for the file, and shows the progress and the result.
class FileExchange : public QObject
{
    Q_OBJECT

public:
    /// widget: parent of the dialogs. context: must outlive this object.
    FileExchange(PageContext &context, QWidget &widget);

    void askToExport(const QList<ResourcePath> &paths);
    void askToImport();

    void exportTo(const QString &file, const QList<ResourcePath> &paths);
    void importFrom(const QString &file);

Q_SIGNALS:
    /// Emitted if the file to import is no export, but may be a configuration. Without a receiver, this is an error.
    void configurationChosen(const QString &fileName, const QByteArray &content);

private:
    void save(const QString &file, const ExportJob &job);
    void fail(const QString &text, const QString &reason);

    PageContext &m_context;
    QWidget &m_widget;
};

} // namespace nesoi
