// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/readiness.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <string_view>
#include <utility>

namespace nesoi::client
{

Readiness::Readiness()
{
    if (const char *path = std::getenv("NOTIFY_SOCKET"))
        m_socket = path;
    unsetenv("NOTIFY_SOCKET");
}

void Readiness::announce()
{
    const std::string path = std::exchange(m_socket, {});
    sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
    if (path.empty() || path.size() >= sizeof address.sun_path)
        return;
    path.copy(address.sun_path, path.size());
    if (path.starts_with('@')) // An abstract socket
        address.sun_path[0] = '\0';

    constexpr std::string_view message = "READY=1";
    const int sender = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sendto(sender, message.data(), message.size(), 0, reinterpret_cast<const sockaddr *>(&address),
           static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size()));
    close(sender);
}

} // namespace nesoi::client
