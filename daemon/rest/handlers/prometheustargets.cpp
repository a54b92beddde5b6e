// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/prometheustargets.h"

#include "common/api/instances/hostattributes.h"
#include "discovery/hosttable.h"
#include "gossip/gossipservice.h"
#include "resource/canonicaljson.h"
#include "resource/serviceendpoint.h"
#include "rest/handlers/handlers.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int maxDepth = 1000; ///< Of stored documents, as --max-depth allows.

/// Prints a label. Other characters than letters, digits and underscores become underscores.
void addLabel(QByteArrayList &labels, QByteArray name, QByteArrayView value)
{
    static constexpr QByteArrayView allowed("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");
    std::ranges::replace_if(
        name, [](char c) { return !allowed.contains(c); }, '_');
    labels.append("      \"" + name + "\": " + jsonString(value));
}

void addAttributes(QByteArrayList &labels, const Record &host)
{
    const auto document = parseCanonicalObject(host.body(), maxDepth);
    for (const JsonMember &member : document ? document->members : std::vector<JsonMember>()) {
        using Type = JsonMember::Type;
        const bool isText = member.type == Type::String;
        // With updated_at, each heartbeat would make another target. So would each wait for a turn.
        if (member.key != "updated_at" && member.key != host_attribute::hostsTurn && member.key != "name"
            && (isText || member.type == Type::Number || member.type == Type::Boolean))
            addLabel(labels, "__meta_nesoi_attribute_" + member.key, isText ? member.string : member.text);
    }
}

/// Returns the text of a percent-encoded part of a URL. Bytes that are no UTF-8 are replaced, since labels are text.
QByteArray percentDecodedText(const QByteArray &encoded)
{
    return QString::fromUtf8(QByteArray::fromPercentEncoding(encoded)).toUtf8();
}

/// Adds a label for each parameter that can have one. Returns the query that Prometheus builds from these labels.
QByteArray addParameters(QByteArrayList &labels, const QByteArray &query)
{
    static const QRegularExpression form(QStringLiteral("[?&]([0-9A-Za-z_]+)=([^&]+)"));
    std::map<QByteArray, QByteArray> parameters;
    for (const QRegularExpressionMatch &match : form.globalMatch(QString::fromLatin1(query)))
        parameters.emplace(match.captured(1).toLatin1(),
                           percentDecodedText(match.captured(2).toLatin1().replace('+', ' ')));
    QByteArray built;
    for (const auto &[name, value] : parameters) {
        addLabel(labels, "__param_" + name, value);
        built += (built.isEmpty() ? '?' : '&') + name + '=' + value.toPercentEncoding(" ").replace(' ', '+');
    }
    return built;
}

/// Adds the labels from which Prometheus builds the URL. Without a path and a query, the job's metrics_path counts.
void addUrl(QByteArrayList &labels, const ServiceEndpoint &endpoint, const QByteArray &address)
{
    const QByteArray path = endpoint.path.isEmpty() && !endpoint.query.isEmpty() ? QByteArray("/") : endpoint.path;
    const QByteArray decodedPath = percentDecodedText(path);
    if (!path.isEmpty())
        addLabel(labels, "__metrics_path__", decodedPath);
    const QByteArray built = decodedPath.toPercentEncoding("$&+,/:;=@") + addParameters(labels, endpoint.query);
    // Labels cannot express "%2F" or a repeated parameter. But Prometheus copies the scheme unchecked to the beginning
    // of the URL. So the scheme can be the whole URL, and "#" turns the rest into a fragment, which is not sent.
    if (built != path + endpoint.query)
        addLabel(labels, "__scheme__", endpoint.scheme + "://" + address + path + endpoint.query + '#');
    else if (!endpoint.scheme.isEmpty())
        addLabel(labels, "__scheme__", endpoint.scheme);
}

bool canBeScraped(const ServiceEndpoint &endpoint)
{
    return endpoint.port != 0 && (endpoint.scheme.isEmpty() || endpoint.scheme == "http" || endpoint.scheme == "https");
}

