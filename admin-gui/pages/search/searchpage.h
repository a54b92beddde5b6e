// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "pages/search/texthits.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListView;
class QPushButton;
class QStackedWidget;

namespace nesoi
{

class EmptyState;
class HitModel;
class Label;
class RightsNotice;
class SearchJob;

/// Finds a text in the contents of all resources, and replaces the hits that the user chooses.
class SearchPage : public QWidget
{
    Q_OBJECT

public:
    explicit SearchPage(PageContext context, QWidget *parent = nullptr);

    /// Searches for this text. If the user returns from one of its matches, they stay as they are.
    void select(const QString &text);
    /// Returns the action that shows the page with the focus in its first field, for the window's menus.
    [[nodiscard]] QList<PageEntry> entries() const { return {{WindowMenus::Menu::Edit, m_open, true}}; }

protected:
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void createLayout();
    void connectSignals();
    void retranslate();
    void search();
    void openHit(const QModelIndex &index);
    void replace();
    void showState();
    void showNothing();
    [[nodiscard]] TextQuery query() const;

    PageContext m_context;
    SearchJob *m_job;
    HitModel *m_hits;
    QAction *m_open;
    TextQuery m_searched{}; ///< What m_hits belong to. Its text is empty before the first search.
    bool m_hasOpenedMatch = false; ///< And has not returned yet.

    Label *m_title;
    QLineEdit *m_text;
    QComboBox *m_scope;
    QCheckBox *m_matchCase;
    QCheckBox *m_wholeWord;
    QPushButton *m_search;
    QLineEdit *m_replacement;
    QPushButton *m_replace;
    RightsNotice *m_rights;
    QCheckBox *m_all;
    Label *m_state;
    QPushButton *m_resume;
    QCheckBox *m_secrets;
    QStackedWidget *m_stack;
    QListView *m_list;
    EmptyState *m_nothing;
};

} // namespace nesoi
