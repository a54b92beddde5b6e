// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows that ThreadSanitizer sees a data race in a Qt slot, with the suppressions that the tests use.
//
//     tsan-race signal|call racy|ordered

#include <QCoreApplication>
#include <QThread>

#include <atomic>

using namespace Qt::StringLiterals;

class Counter : public QObject
{
    Q_OBJECT

public:
    void increment()
    {
        // Relaxed accesses fix the sequence of the two writes, but do not synchronize them.
        while (!mayWrite.load(std::memory_order_relaxed))
            QThread::yieldCurrentThread();
        ++value;
        thread()->quit();
    }

    qint64 value = 0;
    std::atomic<bool> mayWrite = false;

Q_SIGNALS:
    void requested();
};

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const bool isRacy = arguments.contains(u"racy"_s);

    QThread thread;
    Counter counter;
    counter.moveToThread(&thread);
    QObject::connect(&counter, &Counter::requested, &counter, &Counter::increment);
    thread.start();

    if (!isRacy)
        ++counter.value;
    if (arguments.contains(u"signal"_s))
        Q_EMIT counter.requested();
    else
        QMetaObject::invokeMethod(&counter, &Counter::increment, Qt::QueuedConnection);
    if (isRacy)
        ++counter.value;
    counter.mayWrite.store(true, std::memory_order_relaxed);

    thread.wait();
    return counter.value == 2 ? 0 : 1;
}

#include "race.moc"
