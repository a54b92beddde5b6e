// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/instancelist.h"
#include "base/apipath.h"
#include "base/output.h"
#include "common/text/names.h"

#include <set>
#include <utility>

namespace nesoi::client
{

InstanceList::InstanceList(Nodes &nodes, const std::string &path, int limit)
{
    HttpRequest request
        = commandRequest("GET", "/instances?limit=" + std::to_string(limit) + "&path=" + percentEncoded(path));
    request.maxResponse = maxBodyBytes;
    response = sendAndWait(nodes, std::move(request));
    json = parseResponse(response.body);
    if (isUnknownRoute(response)) // Compat(0.4.0): These nodes do not have the list.
        doubt = "The node is too old to list instances. Upgrade nesoid.";
    else if (response.status != 200)
        doubt = problemOf(response);
    else if (json.find("instances") == nullptr)
        doubt = "The response is not a list of instances.";
    for (const ConfigValue &gap : json.at("incomplete").children)
        doubt += (doubt.empty() ? "" : " ") + gap.at("summary").text;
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
    const InstanceList list(nodes, application.empty() ? "/srv" : application);
    std::set<std::vector<std::string>> labels;
    std::vector<std::string> hosts;
    for (const ConfigValue &entry : list.instances()) {
        if (hostNameOf(entry) == instance.host) {
            labels.insert(elementTexts(entry.at("labels")));
            hosts.push_back(entry.at("host").text);
        }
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
        const InstanceList list(nodes, path);
        LivePatches live{{}, list.doubt};
        for (const ConfigValue &instance : list.instances()) {
            if (instance.at("state").text != "stopped" && flagMember(instance.at("applications").at(path), "trusted"))
                live.instances.push_back(patchNamesOf(instance));
        }
        return live;
    };
    return describeDifferences(before, after, options);
}

} // namespace nesoi::client
