// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnszone.h"

#include <QSet>

#include <utility>
#include <vector>

namespace nesoi
{

using dns::Code;
using dns::Section;
using dns::Type;

namespace
{

constexpr size_t maxAliases = 8; ///< A longer chain of CNAME records counts as a loop.

bool isAlias(const std::optional<DnsNames::Records> &records)
{
    return records && !records->empty() && records->front().type == Type::Cname;
}

} // namespace

DnsZone::DnsZone(const Store &store, const ServiceIndex &index, const QByteArray &domain, std::function<Code()> refusal,
                 DnsNames::IsWithheld isWithheld)
    : m_names(store, index, domain, std::move(isWithheld))
    , m_refusal(std::move(refusal))
{
}

std::optional<QByteArray> DnsZone::respond(QByteArrayView message, Transport transport, const QHostAddress &local)
{
    const auto query = parseDnsQuery(message);
    if (!query)
        return QByteArray();
    const bool isTcp = transport == Transport::Tcp;
    const qsizetype maxSize = isTcp ? dns::maxTcp : query->edns.value_or(DnsQuery::Edns()).maxUdp;
    DnsResponse response(*query, maxSize);
    if (query->error != Code::NoError)
        return response.finish(query->error);
    if (!m_names.isInDomain(query->labels))
        return response.finish(Code::Refused);
    if (const Code refusal = m_refusal ? m_refusal() : Code::NoError; refusal != Code::NoError)
        return response.finish(refusal);
    if (transport == Transport::PublicUdp) {
        response.setTruncated();
        return response.finish(Code::NoError);
    }
    // These are more records than fit, so a response that lacks some is truncated.
    DnsNames::Lookup lookup{local, query->type, size_t(maxSize / dns::minRecordSize + 1)};
    const Answer answer = lookUp(*query, lookup);
    if (lookup.isUnfinished)
        return std::nullopt;
    if (lookup.isWithheld && answer.isNegative)
        return response.finish(Code::ServerFailure);
    // Over TCP, a client cannot ask for more. It gets a random choice of the hosts, which it could discard if
    // truncated.
    if (!write(answer, local, response) && !isTcp)
        response.setTruncated();
    return response.finish(answer.code);
}

DnsZone::Answer DnsZone::lookUp(const DnsQuery &query, DnsNames::Lookup &lookup)
{
    Answer answer;
    auto found = m_names.find(query.labels, lookup);
    bool isInDomain = true;
    while (isAlias(found)) {
        if (answer.aliases.size() == maxAliases)
            return {.isNegative = true}; // A name that leads into a loop has no CNAME. Resolvers would fail on it.
        answer.aliases.push_back(found->front());
        const QByteArrayList target = labelsOfDnsName(found->front().target);
        isInDomain = m_names.isInDomain(target);
        found = m_names.find(target, lookup);
    }
    if (!answer.aliases.empty() && (query.type == Type::Cname || query.type == Type::Any))
        return {.records = {answer.aliases.front()}};
    if (!isInDomain)
        return answer;
    if (found)
        answer.records = *std::move(found);
    else
        answer.code = Code::NoSuchName; // It describes the last name (RFC 2308, 2.1).
    if (query.type != Type::Any)
        std::erase_if(answer.records, [&](const DnsRecord &record) { return record.type != query.type; });
    answer.isNegative = answer.records.empty();
    return answer;
}

/// Adds as many records as fit. Returns whether all fit that the client needs (RFC 2181, 9).
bool DnsZone::write(const Answer &answer, const QHostAddress &local, DnsResponse &response) const
{
    std::optional<DnsResponse::Owner> owner = DnsResponse::askedName();
    for (const DnsRecord &alias : answer.aliases) {
        owner = response.add(Section::Answer, *owner, alias);
        if (!owner)
            return false;
    }
    if (answer.isNegative) // The SOA tells how long the client may remember this (RFC 2308, 3).
        return response.add(Section::Authority, {m_names.domain()}, m_names.soa()).has_value();

    std::vector<DnsResponse::Owner> targets;
    for (const DnsRecord &record : answer.records) {
        auto target = response.add(Section::Answer, *owner, record);
        if (!target)
            return false;
        if (record.type == Type::Srv || record.type == Type::Ns)
            targets.push_back(*std::move(target));
    }
    QSet<QByteArray> added; // Several ports may have the same address.
    for (const DnsResponse::Owner &target : targets) {
        const auto address = added.contains(target.name) ? std::nullopt : m_names.addressOf(target.name, local);
        if (address && !response.add(Section::Additional, target, *address))
            break;
        added.insert(target.name);
    }
    return true;
}

} // namespace nesoi
