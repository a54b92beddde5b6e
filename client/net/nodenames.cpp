// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/nodenames.h"
#include "base/proxy.h"

#include <netdb.h>
#include <pthread.h>

#include <algorithm>
#include <array>
#include <functional>
#include <system_error>
#include <thread>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds minLookupInterval{3};
constexpr std::size_t maxAddressesOfName = 64;

/// Returns the addresses in the order that the system prefers, with those of IPv6 in brackets.
std::vector<std::string> addressesOfName(const std::string &host)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *first = nullptr;
    if (getaddrinfo(host.c_str(), nullptr, &hints, &first) != 0)
        return {};
    std::vector<std::string> addresses;
    for (const addrinfo *entry = first; entry != nullptr; entry = entry->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        if (getnameinfo(entry->ai_addr, entry->ai_addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) != 0)
            continue;
        const std::string address = entry->ai_family == AF_INET6 ? '[' + std::string(text.data()) + ']' : text.data();
        const bool hasInterface = address.contains('%'); // CURLOPT_RESOLVE cannot name one.
        if (!hasInterface && std::ranges::count(addresses, address) == 0 && addresses.size() < maxAddressesOfName)
            addresses.push_back(address);
    }
    freeaddrinfo(first);
    return addresses;
}

/// Returns HttpRequest::addresses for each machine. If both families have the same number of addresses, each machine
/// most likely has one of each. In a pair, libcurl quickly finds the family that works.
std::vector<std::string> machinesAt(std::vector<std::string> addresses)
{
    std::vector<std::string> pairs;
    std::vector<std::string> others;
    for (const std::string &address : addresses)
        (address.starts_with('[') == addresses.front().starts_with('[') ? pairs : others).push_back(address);
    if (pairs.size() != others.size())
        return addresses;
    for (std::size_t machine = 0; machine < pairs.size(); ++machine)
        pairs[machine] += ',' + others[machine];
    return pairs;
}

} // namespace

std::string NodeTarget::name() const
{
    return withoutPassword(url) + (sharesUrl ? " at " + addresses : "");
}

void spreadOverNodes(std::vector<std::string> &nodes, const std::string &instance)
{
    const auto weight
        = [&instance](const std::string &node) { return std::hash<std::string>()(instance + ' ' + node); };
    std::ranges::sort(nodes, {}, weight);
}

void NodeNames::Name::lookUp()
{
    if (host.empty() || lookup.valid() || Clock::now() < nextLookup)
        return;
    nextLookup = Clock::now() + minLookupInterval;
    std::packaged_task<Addresses()> task([name = host] { return addressesOfName(name); });
    const std::shared_future<Addresses> result = task.get_future().share();
    // The thread inherits the mask. It must take no signal from the event loop.
    sigset_t all;
    sigset_t usual;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &usual);
    try {
        std::thread(std::move(task)).detach();
        lookup = result;
    } catch (const std::system_error &) { // The system refuses further threads, which libcurl then reports.
        hasResult = true;
    }
    pthread_sigmask(SIG_SETMASK, &usual, nullptr);
}

void NodeNames::Name::takeResult()
{
    if (!lookup.valid() || lookup.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
        return;
    const Addresses found = std::exchange(lookup, {}).get();
    hasResult = true;
    if (!found.empty() && !std::ranges::is_permutation(found, addresses)) // DNS servers rotate their records.
        addresses = found;
}

std::vector<NodeTarget> NodeNames::targetsOf(const std::vector<std::string> &urls, const std::string &spreadKey)
{
    std::erase_if(m_names, [&urls](const auto &entry) { return std::ranges::count(urls, entry.first) == 0; });
    std::vector<NodeTarget> targets;
    for (const std::string &url : urls) {
        const auto [entry, isNew] = m_names.try_emplace(url);
        Name &name = entry->second;
        if (isNew) {
            name.host = nameToLookUp(url);
            name.lookUp();
        }
        name.takeResult();
        std::vector<std::string> machines = machinesAt(name.addresses);
        if (!spreadKey.empty())
            spreadOverNodes(machines, spreadKey);
        if (machines.empty())
            targets.push_back({url});
        for (const std::string &addresses : machines)
            targets.push_back({url, addresses, machines.size() > 1});
    }
    return targets;
}

void NodeNames::refresh()
{
    for (auto &[url, name] : m_names) {
        name.takeResult();
        name.lookUp();
    }
}

bool NodeNames::isAwaited(const std::string &url) const
{
    const auto entry = m_names.find(url);
    return entry != m_names.end() && entry->second.lookup.valid() && !entry->second.hasResult;
}

} // namespace nesoi::client
