// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/proxy.h"

#include <arpa/inet.h>
#include <curl/curl.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <memory>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Returns the host in lower case, with an address in its usual form.
std::string hostOfUrl(const std::string &url)
{
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parts(curl_url(), curl_url_cleanup);
    char *text = nullptr;
    if (curl_url_set(parts.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK
        || curl_url_get(parts.get(), CURLUPART_HOST, &text, 0) != CURLUE_OK)
        return {};
    std::string host = text;
    curl_free(text);
    std::ranges::transform(host, host.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    if (host.ends_with('.'))
        host.pop_back();
    return host;
}

} // namespace

bool isLocalUrl(const std::string &url)
{
    const std::string host = hostOfUrl(url);
    if (in_addr address{}; inet_pton(AF_INET, host.c_str(), &address) == 1)
        return host.starts_with("127.") || host == "0.0.0.0";
    return host == "localhost" || host.ends_with(".localhost") || host == "[::1]" || host == "[::]"
        || host.starts_with("[::ffff:127.");
}

std::string withoutPassword(const std::string &url)
{
    const std::size_t at = url.rfind('@');
    if (at == std::string::npos)
        return url;
    const std::size_t scheme = url.find("://");
    return url.substr(0, scheme < at ? scheme + 3 : 0) + "***" + url.substr(at);
}

std::string describeProxy(const std::string &url)
{
    if (isLocalUrl(url))
        return {};
    // The variables that libcurl reads, in its order. Before version 8.7, it does not report whether it used a proxy.
    const std::vector<const char *> names = url.starts_with("https:")
        ? std::vector{"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"}
        : std::vector{"http_proxy", "all_proxy", "ALL_PROXY"};
    for (const char *name : names) {
        if (const char *proxy = std::getenv(name); proxy != nullptr && *proxy != '\0')
            return " through the proxy " + withoutPassword(proxy) + " (from " + name
                + ", unless no_proxy names the node)";
    }
    return {};
}

} // namespace nesoi::client
