// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/signin/contextfile.h"

#include "common/api/signin/loginflow.h"
#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "common/text/names.h"

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::size_t maxContextNodes = 1000;
constexpr std::array contextFileTexts{std::pair("ca", &ContextFile::certificates),
                                      std::pair("token", &ContextFile::token),
                                      std::pair("token_name", &ContextFile::tokenName)};

bool isOneWord(std::string_view text)
{
    return std::ranges::all_of(text, [](unsigned char c) { return c > ' ' && c != 0x7F; });
}

bool isUrlOfNode(const std::string &url)
{
    return (url.starts_with("https://") || url.starts_with("http://")) && isOneWord(url)
        && url.find_first_of("?#@") == std::string::npos;
}

std::string onlyCertificates(std::string_view pem)
{
    std::string kept;
    bool isInside = false;
    while (!pem.empty()) {
        const std::string_view line = pem.substr(0, std::min(pem.find('\n'), pem.size() - 1) + 1);
        pem.remove_prefix(line.size());
        if (line.starts_with("-----BEGIN "))
            isInside = line.contains("CERTIFICATE-----");
        if (isInside)
            kept += line;
        isInside = isInside && !line.starts_with("-----END ");
    }
    return kept;
}

} // namespace

Result<ContextFile, std::string> ContextFile::parse(std::string_view bytes)
{
    using namespace std::string_literals;
    if (bytes.empty())
        return "it is empty"s;
    const auto json = parseConfig(ConfigFormat::Json, decodeText(bytes).text);
    if (!json)
        return "line " + std::to_string(json.error().line) + " is not JSON";
    if (numberMember(*json, "nesoi_context") != "1")
        return "`nesoi_context` must be 1"s;

    ContextFile file{.nodes = elementTexts(json->at("nodes"))};
    for (const ConfigValue &field : json->children) {
        const auto *known = std::ranges::find(contextFileTexts, field.key,
                                              [](const auto &text) { return std::string_view(text.first); });
        if (known != contextFileTexts.end() && field.type == ConfigValue::Type::String)
            file.*known->second = field.text;
        else if (field.key != "nesoi_context" && field.key != "nodes")
            return "line " + std::to_string(field.line) + " is none of the strings `ca`, `token` and `token_name`";
    }
    for (std::string &url : file.nodes)
        url.erase(url.find_last_not_of('/') + 1);
    if (file.nodes.empty() || file.nodes.size() > maxContextNodes || !std::ranges::all_of(file.nodes, isUrlOfNode))
        return "`nodes` must list 1 to 1000 URLs such as https://10.0.0.1:6553"s;
    if (!file.certificates.empty() && onlyCertificates(file.certificates).empty())
        return "`ca` must contain certificates in PEM format"s;
    if (!isOneWord(file.token) || file.token.size() > maxTokenBytes)
        return "`token` must contain only a token"s;
    if (!file.tokenName.empty() && !isName(file.tokenName))
        return "`token_name` must be the name of a token"s;
    return file;
}

std::string ContextFile::print() const
{
    ConfigValue urls{ConfigValue::Type::Array};
    for (std::string url : nodes) {
        if (const std::size_t at = url.rfind('@'); at != std::string::npos)
            url = url.substr(0, url.find("//") + 2) + url.substr(at + 1);
        urls.children.push_back(ConfigValue::string(url));
    }
    ConfigValue json{ConfigValue::Type::Object};
    json.set("nesoi_context", jsonNumber(1));
    json.set("nodes", urls);
    ContextFile clean = *this;
    clean.certificates = onlyCertificates(certificates);
    for (const auto &[key, text] : contextFileTexts) {
        if (!(clean.*text).empty())
            json.set(key, ConfigValue::string(clean.*text));
    }
    return printIndented(json);
}

} // namespace nesoi
