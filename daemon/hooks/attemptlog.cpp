// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/attemptlog.h"

#include "logging.h"
#include "resource/hookregistration.h"

#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

qsizetype bytesOf(const HookAttempt &attempt)
{
    return qsizetype(sizeof(HookAttempt)) + attempt.id.size() + attempt.application.size()
        + attempt.response.excerpt.size()
        + (attempt.response.reason.size() + attempt.response.loggedReason.size()) * qsizetype(sizeof(QChar))
        + 100; // Overhead of the containers.
}

constexpr MonotonicMs window = 60'000;
constexpr int maxLines = 50; ///< Per window.

} // namespace

void AttemptLog::add(const ResourcePath &hook, HookAttempt attempt)
{
    std::unique_ptr<std::vector<HookAttempt>> attempts(m_hooks.take(hook));
    if (!attempts)
        attempts = std::make_unique<std::vector<HookAttempt>>();
    if (attempts->size() == HookService::maxAttempts)
        attempts->pop_back();
    attempts->insert(attempts->begin(), std::move(attempt));
    qsizetype bytes = 0;
    for (const HookAttempt &one : *attempts)
        bytes += bytesOf(one);
    m_hooks.insert(hook, attempts.release(), bytes);
}

std::vector<HookAttempt> AttemptLog::of(const ResourcePath &hook) const
{
    const std::vector<HookAttempt> *attempts = m_hooks.object(hook);
    return attempts ? *attempts : std::vector<HookAttempt>();
}

void HookLogger::note(const Record &hook, const std::optional<HookState> &before, const std::optional<HookState> &after,
                      const HookResponse &response, MonotonicMs now)
{
    const int failures = before ? before->failures : 0;
    const bool isFailed = response.kind != HookResponse::Kind::Received;
    const bool isGivenUp = after && after->isFailing && !(before && before->isFailing);
    const bool isFinal = response.hasProbablyArrived || response.isGone;
    if (isFailed ? failures > 0 && !isGivenUp && !isFinal : failures == 0)
        return; // Nothing has changed.
    if (!mayWrite(now))
        return;
    const QByteArray text = hook.path().text();
    const char *path = text.constData();
    const QByteArray receiver = receiverOf(parseHook(hook.body()).endpoint);
    const QString &reason = response.loggedReason.isEmpty() ? response.reason : response.loggedReason;
    if (isFinal)
        qCWarning(lcHooks, "%s was not confirmed by %s: %ls", path, receiver.constData(), qUtf16Printable(reason));
    else if (isGivenUp)
        qCWarning(lcHooks,
                  "%s has failed for a day (%s: %ls). It is tried again when its application or service changes.", path,
                  receiver.constData(), qUtf16Printable(reason));
    else if (isFailed)
        qCWarning(lcHooks, "%s was not received by %s: %ls It is tried again for a day.", path, receiver.constData(),
                  qUtf16Printable(reason));
    else
        qCInfo(lcHooks, "%s is received by %s again, after %d failures.", path, receiver.constData(), failures);
}

bool HookLogger::mayWrite(MonotonicMs now)
{
    if (now - m_windowBegan >= window) {
        if (m_leftOut > 0)
            qCInfo(lcHooks, "%d more web-hooks began to fail, recovered or were given up.", m_leftOut);
        m_windowBegan = now;
        m_written = m_leftOut = 0;
    }
    if (m_written == maxLines) {
        ++m_leftOut;
        return false;
    }
    ++m_written;
    return true;
}

} // namespace nesoi
