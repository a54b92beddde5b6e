// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/proxy.h"

#include <arpa/inet.h>
#include <curl/curl.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <memory>
#include <sstream>
#include <vector>

namespace nesoi::client
{

namespace
{

std::string partOfUrl(const std::string &url, CURLUPart part)
{
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parts(curl_url(), curl_url_cleanup);
    char *text = nullptr;
    if (curl_url_set(parts.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK
        || curl_url_get(parts.get(), part, &text, CURLU_DEFAULT_PORT) != CURLUE_OK)
        return {};
    std::string result = text;
    curl_free(text);
    return result;
}

/// Returns the name in lower case, and without a final dot.
std::string comparableName(std::string name)
{
    std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    if (name.ends_with('.'))
        name.pop_back();
    return name;
}

/// Returns the comparableName() of the host, with an address in its usual form.
std::string hostOfUrl(const std::string &url)
{
    return comparableName(partOfUrl(url, CURLUPART_HOST));
}

/// Returns the first of these variables that has a value, or null.
const char *firstVariable(const std::vector<const char *> &names)
{
    const auto found = std::ranges::find_if(names, [](const char *name) {
        const char *value = std::getenv(name);
        return value != nullptr && *value != '\0';
    });
    return found != names.end() ? *found : nullptr;
}

/// Returns whether no_proxy lists the host or one of its domains. Ranges of addresses are not understood.
bool isExemptFromProxy(const std::string &url)
{
    const char *variable = firstVariable({"no_proxy", "NO_PROXY"});
    std::string list = variable != nullptr ? std::getenv(variable) : "";
    if (list == "*")
        return true;
    std::ranges::replace(list, ',', ' ');
    const std::string host = '.' + hostOfUrl(url);
    std::istringstream entries(list);
    for (std::string entry; entries >> entry;) {
        if (host.ends_with((entry.starts_with('.') ? "" : ".") + comparableName(entry)))
            return true;
    }
    return false;
}

/// Returns the variable from which libcurl takes the proxy, or null. Before version 8.7, it does not report that.
const char *proxyVariable(const std::string &url)
{
    if (isLocalUrl(url) || isExemptFromProxy(url))
        return nullptr;
    return url.starts_with("https:") ? firstVariable({"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"})
                                     : firstVariable({"http_proxy", "all_proxy", "ALL_PROXY"});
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

bool usesProxy(const std::string &url)
{
    return proxyVariable(url) != nullptr;
}

std::string hostAndPortOf(const std::string &url)
{
    return partOfUrl(url, CURLUPART_HOST) + ':' + partOfUrl(url, CURLUPART_PORT);
}

std::string nameToLookUp(const std::string &url)
{
    const std::string host = partOfUrl(url, CURLUPART_HOST);
    in_addr address{};
    const bool isAddress = host.starts_with('[') || inet_pton(AF_INET, host.c_str(), &address) == 1;
    return isAddress || isLocalUrl(url) || usesProxy(url) ? std::string() : host;
}

std::string describeProxy(const std::string &url)
{
    const char *name = proxyVariable(url);
    if (name == nullptr)
        return {};
    return " through the proxy " + withoutPassword(std::getenv(name)) + " (from " + name
        + ", unless no_proxy names the node)";
}

} // namespace nesoi::client
