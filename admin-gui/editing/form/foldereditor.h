// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <QWidget>

#include <string>

class QListWidget;

namespace nesoi
{

class ConfigEditor;
class JsonEditor;
class Label;

/// Edits a folder: a list of its files beside the selected one. While a ConfigEditor has the JSON of a folder's
/// entries, this widget takes the place of that text, and writes each key into it at once, also in an invalid file.
class FolderEditor : public QWidget
{
    Q_OBJECT

public:
    explicit FolderEditor(ConfigEditor &configuration);

    [[nodiscard]] JsonEditor &file() const { return *m_file; }
    [[nodiscard]] const std::string &path() const { return m_path; } ///< Of the selected file.
    void showFile(const std::string &path);
    void setStored(const QByteArray &document); ///< The list marks the files that differ from this version.
    void goToError(); ///< Shows the first invalid file, if there is one.

private:
    void refresh();
    void showList();
    void askForPath(bool isNewFile);
    void write(const ConfigValue &entries);

    ConfigEditor &m_configuration;
    QListWidget *m_list;
    JsonEditor *m_file;
    Label *m_problem; ///< Of another file, or of the whole application.
    QByteArray m_stored;
    ConfigValue m_entries;
    std::string m_path;
    std::string m_shownPath; ///< The file to which the undo history of m_file belongs.
    bool m_isBusy = false; ///< This object is changing one of the two texts.
};

} // namespace nesoi
