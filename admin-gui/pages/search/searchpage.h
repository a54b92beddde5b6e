// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/searchjob.h"
#include "editing/consolepage.h"
#include "editing/pagecontext.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;
class QPushButton;
class QStackedWidget;

namespace nesoi
{

class BulkOperations;
class EmptyState;
class Label;

/// Finds a text in the contents of all resources, and replaces it in those that the user selects.
class SearchPage : public QWidget
{
    Q_OBJECT

public:
    explicit SearchPage(PageContext context, QWidget *parent = nullptr);

    /// Searches for this text. If the user returns from one of its matches, they stay as they are.
    void select(const QString &text);
    [[nodiscard]] QAction *openAction() const { return m_open; } ///< Shows the page with the focus in its first field.

protected:
    void focusInEvent(QFocusEvent *event) override;

private:
    void createLayout();
    void connectSignals();
    void retranslate();
    void search();
    void add(const QList<TextMatch> &matches);
    void openMatch(int row);
    void replace();
    void clear();
    void showState();
    [[nodiscard]] TextQuery query() const;

    PageContext m_context;
    SearchJob *m_job;
    BulkOperations *m_bulk;
    QAction *m_open;
    TextQuery m_searched{}; ///< What m_matches belong to. Its text is empty before the first search.
    QList<TextMatch> m_matches{}; ///< In the order of the rows.
    bool m_hasOpenedMatch = false; ///< And has not returned yet.
    QString m_failure{}; ///< Why the search has failed.

    Label *m_title;
    QLineEdit *m_text;
    QComboBox *m_scope;
    QCheckBox *m_matchCase;
    QPushButton *m_search;
    QLineEdit *m_replacement;
    QPushButton *m_replace;
    Label *m_state;
    QStackedWidget *m_stack;
    QListWidget *m_list;
    EmptyState *m_nothing;
};

[[nodiscard]] ConsolePage searchPage(const PageContext &context);

} // namespace nesoi
