// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/consolepage.h"
#include "editing/pagecontext.h"

#include <QWidget>

#include <optional>

class QPushButton;
class QStackedWidget;
class QTreeWidget;

namespace nesoi
{

class EmptyState;
class Label;
class ResourceEditor;
class ResourceOperations;

/// Lists the tokens of the cluster and shows the rules of the selected one. An administrator creates, changes and
/// deletes tokens here.
///
/// The page reads all tokens when it is shown, and again after each change. There are few, so it needs no catalog.
class TokensPage : public QWidget
{
    Q_OBJECT

public:
    enum class Action : quint8 { New, Delete };

    /// The objects that context refers to must outlive the page.
    explicit TokensPage(PageContext context, QWidget *parent = nullptr);
    ~TokensPage() override;

    /// Opens the dialog for a new token. application: path of the application whose configuration the token may read,
    /// or empty. The user can change it.
    void create(const QString &application = {});
    void select(const QString &selection); ///< selection: path of a token, from Place::selection.
    [[nodiscard]] QAction *action(Action action) const { return m_actions.at(static_cast<size_t>(action)); }
    [[nodiscard]] QList<ConsolePage::Entry> entries() const;
    [[nodiscard]] ResourceEditor &editor() const { return *m_editor; }

private:
    void createLayout();
    void connectSignals();
    void retranslate();
    void read();
    void showTokens(const ApiResponse &response);
    void showState();
    void showCurrent();
    [[nodiscard]] std::optional<ResourcePath> current() const;
    void remove();

    PageContext m_context;
    RequestHandle m_request;
    QByteArray m_selection{}; ///< Path of the token to select as soon as it is read.
    QString m_problem{}; ///< Why the tokens could not be read.
    bool m_isRead = false;
    std::array<QAction *, 2> m_actions;

    Label *m_title;
    Label *m_hint;
    QStackedWidget *m_stack;
    EmptyState *m_nothing; ///< Shown if there are no tokens, or if this user may not see them.
    QPushButton *m_createFirst;
    QPushButton *m_signIn;
    QTreeWidget *m_list;
    ResourceEditor *m_editor;
    ResourceOperations *m_operations;
};

[[nodiscard]] ConsolePage tokensPage(const PageContext &context);

} // namespace nesoi
