// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QIcon>
#include <QList>
#include <QWidget>

#include <optional>

class QLineEdit;
class QPushButton;
class QStackedWidget;
class QToolButton;
class QTreeView;
class QVBoxLayout;

namespace nesoi
{

class Catalog;
class ClusterClient;
class EmptyState;
class FilterModel;
class Label;
class RightsNotice;
class TableModel;

/// A list of resources with a filter. If it has nothing to show, it says what the user can do. Each kind of resource
/// has its own subclass, which provides the rows and the texts.
class ResourceList : public QWidget
{
    Q_OBJECT

public:
    /// Shown instead of an empty list.
    struct Notice {
        QString title;
        QString hint{};
        bool offersCreation = true; ///< Shows a button that creates a resource.
    };

    [[nodiscard]] QTreeView &view() const { return *m_view; }
    [[nodiscard]] FilterModel &rows() const { return *m_filtered; } ///< The rows that are shown.
    /// Returns whether the resource exists, even if it is filtered out. If the list shows only a part of all resources
    /// of its kind, the others count, too.
    [[nodiscard]] virtual bool has(const ResourcePath &path) const { return sourceRowOf(path) >= 0; }
    [[nodiscard]] QList<ResourcePath> selected() const; ///< In the order in which they are shown.
    [[nodiscard]] QList<ResourcePath> all() const; ///< Includes those that are filtered out.
    /// Selects only this resource and scrolls to it. Removes the filters if necessary. Returns false if the list does
    /// not contain the resource (yet).
    bool select(const ResourcePath &path);
    /// Returns the nearest row that is not in paths, to select it after these have been deleted.
    [[nodiscard]] std::optional<ResourcePath> neighbourOf(const QList<ResourcePath> &paths) const;
    void showAll(); ///< Removes the text of the filter, and any other condition.
    void focusFilter();
    void focusRows(); ///< If no row is selected, selects the first one.
    void addBelowFilter(QWidget *widget, Qt::Alignment alignment = {});

Q_SIGNALS:
    void selectionChanged();
    void resourcesAdded(); ///< Emitted when resources were added.
    void opened(); ///< Emitted after Enter or a double click.
    void createRequested();

protected:
    /// Texts in the current language.
    struct Texts {
        QString name; ///< "Applications"
        QString filter; ///< "Filter by name"
        QString create; ///< "New Application…"
        QString count; ///< Such as "3 applications". Counts all, even if some are filtered out.
        Notice nothing; ///< Shown if there are no resources.
        QString searched; ///< Says which columns the filter searches.
        QString reading; ///< "Reading applications…"
        QString offline; ///< Shown while no node answers.
        Notice noneMatching{}; ///< Shown if hasCondition() and no resource meets the condition.
        QByteArray scope{}; ///< What the list shows, as a path for ClusterClient::readable()
    };

    /// client and catalog must outlive this object. model: becomes a child of this widget. prefix: for object names.
    /// symbol: the icon that is shown if the list is empty.
    ResourceList(ClusterClient &client, const Catalog &catalog, TableModel &model, const QIcon &symbol,
                 const QString &prefix, QWidget *parent);

    [[nodiscard]] virtual Texts texts() const = 0;
    [[nodiscard]] virtual int sourceRowOf(const ResourcePath &path) const = 0; ///< Returns the row in the model, or −1.

    /// Returns whether another condition than the filter hides some rows. Subclasses must call showState() when it
    /// changes.
    [[nodiscard]] virtual bool hasCondition() const { return false; }
    virtual void removeCondition() { } ///< Removes this condition.

    [[nodiscard]] TableModel &model() const { return m_model; }
    void retranslate();
    void showState();
    void setCreatable(bool isCreatable); ///< Shows or hides the button that creates a resource. It is shown by default.
    /// stretched: this column uses the rest of the width. fitted: these columns are as wide as their content.
    void setWidths(int stretched, const QList<int> &fitted);

    /// Hides a column while the list is narrower than this many heights of a line, so that the names keep their room.
    void hideBelowWidth(int column, int lineHeights);
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void createLayout();
    void connectSignals();
    [[nodiscard]] Notice emptyNotice(const Texts &texts) const;
    void filterKey(int key);
    void selectFirst();
    [[nodiscard]] int shownRowOf(const ResourcePath &path) const; ///< Returns the row in the view, or −1.

    ClusterClient &m_client;
    const Catalog &m_catalog;
    TableModel &m_model;
    FilterModel *m_filtered;
    bool m_isCreatable = true;
    QVBoxLayout *m_top;
    QLineEdit *m_filter;
    QToolButton *m_create;
    QStackedWidget *m_stack;
    QTreeView *m_view;
    EmptyState *m_empty;
    QPushButton *m_createFirst;
    QPushButton *m_clearFilter;
    QPushButton *m_signIn;
    Label *m_count;
    RightsNotice *m_rights;
};

} // namespace nesoi
