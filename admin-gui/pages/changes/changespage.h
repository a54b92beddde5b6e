// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/consolepage.h"
#include "editing/pagecontext.h"
#include "editing/resource/resourcewriter.h"
#include "pages/changes/versionlist.h"

#include <QWidget>

#include <functional>

class QComboBox;
class QDateTimeEdit;
class QLineEdit;
class QPushButton;

namespace nesoi
{

class BulkOperations;
class DiffView;
class Label;

/// Shows who changed what and when, with the differences. Old versions can be restored, also those of deleted
/// resources, several changes can be undone at once, and the cluster can be compared with an earlier point in time.
class ChangesPage : public QWidget
{
    Q_OBJECT

public:
    explicit ChangesPage(PageContext context, QWidget *parent = nullptr);

    void select(const QString &path); ///< Shows only the versions of this resource.
    /// Writes the shown changes to a file, the oldest first: as lines of JSON if its name ends in ".jsonl", otherwise
    /// as text.
    void exportTo(const QString &file);

    [[nodiscard]] VersionList &versions() const { return *m_versions; }
    [[nodiscard]] DiffView &diff() const { return *m_diff; }

private:
    /// What is compared with the selected version.
    enum class Other : quint8 { Before, Now };
    using TextRead = std::function<void(const QByteArray &text)>;
    struct TitledText {
        QString title; ///< Null: the default title.
        QByteArray text;
    };

    void createLayout();
    void connectSignals();
    void retranslate();
    void showState();
    void showDifference();
    void compare(const ShownVersion &before, const ShownVersion &after);
    void showTexts(quint64 comparison, const TitledText &before, const TitledText &after);
    void readText(const ResourcePath &path, const QByteArray &etag, TextRead read);
    void readCurrent(const ResourcePath &path, std::function<void(const ResourceSnapshot &now)> read);
    void restore();
    void undo();
    void merge();
    void write(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot &base);
    void compareWithTime();
    void setPaused(bool isPaused);
    void askToExport();

    PageContext m_context;
    BulkOperations *m_bulk;
    quint64 m_comparison = 0; ///< Number of the last comparison. Texts for earlier ones are ignored.

    Label *m_title;
    Label *m_hint;
    QPushButton *m_pause;
    QPushButton *m_export;
    QLineEdit *m_path;
    QLineEdit *m_filter;
    QDateTimeEdit *m_time;
    QPushButton *m_compareTime;
    VersionList *m_versions;
    QComboBox *m_other;
    QPushButton *m_merge;
    QPushButton *m_restore;
    QPushButton *m_undo;
    DiffView *m_diff;
};

[[nodiscard]] ConsolePage changesPage(const PageContext &context);

} // namespace nesoi
