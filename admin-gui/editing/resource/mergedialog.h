// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "editor/jsoneditor.h"

#include <QByteArray>
#include <QDialog>

#include <map>
#include <optional>

class QCheckBox;

namespace nesoi
{

class Label;
class MergeView;

/// Merges the user's changes with those that were made elsewhere meanwhile. After accepted(), mergedText() has the
/// document.
///
/// If all versions have a file, it merges the file's lines. Before that, it merges the other members, and shows them
/// only if they have a conflict. Of a folder, it shows each file that both sides have changed, one after the other.
class MergeDialog : public QDialog
{
    Q_OBJECT

public:
    struct Texts {
        QByteArray base; ///< The common ancestor of the two others.
        QByteArray mine;
        QByteArray theirs;
        QByteArray schema{}; ///< Of an application. It tells further secrets.
    };

    /// check: validates the merged document.
    MergeDialog(const Texts &texts, QString path, JsonEditor::Check check, QWidget *parent = nullptr);

    [[nodiscard]] const QByteArray &mergedText() const { return m_merged; }
    [[nodiscard]] MergeView &view() const { return *m_view; }

    void reject() override; ///< Asks first if the user has changed the result.

private:
    struct Files {
        ConfigFile base;
        ConfigFile mine;
        ConfigFile theirs;
    };

    void maskSecrets();
    [[nodiscard]] bool mergeFolders(const Texts &texts);
    void mergeFiles(const QByteArray &otherMembers);
    [[nodiscard]] QByteArray documentOf(const QByteArray &result) const;

    const QString m_path;
    const QByteArray m_schema;
    JsonEditor::Check m_check;
    std::optional<Files> m_files;
    std::map<std::string, Files> m_pendingFiles; ///< Of a folder, by their paths.
    std::string m_filePath; ///< Of m_files in a folder.
    QByteArray m_otherMembers; ///< Their merged document. Null until the files are shown.
    QByteArray m_merged;
    Label *m_title;
    QCheckBox *m_secrets;
    MergeView *m_view;
};

} // namespace nesoi
