// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "receivers.h"

#include "resource/hookregistration.h"

namespace nesoi::simulation
{

namespace
{

constexpr quint64 receiverCount = 4; // Number of receivers, which hooks share.
constexpr VirtualTime patience = 3 * second; // A sender waits this long for a response.

QByteArray receiver(quint64 number)
{
    return "http://receiver" + QByteArray::number(number) + ":80";
}

QByteArray toText(const Subject &subject)
{
    QByteArray text = subject.empty() ? " nothing" : "";
    for (const auto &[path, state] : subject)
        text += ' ' + path + ' ' + state.first.toUpdatedAt().sliced(11) + (state.second ? " (dead)" : "");
    return text;
}

} // namespace

Receivers::Receivers(Timeline &timeline, Random random)
    : m_timeline(timeline)
    , m_random(random)
{
}

/// A web-hook that was registered before, even if it was deleted since then, may be notified of what it has missed.
void Receivers::registered(const Record &hook, const Subject &subject)
{
    const QByteArray path = hook.path().text();
    const auto earlier = m_views.lower_bound({path, {}, {}});
    const bool isNew = earlier == m_views.end() || std::get<0>(earlier->first) != path;
    m_views[keyOf(hook)] = {.subject = subject, .sent = isNew ? std::optional(subject) : std::nullopt};
}

std::optional<QByteArray> Receivers::objection(const Record &hook, const Subject &subject) const
{
    const View &view = m_views.at(keyOf(hook));
    if (view.subject == subject || view.isForgotten)
        return {};
    return "the receiver of " + hook.path().text() + " knows" + toText(view.subject) + "; there is" + toText(subject);
}

void Receivers::accountForLoss(const IsKnown &isKnown)
{
    for (auto &[key, view] : m_views)
        view.isForgotten = view.isForgotten || (view.last && !isKnown(*view.last));
}

void Receivers::deliver(const SimulatedDelivery &delivery, const std::function<void(bool isAccepted)> &ended)
{
    const VirtualTime duration = m_random.between(300, 30 * millisecond);
    const bool mayFail = m_behavior != Behavior::Flawless && !m_isHealed;
    const bool isDown = m_areAllDown || m_down.contains(receiverOf(parseHook(delivery.hook->body()).endpoint));
    const bool refuses = isDown || (mayFail && m_random.chance(0.03));
    const bool hangs = mayFail && m_random.chance(0.02);
    const bool isForgetful = hangs && m_behavior == Behavior::Forgetful && m_random.chance(0.5);
    if (!refuses && (!hangs || isForgetful)) {
        m_timeline.after(m_random.between(100, duration),
                         [this, delivery, sentAt = m_timeline.now()] { arrive(delivery, sentAt); });
    }
    m_timeline.after(hangs ? patience : duration, [this, delivery, ended, isAccepted = !refuses && !hangs] {
        if (!isAccepted)
            m_views.at(keyOf(*delivery.hook)).sent.reset();
        ended(isAccepted);
    });
}

void Receivers::arrive(const SimulatedDelivery &delivery, VirtualTime sentAt)
{
    const std::optional<Subject> subject = delivery.read();
    if (!subject || !m_ids.insert(delivery.id).second)
        return;
    // All registrations of a web-hook name the same endpoint.
    const QByteArray path = delivery.hook->path().text();
    for (auto one = m_views.lower_bound({path, {}, {}}); one != m_views.end() && std::get<0>(one->first) == path;
         ++one) {
        one->second.subject = *subject;
        one->second.last = delivery.checkpoint;
        one->second.isForgotten = false;
    }
    View &view = m_views.at(keyOf(*delivery.hook));
    // A host that was registered and deleted at once leaves the subject as it was.
    const bool isRepeated = delivery.subject == view.sent && delivery.changedAt <= view.changedAt;
    m_arrivals.push_back({delivery.hook->path(), sentAt, isRepeated ? std::optional(view.arrivedAt) : std::nullopt});
    view.sent = delivery.isOutdated ? std::nullopt : std::optional(delivery.subject);
    view.changedAt = delivery.changedAt;
    view.arrivedAt = m_timeline.now();
}

void Receivers::beginOutages()
{
    m_timeline.after(m_random.between(second, 30 * second), [this] {
        if (m_isHealed)
            return;
        const QByteArray name = receiver(m_random.below(receiverCount));
        m_down.insert(name);
        m_timeline.after(m_random.between(second, 15 * second), [this, name] { m_down.erase(name); });
        beginOutages();
    });
}

void Receivers::heal()
{
    m_isHealed = true;
    m_down.clear();
}

QByteArray Receivers::endpointOf(const ResourcePath &hook)
{
    quint64 sum = 0;
    for (const char character : hook.text())
        sum += static_cast<unsigned char>(character);
    return receiver(sum % receiverCount) + "/news";
}

} // namespace nesoi::simulation
