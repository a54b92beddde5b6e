// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/bulkchange.h"

#include "client/jobs/resourcetexts.h"
#include "editor/errortext.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr int maxInFlight = 4; ///< Requests at the same time, so that a slow network matters less.

} // namespace

BulkChange::BulkChange(ClusterClient &client, const QList<ResourcePath> &paths, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
    for (const ResourcePath &path : paths)
        m_items.append(Item{path});
}

qsizetype BulkChange::count(State state) const
{
    return std::ranges::count_if(m_items, [state](const Item &item) { return item.isChosen && item.state == state; });
}

QList<UndoableChange> BulkChange::changes() const
{
    QList<UndoableChange> changes;
    for (const Item &item : m_items) {
        if (item.state == State::Done)
            changes.append({item.path, item.written, !item.now.etag.isEmpty(), "previous"});
    }
    return changes;
}

// ---- Steps

void BulkChange::prepare()
{
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        Item &item = m_items[i];
        if (!item.isChosen || item.state == State::Done)
            continue;
        const bool mayWrite = m_client.mayWrite(item.path);
        item.state = mayWrite ? State::Unread : State::Refused;
        item.reason.clear();
        if (mayWrite)
            m_pending.push_back(i);
        else
            item.reason = m_client.isReadOnly() ? tr("This connection is read-only.")
                                                : tr("Your token has no right to change it.");
    }
    run(&BulkChange::read);
}

void BulkChange::apply()
{
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        if (m_items.at(i).isChosen && m_items.at(i).state == State::Ready)
            m_pending.push_back(i);
    }
    run(&BulkChange::write);
}

void BulkChange::stop()
{
    m_pending.clear();
}

void BulkChange::run(Step step)
{
    m_step = step;
    m_done = 0;
    m_total = static_cast<qsizetype>(m_pending.size());
    QMetaObject::invokeMethod(this, &BulkChange::continueRun, Qt::QueuedConnection);
}

void BulkChange::continueRun()
{
    while (m_inFlight < maxInFlight && !m_pending.empty()) {
        const qsizetype index = m_pending.front();
        m_pending.pop_front();
        ++m_inFlight;
        (this->*m_step)(index);
    }
    if (m_inFlight == 0)
        Q_EMIT finished();
}

void BulkChange::endStep(qsizetype index, State state, const QString &reason)
{
    m_items[index].state = state;
    m_items[index].reason = reason;
    --m_inFlight;
    Q_EMIT progressed(++m_done, m_total);
    continueRun();
}

// ---- Reading

void BulkChange::read(qsizetype index)
{
    const auto processResponse = [this, index](const ApiResponse &response) {
        Item &item = m_items[index];
        const auto now = response.ok() ? parseSnapshot(item.path, response) : std::nullopt;
        if (response.error)
            stop(); // The connection is lost, so the others would fail as well.
        if (now || response.status == 404) {
            item.now = now.value_or(ResourceSnapshot());
            plan(index);
        } else {
            endStep(index, State::Failed, response.reason());
        }
    };
    m_client.send(ApiRequest::get(m_items.at(index).path), this, processResponse).detach();
}

void BulkChange::setText(qsizetype index, const QByteArray &text)
{
    m_items[index].text = text;
    endStep(index, State::Ready);
}

void BulkChange::readEarlier(qsizetype index, const QByteArray &version,
                             const std::function<void(const QByteArray &)> &read)
{
    const ResourcePath &path = m_items.at(index).path;
    const auto processResponse = [this, index, kind = path.kind(), read](const ApiResponse &response) {
        const auto text = response.ok() ? storedText(kind, response.body) : std::nullopt;
        if (text)
            read(*text);
        else if (response.status == 404)
            refuse(index, tr("Its earlier content is no longer known."));
        else
            endStep(index, State::Failed, response.reason());
    };
    m_client.send(ApiRequest::earlier(path, version), this, processResponse).detach();
}

// ---- Writing

void BulkChange::write(qsizetype index)
{
    const Item &item = m_items.at(index);
    auto *writer = new ResourceWriter(m_client, item.path, item.text, item.now, this);
    connect(writer, &ResourceWriter::finished, this, [this, writer, index](const WriteOutcome &outcome) {
        writer->deleteLater();
        written(index, outcome);
    });
    writer->start();
}

void BulkChange::written(qsizetype index, const WriteOutcome &outcome)
{
    switch (outcome.kind) {
    case WriteOutcome::Kind::Written:
        m_items[index].written = outcome.now.etag;
        endStep(index, State::Done);
        return;
    case WriteOutcome::Kind::Conflict:
    case WriteOutcome::Kind::Gone:
        endStep(index, State::Failed, tr("Another user has just changed it."));
        return;
    case WriteOutcome::Kind::Unreached:
        stop();
        break;
    case WriteOutcome::Kind::Refused:
        break;
    }
    endStep(index, State::Failed, outcome.problem ? problemText(*outcome.problem) : outcome.reason);
}

} // namespace nesoi
