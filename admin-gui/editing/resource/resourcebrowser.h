// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"
#include "editing/pagecontext.h"
#include "resource/resourcepath.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <functional>
#include <optional>

class QSplitter;

namespace nesoi
{

class FileExchange;
class ResourceEditor;
class ResourceList;
class ResourceOperations;

/// A list of resources of one kind, and an editor for the selected one. The user can also create, duplicate, rename,
/// delete, export and import resources.
class ResourceBrowser : public QWidget
{
    Q_OBJECT

public:
    enum class Action : quint8 {
        New,
        Duplicate,
        Rename,
        Delete,
        ShowRelated,
        Filter,
        SwitchPane,
        Import,
        Export,
        CopyToCluster
    };
    static constexpr int actionCount = 10;

    /// Texts in the current language.
    struct Texts {
        QString name; ///< "Applications"
        QString create; ///< "&New Application…"
        QString related; ///< "Show Its &Web-hooks"
        QString noneSelected; ///< "No application selected"
        QString choose; ///< "Choose one in the list to see and edit it."
        QString severalSelected; ///< "3 applications selected"
    };
    using TextsOf = std::function<Texts(int selected)>;

    /// context: must outlive this object. list: becomes a child of this widget. prefix: for object names.
    ResourceBrowser(PageContext &context, ResourceList *list, TextsOf texts, const QString &prefix, QWidget *parent);
    ~ResourceBrowser() override;

    /// Shows the resource at once, and selects it as soon as it is in the list.
    void show(const ResourcePath &path);
    using QWidget::show;
    void showNothing();

    void setForm(const ResourceForm::Maker &makeForm); ///< Sets the form for the resources, also for new ones.
    /// Moves the editor below the list, instead of beside it.
    void setEditorBelow();
    /// Sets a list whose selection determines what this one shows. F6 and Ctrl+F include it. parentList: must outlive
    /// this object.
    void setParentList(ResourceList *parentList);
    /// Adds the resource to the history, unless the user selects another one within a moment.
    void visitSoon(const ResourcePath &path);

    [[nodiscard]] QAction *action(Action action) const { return m_actions.at(static_cast<size_t>(action)); }
    [[nodiscard]] QList<PageEntry> entries() const; ///< For the window's menus.
    [[nodiscard]] ResourceList &list() const { return *m_list; }
    [[nodiscard]] ResourceEditor &editor() const { return *m_editor; }
    [[nodiscard]] ResourceOperations &operations() const { return *m_operations; }
    [[nodiscard]] FileExchange &files() const { return *m_files; }
    [[nodiscard]] QSplitter &splitter() const { return *m_splitter; }

Q_SIGNALS:
    void createRequested();

private:
    void makeActions();
    void createLayout();
    void connectSignals();
    void retranslate();
    void enableActions();

    void selectionChanged();
    void updateFilterShortcut(const QWidget *now);
    void filter();
    void switchPane();
    /// Returns the resource in the editor, or else the one that is selected in the outer list.
    [[nodiscard]] std::optional<ResourcePath> shown() const;
    void showHint();

    void duplicate();
    void deleted(const QList<ResourcePath> &gone);
    void showRelated();
    void exportSelected();

    PageContext &m_context;
    const TextsOf m_texts;
    const QString m_prefix;
    std::array<QAction *, actionCount> m_actions{};
    std::optional<ResourcePath> m_pendingSelection; ///< Will be selected as soon as it is in the list.
    std::optional<ResourcePath> m_pendingVisit; ///< Will be added to the history if the user stays there.
    std::optional<ResourcePath> m_next; ///< Will be shown after the selected resources have been deleted.
    QTimer m_visitTimer;
    ResourceList *m_parentList = nullptr;
    ResourceList *m_list;
    ResourceEditor *m_editor;
    ResourceOperations *m_operations;
    FileExchange *m_files;
    QSplitter *m_splitter;
};

} // namespace nesoi
