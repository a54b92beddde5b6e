// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/instances/hostattributes.h"
#include "discovery/hostlists.h"
#include "gossip/gossipservice.h"
#include "resource/canonicaljson.h"
#include "resource/scalars.h"
#include "resource/serviceendpoint.h"
#include "rest/handlers/handlers.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace nesoi
{

namespace
{

/// Appends a label, with a comma unless it is the first. Other characters than letters, digits and underscores become
/// underscores.
void addLabel(QByteArray &labels, QByteArray name, QByteArrayView value)
{
    static constexpr QByteArrayView allowed("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");
    std::ranges::replace_if(
        name, [](char c) { return !allowed.contains(c); }, '_');
    labels.append(labels.endsWith('{') ? "\n      \"" : ",\n      \"")
        .append(name)
        .append("\": ")
        .append(jsonString(value));
}

void addAttributes(QByteArray &labels, const Record &host)
{
    visitTopLevelScalars(host.body(), [&](const Scalar &member) {
        const QByteArray key = member.key.toByteArray();
        // With updated_at, each heartbeat would make another target. So would each wait for a turn.
        if (key != "updated_at" && key != host_attribute::hostsTurn && key != "name")
            addLabel(labels, "__meta_nesoi_attribute_" + key, member.text);
    });
}

/// Returns the text of a percent-encoded part of a URL. Bytes that are no UTF-8 are replaced, since labels are text.
QByteArray percentDecodedText(const QByteArray &encoded)
{
    return QString::fromUtf8(QByteArray::fromPercentEncoding(encoded)).toUtf8();
}

/// Adds a label for each parameter that can have one. Returns the query that Prometheus builds from these labels.
QByteArray addParameters(QByteArray &labels, const QByteArray &query)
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
void addUrl(QByteArray &labels, const ServiceEndpoint &endpoint, const QByteArray &address)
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

/// Appends a group with one target, and a comma in front of it.
void printTargetGroup(QByteArray &out, const HostTable::Row &row, const Record &host, const ServiceEndpoint &endpoint)
{
    const QByteArray encodedAddress = endpoint.hostAndPort();
    const QByteArray address = percentDecodedText(encodedAddress); // An IPv6 address may have a zone.
    out.append(",\n  {\n    \"targets\": [").append(jsonString(address)).append("],\n    \"labels\": {");
    addUrl(out, endpoint, encodedAddress);
    addLabel(out, "__meta_nesoi_service", row.service());
    addLabel(out, "__meta_nesoi_host", row.host());
    addLabel(out, "__meta_nesoi_alive", row.isAlive ? "true" : "false");
    addLabel(out, "__meta_nesoi_maintenance", row.hasMaintenance ? "true" : "false");
    addAttributes(out, host);
    out.append("\n    }\n  }");
}

/// Prints a group with one target for each host that has the endpoint.
class TargetsSource : public BodySource
{
public:
    /// service: empty for all. restriction: the client's token, or null if it may read all these hosts.
    TargetsSource(HostLists &lists, QByteArray service, QByteArray endpoint, TokenPointer restriction)
        : m_lists(lists)
        , m_service(std::move(service))
        , m_endpoint(std::move(endpoint))
        , m_restriction(std::move(restriction))
    {
    }

    State read(QByteArray &part) override
    {
        if (!m_printer && !start())
            return State::More;
        const qsizetype begin = part.size();
        const bool isComplete = m_printer->append(
            part, [this](size_t chunk) { return m_chunks[chunk]->serial; },
            std::bind_front(&TargetsSource::print, this));
        if (part.size() > begin && std::exchange(m_isEmpty, false))
            part[begin] = '[';
        if (!isComplete)
            return State::More;
        part.append(m_isEmpty ? "[]\n" : "\n]\n");
        return State::Complete;
    }

private:
    /// Returns false if the table is not up to date yet.
    bool start()
    {
        m_snapshot = m_lists.table().read();
        if (!m_snapshot)
            return false;
        m_chunks = m_service.isEmpty() ? HostTable::Chunks(m_snapshot->byService) : m_snapshot->ofService(m_service);
        const QByteArray rules = m_restriction ? m_restriction->rules.print() : QByteArray();
        m_printer.emplace(m_lists, "targets\n" + m_service + '\n' + m_endpoint.toHex() + '\n' + rules, m_chunks);
        return true;
    }

    bool print(size_t chunk, QByteArray &out) const
    {
        bool isCurrent = true;
        for (const HostTable::Row &row : m_chunks[chunk]->rows) {
            if ((!m_service.isEmpty() && row.service() != QByteArrayView(m_service))
                || !mayRead(m_restriction, row.path))
                continue;
            const RecordPointer host = m_lists.table().recordOf(row);
            isCurrent = isCurrent && host && host->changedAt == row.changedAt;
            const auto endpoint = host ? findEndpoint(host->body(), m_endpoint) : std::nullopt;
            if (endpoint && canBeScraped(*endpoint))
                printTargetGroup(out, row, *host, *endpoint);
        }
        return isCurrent;
    }

    HostLists &m_lists;
    const QByteArray m_service;
    const QByteArray m_endpoint;
    const TokenPointer m_restriction;
    // These are set by start():
    HostTable::SnapshotPointer m_snapshot;
    HostTable::Chunks m_chunks;
    std::optional<HostLists::Printer> m_printer;
    bool m_isEmpty = true; ///< No group was printed yet.
};

} // namespace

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
    const bool mayReadAll = !call.access || call.access->rules.allowsAllBelow("/srv", Right::Read);
    const TargetsSource source(*node.hostLists, service.value_or(QByteArray()),
                               call.target.value("endpoint").value_or("metrics"), mayReadAll ? nullptr : call.access);
    return Response{.source = [source] { return std::make_unique<TargetsSource>(source); }};
}

} // namespace nesoi
