// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "editing/form/patchedit.h"

#include <QByteArray>
#include <QTimer>
#include <QWidget>

#include <optional>

class QComboBox;

namespace nesoi
{

class JsonEditor;
class Label;
class PatchBar;
struct TextHit;

/// Edits the configuration of an application: its file in the file's format, or else `config` as JSON.
///
/// As for a form, the text in another JsonEditor is the document. What the user types gets there after a pause, or in
/// flush(), also if it is invalid.
///
/// It can also show the file that a label or an instance gets. Edits of a label's file become its patch. A text that no
/// patch can express is *held*: it is invalid, and the document does not get it. It stays in the editor until the user
/// fixes or discards it.
class ConfigEditor : public QWidget
{
    Q_OBJECT

public:
    explicit ConfigEditor(JsonEditor &document); ///< document: lives as long as this object.

    [[nodiscard]] JsonEditor &json() const { return *m_json; }
    [[nodiscard]] PatchBar &patchBar() const { return *m_patchBar; }
    [[nodiscard]] bool showsFolder() const { return m_showsFolder; } ///< As the JSON of its entries
    void showSharedFile(); ///< Shows the file for all instances, unless a text is held.
    [[nodiscard]] bool holdsText() const { return !m_patchEdit.problem.isEmpty(); }
    [[nodiscard]] HeldText heldText() const;
    void restoreHeldText(const HeldText &held);
    void discardHeldText(); ///< The user can undo this.
    /// Makes the text a file of this format. Nothing: the application gives up its file, and keeps the values.
    void setFormat(std::optional<ConfigFormat> format);
    /// Sets the schema that tells further secrets and warnings. It counts from the next check. Empty: there is none.
    void setSchema(const QByteArray &text) { m_schema = text; }
    void flush();
    void refresh(); ///< Shows the present document, its errors, and whether it can be changed.
    /// Returns the line of a hit in this editor, from 0. Returns nothing if only the document has it.
    [[nodiscard]] std::optional<int> lineOf(const TextHit &hit) const;

Q_SIGNALS:
    void typed(); ///< The document is out of date until flush().
    void holdingChanged(); ///< Emitted when heldText() may have changed.

private:
    void readDocument(bool isOtherFile = false);
    void showChosenFile();
    void setPatchEdit(PatchEdit edit);
    [[nodiscard]] QByteArray patchedText();
    std::optional<QByteArray> takeConfig(const QByteArray &document);
    [[nodiscard]] QByteArray frame() const { return m_before + "null" + m_after; }
    void retranslate();

    JsonEditor &m_document;
    JsonEditor *m_json;
    QComboBox *m_format;
    Label *m_notice;
    PatchBar *m_patchBar;
    QTimer m_patchTimer; ///< Updates m_patchBar once after several checks.
    QByteArray m_known; ///< The document that is shown.
    QByteArray m_origin; ///< The document before the edits of a label's file.
    PatchEdit m_patchEdit; ///< The result of these edits.
    QString m_patchFailure; ///< Why the chosen label or instance gets no file.
    QByteArray m_before; ///< Its text before the value of `config`.
    QByteArray m_after;
    QByteArray m_schema;
    Encoding m_encoding = Encoding::Utf8;
    bool m_isReadable = false; ///< The configuration was found in the document.
    bool m_isMismatch = false; ///< The stored file disagrees with `config`, which counts and is shown.
    bool m_hasOwnMember = false; ///< `config_file` is the user's, so there is no room for a file.
    bool m_showsFolder = false;
    bool m_isPending = false; ///< The user has typed since the last flush().
    bool m_isBusy = false; ///< This object is changing one of the two texts.
};

} // namespace nesoi
