// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulinstance.h"

#include "discovery/consulservice.h"
#include "resource/canonicaljson.h"
#include "store/hash128.h"

#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// What "$" and a letter stand for in a pattern: the values in the order of ConsulInstance::of(), then the status.
constexpr QByteArrayView consulValueLetters("nsapoitmS");

/// The text of a form, cut at the places of its values.
struct ConsulPattern {
    struct Part {
        QByteArray text;
        size_t value; ///< It follows the text.
    };

    explicit ConsulPattern(const QByteArray &pattern)
        : size(pattern.size())
    {
        const QByteArrayList texts = pattern.split('$');
        end = texts.first();
        for (const QByteArray &text : texts.sliced(1))
            parts.push_back({std::exchange(end, text.sliced(1)), size_t(consulValueLetters.indexOf(text.front()))});
    }

    std::vector<Part> parts;
    QByteArray end;
    qsizetype size;
};

/// Returns the patterns in the order of the forms.
std::vector<ConsulPattern> makeConsulPatterns()
{
    const QByteArray id = R"("$s:$n")"; // Unique in the cluster. Traefik and Spring mix up instances with the same one.
    const QByteArray indexes = R"("CreateIndex":$i,"ModifyIndex":$i)";
    const QByteArray ofNode = R"("ID":"","Node":"$n","Address":$a,"Datacenter":)" + jsonString(consulDatacenter)
        + R"(,"TaggedAddresses":{},)" + indexes;
    const auto ofService = [&id](const QByteArray &prefix) -> QByteArray {
        const QByteArray next = ",\"" + prefix;
        return '"' + prefix + "ID\":" + id + next + "Tags\":$t" + next + "Address\":$a" + next + "Port\":$p" + next
            + "Meta\":$m" + next + R"(Weights":{"Passing":1,"Warning":1})" + next + "EnableTagOverride\":false";
    };
    const QByteArray node = '{' + ofNode + R"(,"Meta":{}})";
    const QByteArray service = R"({"Service":"$s",)" + ofService({}) + ',' + indexes + '}';
    // Traefik watches only the checks and the names of services. With Output, it also notices another port.
    const QByteArray check = R"({"Node":"$n","CheckID":"service:$s:$n","Name":"Heartbeat","Status":"$S","Notes":"",)"
                             R"("Output":$o,"ServiceID":)"
        + id + R"(,"ServiceName":"$s","ServiceTags":$t,"Type":"ttl",)" + indexes + '}';
    return {ConsulPattern(node), ConsulPattern(id + ':' + service), ConsulPattern(check),
            ConsulPattern('{' + ofNode + R"(,"NodeMeta":{},"ServiceKind":"","ServiceName":"$s",)" + ofService("Service")
                          + '}'),
            ConsulPattern(R"({"Node":)" + node + R"(,"Service":)" + service + R"(,"Checks":[)" + check + "]}")};
}

const ConsulPattern &patternOf(ConsulInstance::Form form)
{
    static const std::vector<ConsulPattern> patterns = makeConsulPatterns();
    return patterns[size_t(form)];
}

} // namespace

std::optional<ConsulInstance> ConsulInstance::of(const Record &host)
{
    const std::optional<ServiceEndpoint> endpoint = consulEndpointOf(host.body());
    if (!endpoint)
        return std::nullopt;
    QByteArray tags = "[";
    visitConsulTags(host.body(),
                    [&](QByteArrayView tag) { tags.append(tags.size() > 1 ? "," : "").append(jsonString(tag)); });
    const std::array<QByteArray, valueCount> values{host.name().toByteArray(), // Names need no escaping.
                                                    host.path().subject().name().toByteArray(),
                                                    jsonString(endpoint->host),
                                                    QByteArray::number(endpoint->port),
                                                    jsonString(endpoint->hostAndPort()),
                                                    QByteArray::number(host.changedAt.toMicroseconds()),
                                                    tags.append(']'),
                                                    printConsulMeta(host.body(), *endpoint)};
    ConsulInstance instance;
    Hash128 hash;
    for (size_t i = 0; i < valueCount; ++i) {
        instance.m_offsets[i + 1] = quint32(instance.m_values.append(values[i]).size());
        hash.absorb(values[i]);
    }
    instance.m_hash = hash.low;
    return instance;
}

void ConsulInstance::print(QByteArray &out, Form form, bool isPassing) const
{
    const ConsulPattern &pattern = patternOf(form);
    for (const auto &[text, value] : pattern.parts) {
        out.append(text);
        if (value == valueCount)
            out.append(isPassing ? "passing" : "critical");
        else
            out.append(m_values.constData() + m_offsets[value], m_offsets[value + 1] - m_offsets[value]);
    }
    out.append(pattern.end);
}

qsizetype ConsulInstance::Outline::estimateSize(Form form) const
{
    return patternOf(form).size + qsizetype(valuesSize) * (form == Form::HealthEntry ? 3 : 1);
}

quint64 ConsulInstance::Outline::hash(Form form, bool isPassing) const
{
    const bool showsFailure = !isPassing && (form == Form::Check || form == Form::HealthEntry);
    return showsFailure ? mixBits(valuesHash) : valuesHash;
}

} // namespace nesoi