QByteArray printHeadOfGroup(const Record &host, const ServiceEndpoint &endpoint)
{
    const QByteArray encodedAddress = endpoint.hostAndPort();
    const QByteArray address = percentDecodedText(encodedAddress); // An IPv6 address may have a zone.
    QByteArrayList labels;
    addUrl(labels, endpoint, encodedAddress);
    addLabel(labels, "__meta_nesoi_service", host.path().subject().name());
    addLabel(labels, "__meta_nesoi_host", host.name());
    return "  {\n    \"targets\": [" + jsonString(address) + "],\n    \"labels\": {\n" + labels.join(",\n");
}

/// Prints a group with one target for each host that has the endpoint.
class TargetsSource : public BodySource
{
public:
    /// service: empty for all.
    TargetsSource(HostTables<PrometheusHost> &tables, QByteArray service, QByteArray endpoint, TokenPointer access)
        : m_tables(tables)
        , m_service(std::move(service))
        , m_endpoint(std::move(endpoint))
        , m_access(std::move(access))
    {
    }

    State read(QByteArray &part) override
    {
        constexpr size_t chunksAtOnce = 16;
        if (!m_table)
            m_table = m_tables.read(m_service);
        if (!m_table)
            return State::More;
        const size_t end = std::min(m_next + chunksAtOnce, m_table->chunks.size());
        for (; m_next < end && part.size() < partSize; ++m_next) {
            for (const Table::Row &row : m_table->chunks[m_next]->rows)
                print(part, row);
        }
        if (m_next < m_table->chunks.size())
            return State::More;
        part.append(m_isEmpty ? "[]\n" : "\n]\n");
        return State::Complete;
    }

private:
    using Table = HostTable<PrometheusHost>;

    void print(QByteArray &out, const Table::Row &row)
    {
        const auto target = std::ranges::find(row.value.targets, m_endpoint, &PrometheusHost::Target::endpoint);
        if (target == row.value.targets.end() || (m_access && !mayRead(m_access, row.path())))
            return;
        out.append(std::exchange(m_isEmpty, false) ? "[\n" : ",\n").append(target->head);
        out.append(",\n      \"__meta_nesoi_alive\": ").append(row.state.isAlive ? "\"true\"" : "\"false\"");
        out.append(",\n      \"__meta_nesoi_maintenance\": ")
            .append(row.state.hasMaintenance ? "\"true\"" : "\"false\"");
        out.append(row.value.tail);
    }

    HostTables<PrometheusHost> &m_tables;
    const QByteArray m_service;
    const QByteArray m_endpoint;
    const TokenPointer m_access;
    Table::SnapshotPointer m_table; ///< Null until the table is up to date.
    size_t m_next = 0; ///< The next chunk.
    bool m_isEmpty = true; ///< No group was printed yet.
};

} // namespace

std::optional<PrometheusHost> PrometheusHost::of(const Record &host)
{
    PrometheusHost printed;
    for (const ServiceEndpoint &endpoint : endpointsOf(host.body())) {
        if (canBeScraped(endpoint))
            printed.targets.append({endpoint.name, printHeadOfGroup(host, endpoint)});
    }
    if (printed.targets.isEmpty())
        return std::nullopt;
    QByteArrayList labels{QByteArray()}; // The first label needs a comma, too.
    addAttributes(labels, host);
    printed.tail = labels.join(",\n") + "\n    }\n  }";
    return printed;
}

/// Returns the hosts of one or all services in the format of Prometheus' http_sd_config, as far as the client may read
/// them. Dead hosts stay in the list: otherwise an alert for them would end.
std::optional<Response> getPrometheusTargets(const ApiCall &call)
{
    const NodeContext &node = call.node;
    if (node.gossip.view()->defersToPeers()) // Prometheus ignores headers. After an error, it keeps its targets.
        return Response::of({503, "stale",
                             "This node may lack changes, because its disk refuses writes or it is catching up: ask "
                             "another one."});
    const std::optional<QByteArray> service = call.target.value("service");
    if (service && !ResourcePath::isName(*service))
        return Response::of(ResourcePath::services().member(*service).error());
    const TargetsSource source(*node.prometheus, service.value_or(QByteArray()),
                               call.target.value("endpoint").value_or("metrics"), call.access);
    return Response{.source = [source] { return std::make_unique<TargetsSource>(source); }};
}

} // namespace nesoi
