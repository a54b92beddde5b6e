// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/instancelist.h"
#include "base/apipath.h"
#include "base/output.h"
#include "common/text/names.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns the service and the name of a host, by which the list is ordered.
std::pair<std::string_view, std::string_view> rankInInstanceList(std::string_view host)
{
    const std::size_t slash = std::min(host.rfind('/'), host.size());
    return {host.substr(0, slash), host.substr(slash)};
}

/// Returns a sentence unless the response is a page. json: its body.
std::string explainMissingPage(const HttpResponse &response, const ConfigValue &json)
{
    if (isUnknownRoute(response)) // Compat(0.4.0): These nodes do not have the list.
        return "The node is too old to list instances. Upgrade nesoid.";
    if (response.status != 200)
        return problemOf(response);
    return json.find("instances") == nullptr ? "The response is not a list of instances." : "";
}

/// Compat(0.5.0): Its nodes have no `next`, so only the counts show that a list is cut.
bool hasUnlistedInstances(const ConfigValue &page)
{
    std::size_t total = 0;
    for (const ConfigValue &count : page.at("counts").children)
        total += countMember(page.at("counts"), count.key);
    return total > page.at("instances").children.size();
}

/// Collects the pages of a list. Each of them may come from another node.
class InstancePages
{
public:
    explicit InstancePages(const InstanceList::Options &options)
        : m_options(options)
    {
    }

    /// Returns whether to ask for the instances after lastHost().
    [[nodiscard]] bool add(ConfigValue &page, bool isFirst);
    void addGap(ConfigValue gap);
    /// Moves all that it has collected to a list, which has its first page.
    void finish(InstanceList &list);

    [[nodiscard]] const std::string &lastHost() const { return m_lastHost; }

private:
    const InstanceList::Options &m_options;
    ConfigValue m_instances{ConfigValue::Type::Array};
    ConfigValue m_gaps{ConfigValue::Type::Array};
    std::map<std::string, std::size_t> m_counts;
    std::size_t m_count = 0;
    std::string m_lastHost;
    bool m_hasEnded = false; ///< The last page has had the last instance.
};

bool InstancePages::add(ConfigValue &page, bool isFirst)
{
    const bool isCut = page.find("next") != nullptr || hasUnlistedInstances(page);
    const std::size_t before = m_count;
    for (ConfigValue &instance : std::ranges::find(page.children, "instances", &ConfigValue::key)->children) {
        // Compat(0.5.0): Its nodes ignore `after`.
        if (rankInInstanceList(instance.at("host").text) <= rankInInstanceList(m_lastHost))
            continue;
        m_lastHost = instance.at("host").text;
        ++m_counts[instance.at("state").text];
        ++m_count;
        if (!m_options.visit || m_options.visit(instance))
            m_instances.children.push_back(std::move(instance));
    }
    m_hasEnded = !isCut;
    const bool continues = isCut && m_count > before && m_count < m_options.limit && (isFirst || page.find("next"));
    bool isFilled = continues; // The next page fills the first gap with the reason "limit".
    for (const ConfigValue &gap : page.at("incomplete").children) {
        if (gap.at("reason").text != "limit" || !std::exchange(isFilled, false))
            addGap(gap);
    }
    return continues;
}

void InstancePages::addGap(ConfigValue gap)
{
    const auto isSame = [&gap](const ConfigValue &known) { return known.at("summary").text == gap.at("summary").text; };
    if (std::ranges::none_of(m_gaps.children, isSame))
        m_gaps.children.push_back(std::move(gap));
}

void InstancePages::finish(InstanceList &list)
{
    list.count = m_count;
    for (const ConfigValue &gap : m_gaps.children)
        list.doubt += (list.doubt.empty() ? "" : " ") + gap.at("summary").text;
    if (list.hasLaterPages && m_hasEnded) { // Instances may have changed since the first page.
        ObjectBuilder counts;
        for (const auto &[state, count] : m_counts)
            counts.set(state, jsonNumber(count));
        list.json.set("counts", std::move(counts).finish());
    }
    list.json.set("complete", jsonBoolean(m_gaps.children.empty()));
    list.json.set("incomplete", std::move(m_gaps));
    list.json.set("instances", std::move(m_instances));
    list.json.remove("next");
}

} // namespace

