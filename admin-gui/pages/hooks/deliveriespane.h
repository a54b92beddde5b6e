// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"
#include "client/jobs/deliveries.h"
#include "client/transport/httpclient.h"
#include "editing/pagecontext.h"

#include <QTimer>
#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;
class QTreeView;

namespace nesoi
{

class DeliveryModel;
class ElidedLabel;
class Label;

/// Describes the state of one web-hook, lists the last attempts to deliver to it, and sends tests. While it is shown,
/// it reads the attempts every few seconds.
class DeliveriesPane : public QWidget
{
    Q_OBJECT

public:
    /// context: must outlive this object.
    explicit DeliveriesPane(PageContext &context, QWidget *parent = nullptr);

    void follow(const std::optional<ResourcePath> &hook); ///< Shows this web-hook; nothing: none.
    void setShowsSecrets(bool showsSecrets);

    [[nodiscard]] QAction *testAction() const { return m_testAction; }
    [[nodiscard]] QTreeView &table() const { return *m_table; }

private:
    void createLayout();
    void connectSignals();
    void retranslate();
    void updateRow();
    void read();
    void showAttempts();
    [[nodiscard]] DeliveryAttempt masked(DeliveryAttempt attempt) const;
    void test();
    void showTested(const ApiResponse &response);
    void showState();
    void showResponse();
    [[nodiscard]] QString emptyText() const;

    PageContext &m_context;
    std::optional<ResourcePath> m_hook;
    std::optional<HookRow> m_row; ///< The web-hook's row in the catalog.
    std::optional<QList<DeliveryAttempt>> m_attempts; ///< With their secrets. Nothing: not read yet.
    bool m_showsSecrets = false;
    bool m_isGone = false; ///< The web-hook does not exist.
    QString m_failure; ///< Why the deliveries could not be read.
    RequestHandle m_reading;
    RequestHandle m_testing;
    QTimer m_nextRead;
    QTimer m_tick; ///< Updates the texts about elapsed and remaining times.

    QAction *m_testAction;
    QLabel *m_icon;
    Label *m_title;
    ElidedLabel *m_receiver; ///< Its URL.
    Label *m_state;
    Label *m_advice; ///< What the user can do if the last delivery failed.
    QPushButton *m_test;
    BannerStack *m_result; ///< Shows the result of a test.
    QStackedWidget *m_stack;
    DeliveryModel *m_model;
    QTreeView *m_table;
    Label *m_empty;
    Label *m_reason; ///< Explains the result of an attempt.
    QPlainTextEdit *m_responseView;
};

} // namespace nesoi
