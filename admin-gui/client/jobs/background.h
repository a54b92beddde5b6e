// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QObject>
#include <QThread>

#include <memory>
#include <optional>
#include <utility>

namespace nesoi
{

/// Runs `work` in a thread of its own. Then the event loop calls `done` with the result, unless the context was
/// destroyed. The destructor of the context waits for the thread.
template <typename Work, typename Done>
void runInBackground(QObject &context, Work work, Done done)
{
    const auto result = std::make_shared<std::optional<decltype(work())>>();
    QThread *thread = QThread::create([result, work = std::move(work)] { result->emplace(work()); });
    thread->setParent(&context);
    QObject::connect(thread, &QThread::finished, &context, [thread, result, done = std::move(done)] {
        thread->deleteLater();
        done(std::move(**result));
    });
    thread->start();
}

} // namespace nesoi