InstanceList::InstanceList(Nodes &nodes, const std::string &path, const Options &options)
{
    EventLoop loop;
    const auto ask = [&](std::size_t limit, const std::string &after) {
        HttpRequest request
            = commandRequest("GET",
                             "/instances?limit=" + std::to_string(std::min(limit, options.limit)) + "&path="
                                 + percentEncoded(path) + (after.empty() ? "" : "&after=" + percentEncoded(after)));
        request.needsCurrentData = options.needsCurrentData;
        return sendAndWait(loop, nodes, std::move(request));
    };
    response = ask(1000, {});
    json = parseResponse(response.body);
    doubt = explainMissingPage(response, json);
    if (!doubt.empty())
        return;
    InstancePages pages(options);
    hasLaterPages = pages.add(json, true);
    for (bool continues = hasLaterPages; continues;) {
        // A node keeps later pages small. Compat(0.5.0): Its nodes respond with as much as they can, from the start.
        const HttpResponse later = ask(100'000, pages.lastHost());
        ConfigValue page = parseResponse(later.body);
        if (const std::string failure = explainMissingPage(later, page); !failure.empty()) {
            ConfigValue gap{ConfigValue::Type::Object};
            gap.set("reason", ConfigValue::string("interrupted"));
            gap.set("summary",
                    ConfigValue::string("The instances after " + pages.lastHost() + " are missing. " + failure));
            pages.addGap(std::move(gap));
            break;
        }
        continues = pages.add(page, false);
    }
    pages.finish(*this);
}

InstanceList::InstanceList(Nodes &nodes, const std::string &path)
    : InstanceList(nodes, path, Options())
{
}

InstanceList::InstanceList(Nodes &nodes, const std::string &path, int limit)
    : InstanceList(nodes, path, Options{.limit = static_cast<std::size_t>(limit)})
{
}

std::string hostNameOf(const ConfigValue &instance)
{
    const std::string &path = instance.at("host").text;
    return path.substr(path.rfind('/') + 1);
}

PatchCombination patchNamesOf(const ConfigValue &instance)
{
    return patchNames(elementTexts(instance.at("labels")), hostNameOf(instance));
}

Instance withRegisteredLabels(Nodes &nodes, Instance instance, const std::string &application)
{
    if (instance.host.empty() || !instance.labels.empty())
        return instance;
    const auto isOfHost = [&instance](const ConfigValue &entry) { return hostNameOf(entry) == instance.host; };
    const InstanceList list(nodes, application.empty() ? "/srv" : application, {.visit = isOfHost});
    std::set<std::vector<std::string>> labels;
    std::vector<std::string> hosts;
    for (const ConfigValue &entry : list.instances()) {
        labels.insert(elementTexts(entry.at("labels")));
        hosts.push_back(entry.at("host").text);
    }
    if (hosts.empty() && !application.empty())
        return withRegisteredLabels(nodes, instance);
    const std::string advice = " The output is for an instance without labels. To name them, use --label.";
    if (labels.size() == 1)
        instance.labels = *labels.begin();
    else if (!hosts.empty())
        log("Warning: these hosts have different labels: " + listOf(hosts) + '.' + advice);
    else if (list.doubt.empty())
        log("Warning: no service has a host " + instance.host + '.' + advice);
    else
        log("Warning: the labels of " + instance.host + " cannot be read. " + list.doubt + advice);
    return instance;
}

std::vector<std::string> describeLiveDifferences(Nodes &nodes, const std::string &path, const ConfigValue &before,
                                                 const ConfigValue &after, DifferenceOptions options)
{
    options.readLivePatches = [&] {
        LivePatches live;
        const auto add = [&](const ConfigValue &instance) {
            if (instance.at("state").text != "stopped" && flagMember(instance.at("applications").at(path), "trusted"))
                live.instances.push_back(patchNamesOf(instance));
            return false;
        };
        live.doubt = InstanceList(nodes, path, {.visit = add}).doubt;
        return live;
    };
    return textsOf(describeDifferences(before, after, options));
}

} // namespace nesoi::client
