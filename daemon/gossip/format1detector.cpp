// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/format1detector.h"

#include "clocks.h"
#include "http/boundedrequest.h"
#include "logging.h"

#include <QNetworkProxy>
#include <QNetworkReply>
#include <QTimer>
#include <QUrl>

#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs format1Pause = 60'000;
constexpr MonotonicMs seedPatience = 2000;
constexpr size_t maxFormat1Nodes = 20; // Logged per minute, because sender addresses can be forged.
constexpr int maxSeedRequests = 4; // Per call.
constexpr int seedRequestTimeoutMs = 5000;
constexpr qint64 maxSeedResponseBytes = 4096;

} // namespace

Format1Detector::Format1Detector(QObject *parent)
    : QObject(parent)
    , m_network(this)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
}

bool Format1Detector::isFormat1(QByteArrayView datagram)
{
    return datagram.startsWith("NS\x01");
}

void Format1Detector::report(const NetworkAddress &node)
{
    const MonotonicMs now = monotonicMilliseconds();
    std::erase_if(m_loggedAt, [now](const auto &logged) { return now - logged.second >= format1Pause; });
    if (m_loggedAt.size() < maxFormat1Nodes && m_loggedAt.emplace(node, now).second)
        qCWarning(lcGossip,
                  "The node at %s speaks wire format 1, so it cannot form a cluster with this node. Stop all nodes of "
                  "that release, and upgrade them together.",
                  node.toText().constData());
}

void Format1Detector::checkSeeds(const std::vector<NetworkAddress> &silentSeeds)
{
    const MonotonicMs now = monotonicMilliseconds();
    const auto before = std::exchange(m_nextRequests, {});
    for (const NetworkAddress &seed : silentSeeds) {
        const auto known = before.find(seed);
        m_nextRequests[seed] = known == before.end() ? now + seedPatience : known->second;
    }
    int requests = 0;
    for (auto &[seed, due] : m_nextRequests) {
        if (due <= now && ++requests <= maxSeedRequests) {
            due = now + format1Pause;
            sendRequest(seed);
        }
    }
}

/// The request is invalid on purpose: the type of the error identifies the version, and nothing else happens.
void Format1Detector::sendRequest(const NetworkAddress &seed)
{
    QNetworkRequest request = plainRequest(QUrl(QString::fromLatin1("http://" + seed.toText() + "/cluster/catch-up")));
    request.setRawHeader("Content-Type", "application/octet-stream");
    request.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    QNetworkReply *reply = m_network.post(request, QByteArray(probe));
    connect(reply, &QNetworkReply::readyRead, this, [reply] {
        if (reply->bytesAvailable() > maxSeedResponseBytes)
            reply->abort();
    });
    connect(reply, &QNetworkReply::finished, this, [this, reply, seed] {
        reply->deleteLater();
        const QByteArray problem = reply->isOpen() ? reply->readAll() : QByteArray();
        // This version has the same type of problem, and names the format in it.
        if (problem.contains("urn:nesoi:problem:bad-catch-up") && !problem.contains("wire format 1"))
            report(seed);
    });
    QTimer::singleShot(seedRequestTimeoutMs, reply, &QNetworkReply::abort);
}

} // namespace nesoi
