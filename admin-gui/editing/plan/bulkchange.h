// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/plan/plan.h"

#include <QList>
#include <QObject>

#include <deque>
#include <functional>

namespace nesoi
{

/// Changes many resources. First, prepare() finds out the new text of each one, without changing any. Then apply()
/// writes those that the user has chosen. If another user has changed a resource meanwhile, it is not overwritten, and
/// its item fails. Subclasses determine the new texts.
///
/// Threads: one, with Qt's event loop.
class BulkChange : public QObject
{
    Q_OBJECT

public:
    enum class State : quint8 {
        Unread,
        Ready, ///< The new text is known.
        Refused, ///< The resource cannot be changed.
        Done,
        Failed, ///< It may be possible at another attempt.
    };
    struct Item {
        ResourcePath path;
        bool isChosen = true;
        State state = State::Unread;
        QString reason{}; ///< Refused and Failed: a sentence for the user.
        ResourceSnapshot now{}; ///< The version that was read. It has no ETag if the resource does not exist.
        QByteArray text{}; ///< The new text. Null: the resource will be deleted.
        QByteArray written{}; ///< Done: ETag of the new version. Empty: the resource was deleted.
    };

    /// client: must outlive this object. paths: of the resources, without duplicates.
    BulkChange(ClusterClient &client, const QList<ResourcePath> &paths, QObject *parent = nullptr);

    [[nodiscard]] virtual QString title() const = 0; ///< Says what is done, in the current language.

    /// Reads all chosen resources that have not been changed yet.
    void prepare();
    void apply(); ///< Writes all chosen items that are Ready.
    void stop(); ///< Ends after the requests in flight.

    [[nodiscard]] const QList<Item> &items() const { return m_items; }
    [[nodiscard]] qsizetype count(State state) const; ///< Counts only chosen items.
    void setChosen(qsizetype index, bool isChosen) { m_items[index].isChosen = isChosen; }
    [[nodiscard]] QList<UndoableChange> changes() const; ///< Returns all that was done.
    [[nodiscard]] const ClusterClient &client() const { return m_client; }

Q_SIGNALS:
    void progressed(qsizetype done, qsizetype total);
    void finished(); ///< Emitted at the end of prepare() and of apply().

protected:
    /// Finds out the new text of an item that was read. Calls setText() or refuse(), now or later.
    virtual void plan(qsizetype index) = 0;
    void setText(qsizetype index, const QByteArray &text);
    void refuse(qsizetype index, const QString &reason) { endStep(index, State::Refused, reason); }
    /// Reads an earlier version of an item's resource. If this is impossible, refuses the item.
    void readEarlier(qsizetype index, const QByteArray &version, const std::function<void(const QByteArray &)> &read);

private:
    using Step = void (BulkChange::*)(qsizetype index);

    void run(Step step);
    void continueRun();
    void endStep(qsizetype index, State state, const QString &reason = {});
    void read(qsizetype index);
    void write(qsizetype index);
    void written(qsizetype index, const WriteOutcome &outcome);

    ClusterClient &m_client;
    QList<Item> m_items;
    std::deque<qsizetype> m_pending; ///< Items for which the current step has not begun.
    Step m_step = nullptr;
    int m_inFlight = 0;
    qsizetype m_done = 0;
    qsizetype m_total = 0;
};

} // namespace nesoi
