// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plandialog.h"
#include "waitfor.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

namespace nesoi
{

/// Uses the dialog of a plan as a user does.
class PlanReview
{
public:
    /// Waits until a dialog below this widget has read its resources.
    explicit PlanReview(const QWidget &within)
    {
        (void)waitFor([&] {
            for (PlanDialog *one : within.findChildren<PlanDialog *>())
                m_dialog = one->isVisible() ? one : m_dialog.data();
            return isOpen() && !isBusy();
        });
    }

    [[nodiscard]] bool isOpen() const { return m_dialog && m_dialog->isVisible(); }
    [[nodiscard]] PlanDialog &dialog() const { return *m_dialog; }
    template <typename Widget>
    [[nodiscard]] Widget &child(const char *name) const
    {
        return *m_dialog->findChild<Widget *>(QLatin1StringView(name));
    }
    [[nodiscard]] bool canSend() const { return isOpen() && child<QPushButton>("send").isEnabled(); }

    /// Returns the texts of all visible labels: heading, summary, problems, warnings and notes.
    [[nodiscard]] QString text() const
    {
        QStringList texts;
        for (const QLabel *label : m_dialog->findChildren<QLabel *>()) {
            if (label->isVisibleTo(m_dialog))
                texts << label->text();
        }
        return texts.join(u'\n');
    }

    /// Returns the resources, each as "PATH: RESULT", such as "/app/shop: change".
    [[nodiscard]] QStringList rows() const
    {
        const QAbstractItemModel &model = *child<QAbstractItemView>("items").model();
        QStringList texts;
        for (int row = 0; row < model.rowCount(); ++row)
            texts << model.index(row, 0).data().toString() + QStringLiteral(": ")
                    + model.index(row, 1).data().toString();
        return texts;
    }

    // These take the first row that contains the text. They return false if there is none, or if it has no box.
    [[nodiscard]] bool select(const QString &path) const { return selectRow("items", path).isValid(); }
    [[nodiscard]] bool toggle(const QString &path) const { return toggleRow("items", path); }
    [[nodiscard]] bool toggleChange(const QString &label) const { return toggleRow("changes", label); }
    void setReason(const QString &reason) const { child<QLineEdit>("reasonField").setText(reason); }

    /// Clicks the right button, and waits for the result. Returns whether the dialog has closed.
    [[nodiscard]] bool send() const { return proceed() && !isOpen(); }
    /// The same, but returns whether it offers another review.
    [[nodiscard]] bool sendAndFail() const { return proceed() && isOpen() && m_dialog->phase() == Phase::Failed; }
    [[nodiscard]] bool reviewAgain() const { return proceed() && isOpen() && m_dialog->phase() == Phase::Reviewing; }
    void cancel() const { child<QPushButton>("cancel").click(); }

private:
    using Phase = PlanDialog::Phase;

    [[nodiscard]] bool isBusy() const
    {
        return m_dialog->phase() == Phase::Reading || m_dialog->phase() == Phase::Sending;
    }

    [[nodiscard]] bool proceed() const
    {
        if (!canSend())
            return false;
        child<QPushButton>("send").click();
        return waitFor([this] { return !isOpen() || !isBusy(); });
    }

    [[nodiscard]] QModelIndex selectRow(const char *list, const QString &text) const
    {
        auto &view = child<QAbstractItemView>(list);
        const QModelIndex index
            = view.model()->match(view.model()->index(0, 0), Qt::DisplayRole, text, 1, Qt::MatchContains).value(0);
        if (index.isValid())
            view.setCurrentIndex(index);
        return index;
    }

    [[nodiscard]] bool toggleRow(const char *list, const QString &text) const
    {
        const QModelIndex index = selectRow(list, text);
        const QVariant state = index.data(Qt::CheckStateRole);
        const Qt::CheckState other = state.toInt() == Qt::Checked ? Qt::Unchecked : Qt::Checked;
        return state.isValid() && child<QAbstractItemView>(list).model()->setData(index, other, Qt::CheckStateRole);
    }

    QPointer<PlanDialog> m_dialog;
};

} // namespace nesoi
