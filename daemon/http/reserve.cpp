// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/reserve.h"

#include <sys/resource.h>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// The share of each Place in reservedDescriptors().
constexpr std::array<int, static_cast<size_t>(Place::Count)> sixteenths{0, 4, 6, 1, 3, 1, 1};

} // namespace

int reservedDescriptors()
{
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files); // Read each time, because it may change while the node is running (prlimit).
    return static_cast<int>(std::min<rlim_t>(1024, files.rlim_cur / 8));
}

void Reserve::setEssential(QByteArrayList requests)
{
    m_essential = std::move(requests);
}

std::optional<Place> Reserve::placeFor(QByteArrayView request) const
{
    for (const QByteArray &essential : m_essential) {
        const auto [inRequest, inEssential] = std::ranges::mismatch(request, essential);
        if (inRequest == request.end())
            return std::nullopt;
        if (inEssential != essential.end())
            continue;
        const QByteArrayView rest = request.sliced(essential.size() + (request[essential.size()] == '/' ? 1 : 0));
        if (rest.isEmpty())
            return std::nullopt;
        if (rest.front() == ' ' || rest.front() == '?')
            return request.startsWith("POST ") ? Place::Node : Place::Probe;
    }
    return Place::Refused;
}

bool Reserve::isEssential(QByteArrayView request) const
{
    return placeFor(request).value_or(Place::Refused) != Place::Refused;
}

bool Reserve::take(Place place)
{
    const auto index = static_cast<size_t>(place);
    const int limit = std::max(1, reservedDescriptors() * sixteenths[index] / 16);
    if (m_taken[index].fetch_add(1, std::memory_order_relaxed) < limit)
        return true;
    release(place);
    return false;
}

void Reserve::release(Place place)
{
    m_taken[static_cast<size_t>(place)].fetch_sub(1, std::memory_order_relaxed);
}

void Reserve::addProber(const QByteArray &address)
{
    const std::lock_guard lock(m_mutex);
    m_probers.insert(address, new bool(true));
}

bool Reserve::isProber(const QByteArray &address) const
{
    const std::lock_guard lock(m_mutex);
    return m_probers.contains(address);
}

} // namespace nesoi
