// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/compareclient.h"

#include "gossip/comparecodec.h"
#include "logging.h"

namespace nesoi
{

namespace
{

constexpr int silenceTimeoutMs = 10'000;
constexpr int responseTimeoutMs = 60'000; // A slow member must not delay comparisons with others.

} // namespace

CompareClient::CompareClient(quint64 cluster, PeerSecurity &security, QObject *parent)
    : QObject(parent)
    , m_cluster(cluster)
    , m_client(security, this)
{
}

void CompareClient::send(const OutgoingComparison &comparison, const Received &received)
{
    stop();
    m_client.send({.member = comparison.address,
                   .path = "/cluster/compare",
                   .content = encode(comparison.request, m_cluster),
                   .timeoutMs = responseTimeoutMs,
                   .silenceTimeoutMs = silenceTimeoutMs},
                  [this, member = comparison.address, received](const Result<QByteArray, QString> &response) {
                      received(read(response, member));
                  });
}

void CompareClient::stop()
{
    m_client.stop();
}

std::optional<CompareResponse> CompareClient::read(const Result<QByteArray, QString> &response,
                                                   const NetworkAddress &member) const
{
    if (!response) {
        qCInfo(lcGossip, "Comparing with %s failed (%ls). It will be repeated.", member.toText().constData(),
               qUtf16Printable(response.error()));
        return std::nullopt;
    }
    auto decoded = decodeCompareResponse(*response, m_cluster);
    if (!decoded)
        qCWarning(lcGossip, "%s responded to a comparison in a way that this release does not understand.",
                  member.toText().constData());
    return decoded;
}

} // namespace nesoi
