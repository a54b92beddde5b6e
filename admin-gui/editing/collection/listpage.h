// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "editing/pagecontext.h"

#include <QWidget>

#include <optional>

class QHBoxLayout;
class QPushButton;
class QSplitter;
class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace nesoi
{

class EmptyState;
class Label;

/// Returns a flat list whose columns fit their content, except for the stretched one.
[[nodiscard]] QTreeWidget *makeTextList(int columns, int stretched, QWidget *parent);
QTreeWidgetItem *addTextRow(QTreeWidget &list, const QStringList &texts); ///< Each text is also its tool tip.

/// A page that lists a small collection, and shows the selected member beside it. It reads the whole collection, but
/// only while it is visible, so it needs no catalog.
class ListPage : public QWidget
{
    Q_OBJECT

public:
    ~ListPage() override;

    /// Opens the dialog for a new member. application: path of the application that it is for, or empty.
    void create(const QString &application = {});
    void select(const QString &selection); ///< selection: path of a member, from Place::selection.
    [[nodiscard]] QAction *newAction() const { return m_new; }
    [[nodiscard]] QList<PageEntry> entries() const { return m_entries; } ///< For the window's menus.

protected:
    /// Texts in the current language.
    struct Texts {
        QString title;
        QString hint;
        QString create; ///< "&New Token…"
        QStringList columns;
        QString none; ///< "There are no tokens yet"
        QString purpose; ///< Shown below that.
    };

    /// The objects that context refers to must outlive the page. prefix: for the names of actions.
    ListPage(PageContext context, ResourcePath collection, const QString &prefix);
    void setDetail(QWidget *detail); ///< Call it once, at the end of the constructor.
    QAction *addListAction(const QString &name, const QString &icon, WindowMenus::Menu menu);
    void read();
    [[nodiscard]] std::optional<ResourcePath> current() const;
    [[nodiscard]] bool has(const ResourcePath &path) const;

    [[nodiscard]] virtual Texts texts() const = 0;
    /// Fills the empty list, with the names in the first column. Returns false if the text is not the collection.
    virtual bool addRows(QTreeWidget &list, const QByteArray &collection) = 0;
    /// Updates the detail and the actions, also their texts. Returns the member that the detail shows.
    virtual std::optional<ResourcePath> showCurrent() = 0;
    virtual void openCreateDialog(const QString &application) = 0;

    PageContext m_context;
    const ResourcePath m_collection;
    QList<PageEntry> m_entries;

private:
    void showRows(const ApiResponse &response);
    void showState();

    RequestHandle m_request;
    QString m_selection; ///< Name of the member to select as soon as it is read.
    std::optional<ResourcePath> m_shown;
    std::optional<ApiResponse> m_failure;
    bool m_isRead = false;

    Label *m_title;
    Label *m_hint;
    QHBoxLayout *m_buttons;
    QStackedWidget *m_stack;
    EmptyState *m_nothing;
    QPushButton *m_createFirst;
    QPushButton *m_signIn;
    QSplitter *m_splitter;
    QTreeWidget *m_list;
    QAction *m_new;
};

} // namespace nesoi
