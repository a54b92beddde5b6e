// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/writer.h"

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>

namespace nesoi
{

constexpr qint64 june2026 = 1'782'000'000'123'456; // Microseconds since 1970.
constexpr auto patience = std::chrono::milliseconds(testPatienceMs);

inline ClusterClock clusterClock;

/// Sets the cluster's time, which continues from there. In microseconds since 1970.
inline void setTime(qint64 time)
{
    clusterClock.set(time - steadyMicroseconds());
}

inline ResourcePath path(QByteArrayView text)
{
    return *ResourcePath::parse(text);
}

/// Collects outcomes. It can block the Writer in written(), so that all writes submitted meanwhile become one batch.
class Collector final : public WriteListener
{
public:
    void written(std::vector<WriteOutcome> &&outcomes) override
    {
        std::unique_lock lock(m_mutex);
        ++m_replies;
        for (WriteOutcome &outcome : outcomes)
            m_outcomes.push_back(std::move(outcome));
        m_changed.notify_all();
        m_changed.wait(lock, [this] { return !m_held; });
    }

    /// An outcome that submit() returned.
    void add(WriteOutcome &&outcome)
    {
        const std::lock_guard lock(m_mutex);
        m_outcomes.push_back(std::move(outcome));
        m_changed.notify_all();
    }

    void hold(bool held)
    {
        const std::lock_guard lock(m_mutex);
        m_held = held;
        m_changed.notify_all();
    }

    /// Waits for this many outcomes and returns them by token.
    std::map<quint64, WriteOutcome> await(size_t count)
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, patience, [&] { return m_outcomes.size() >= count; });
        std::map<quint64, WriteOutcome> byToken;
        for (const WriteOutcome &outcome : m_outcomes)
            byToken.insert_or_assign(outcome.token, outcome);
        return byToken;
    }

    [[nodiscard]] int deliveries() const
    {
        const std::lock_guard lock(m_mutex);
        return m_replies;
    }

private:
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<WriteOutcome> m_outcomes;
    int m_replies = 0;
    bool m_held = false;
};

/// A running Writer with its data file and Store.
class Fixture
{
public:
    using Operation = WriteRequest::Operation;

    explicit Fixture(const SqliteLog::Settings &log, const Writer::Settings &settings = {},
                     const TombstoneGrace &grace = {})
        : store(grace)
    {
        auto opened = Writer::open(log, settings, store, clusterClock);
        if (opened)
            writer = *std::move(opened);
        else
            refusal = opened.error().sentence;
    }

    ~Fixture() { release(); } // A failed test may have left the Writer blocked.

    quint64 submit(Operation operation, QByteArrayView at, const Precondition &precondition = {},
                   const QByteArray &filling = {})
    {
        const QByteArray name = path(at).name().toByteArray();
        Document document = *parseDocument(
            path(at), "{\"name\": \"" + name + "\", \"config\": \"" + filling + "\", \"endpoints\": {}}", {});
        auto outcome = writer->submit({operation, std::move(document), precondition, &collector, ++token});
        if (outcome)
            collector.add(*std::move(outcome));
        return token;
    }

    /// Submits and waits for the outcome.
    WriteOutcome write(Operation operation, QByteArrayView at, const Precondition &precondition = {},
                       const QByteArray &filling = {})
    {
        const quint64 mine = submit(operation, at, precondition, filling);
        return collector.await(mine)[mine];
    }

    WriteOutcome put(QByteArrayView at, const QByteArray &filling = {})
    {
        return write(Operation::Put, at, {}, filling);
    }

    /// Puts a host and waits for the outcome. life: its ttl and other members.
    WriteOutcome putHost(const QByteArray &name, const QByteArray &life)
    {
        const quint64 mine = submitHost(name, life);
        return collector.await(mine)[mine];
    }

    quint64 submitHost(const QByteArray &name, const QByteArray &life)
    {
        Document document = *parseDocument(path("/srv/dm/" + name),
                                           "{\"name\": \"" + name + "\", \"endpoints\": {}, " + life + "}", {});
        auto outcome = writer->submit({Operation::Put, std::move(document), {}, &collector, ++token});
        if (outcome)
            collector.add(*std::move(outcome));
        return token;
    }

    /// Keeps the Writer busy until release(), so that what is submitted in between is one batch.
    void hold()
    {
        collector.hold(true);
        const quint64 mine = submit(Operation::Put, "/app/hold");
        collector.await(mine);
    }
    void release() { collector.hold(false); }

    Store store;
    Collector collector; // Before the Writer, which it must outlive.
    std::unique_ptr<Writer> writer;
    QString refusal;
    quint64 token = 0;
};

} // namespace nesoi
