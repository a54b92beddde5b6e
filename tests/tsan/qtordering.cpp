// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Tells ThreadSanitizer how Qt orders the work of threads. It cannot see that itself, because the Qt of a distribution
// is not built for it. The linker sends our calls of some functions of Qt through this file (--wrap).

#include <QDeadlineTimer>
#include <QEvent>
#include <QThread>
#include <QThreadPool>

#include <functional>
#include <utility>

extern "C" void acquire(void *token) asm("__tsan_acquire");
extern "C" void release(void *token) asm("__tsan_release");

// Declares NAME, which replaces the symbol, and NAMEOfQt, which is the original.
#define NESOI_WRAP(symbol, Result, name, ...)                                                                          \
    Result name(__VA_ARGS__) asm("__wrap_" symbol);                                                                    \
    Result name##OfQt(__VA_ARGS__) asm("__real_" symbol);

namespace nesoi::tsan
{

using Slot = QtPrivate::QSlotObjectBase;

NESOI_WRAP(NESOI_QT_INVOKE, bool, invoke, QObject *, Slot *, Qt::ConnectionType, void *)
NESOI_WRAP(NESOI_QT_ACTIVATE, void, activate, QObject *, const QMetaObject *, int, void **)
NESOI_WRAP(NESOI_QT_CONSTRUCT, void, construct, QThread *, QObject *)
NESOI_WRAP(NESOI_QT_QUIT, void, quit, QThread *)
NESOI_WRAP(NESOI_QT_START, void, start, QThread *, QThread::Priority)
NESOI_WRAP(NESOI_QT_WAIT, bool, wait, QThread *, QDeadlineTimer)
NESOI_WRAP(NESOI_QT_START_TASK, void, startTask, QThreadPool *, std::function<void()>, int)
NESOI_WRAP(NESOI_QT_WAIT_FOR_TASKS, bool, waitForTasks, QThreadPool *, int)

namespace
{

/// Orders the creation, the call and the destruction of a slot, which can happen in different threads.
class OrderedSlot : public Slot
{
public:
    explicit OrderedSlot(Slot *slot)
        : Slot(operate)
        , m_slot(slot)
    {
        release(this);
    }

private:
    static void operate(int operation, Slot *base, QObject *receiver, void **arguments, bool * /*isEqual*/)
    {
        auto *self = static_cast<OrderedSlot *>(base);
        acquire(self);
        if (operation == Call) {
            self->m_slot->call(receiver, arguments);
            release(self);
        } else if (operation == Destroy) {
            self->m_slot->destroyIfLastRef();
            delete self;
        }
    }

    Slot *m_slot;
};

/// Orders the start of a task before its run, and its run before the end of waitForDone().
class OrderedTask : public QRunnable
{
public:
    OrderedTask(QThreadPool *pool, std::function<void()> &&task)
        : m_pool(pool)
        , m_task(std::move(task))
    {
        release(this);
    }

    void run() override
    {
        acquire(this);
        std::exchange(m_task, {})();
        release(m_pool);
    }

private:
    QThreadPool *m_pool;
    std::function<void()> m_task;
};

int anySignal = 0; // Qt does not tell the receivers of a signal, so all signals share one token.

bool beforeEvent(void **data)
{
    if (static_cast<QEvent *>(data[1])->type() == QEvent::MetaCall)
        acquire(&anySignal);
    return false;
}

[[maybe_unused]] const bool isRegistered = QInternal::registerCallback(QInternal::EventNotifyCallback, beforeEvent);

} // namespace

bool invoke(QObject *receiver, Slot *slot, Qt::ConnectionType type, void *result)
{
    return invokeOfQt(receiver, new OrderedSlot(slot), type, result);
}

void activate(QObject *sender, const QMetaObject *type, int signal, void **arguments)
{
    release(&anySignal);
    activateOfQt(sender, type, signal, arguments);
}

void construct(QThread *thread, QObject *parent)
{
    constructOfQt(thread, parent);
    // This is the first slot of the signal.
    QObject::connect(thread, &QThread::finished, [thread] { acquire(thread); });
}

void quit(QThread *thread)
{
    release(thread);
    quitOfQt(thread);
}

void start(QThread *thread, QThread::Priority priority)
{
    // This is the last slot of the signal.
    QObject::connect(thread, &QThread::finished, [thread] { release(thread); });
    startOfQt(thread, priority);
}

bool wait(QThread *thread, QDeadlineTimer deadline)
{
    const bool hasEnded = waitOfQt(thread, deadline);
    if (hasEnded)
        acquire(thread);
    return hasEnded;
}

void startTask(QThreadPool *pool, std::function<void()> task, int priority)
{
    pool->start(new OrderedTask(pool, std::move(task)), priority);
}

bool waitForTasks(QThreadPool *pool, int milliseconds)
{
    const bool haveEnded = waitForTasksOfQt(pool, milliseconds);
    if (haveEnded)
        acquire(pool);
    return haveEnded;
}

} // namespace nesoi::tsan
