// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayList>
#include <QTcpServer>
#include <QTcpSocket>

#include <functional>

namespace nesoi
{

/// A proxy for a node that refuses certain requests. It responds with 404, as an older node does if it does not know
/// the path, or with another status. It can also lose their responses, send them twice, or respond with its own page.
///
/// Threads: one, with Qt's event loop.
class RejectingProxy : public QObject
{
    Q_OBJECT

public:
    /// rejected: beginnings of the requests to refuse, such as "GET /events". Clients must not pipeline requests.
    /// status: if empty, the node gets the request, but its response is lost.
    RejectingProxy(quint16 nodePort, QByteArrayList rejected, QByteArray status = "404 Not Found");

    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }
    /// Returns the requests so far that have this beginning.
    [[nodiscard]] QByteArrayList requests(QByteArrayView beginning) const;
    /// Makes the node claim to be of release 0.1.0.
    void reportOldRelease() { m_reportsOldRelease = true; }
    /// Adds a header, such as "Name: value", to each response with the status 200. Empty: none.
    void setAddedHeader(const QByteArray &header) { m_addedHeader = header; }
    /// Removes Cache-Control from the node's responses that have this beginning, such as "HTTP/1.1 204".
    void removeCacheControl(const QByteArray &beginning) { m_withoutCacheControl = beginning; }
    void setRejected(const QByteArrayList &rejected) { m_rejected = rejected; }
    /// Responds with a sign-in page, instead of imitating a node.
    void showPage() { m_showsPage = true; }
    /// Sends the requests twice instead of refusing them, and passes on only the second response.
    void repeat(const std::function<void()> &inBetween = [] {}) { m_inBetween = inBetween; }

private:
    void accept();
    void pass(QTcpSocket *client, QTcpSocket *node);
    [[nodiscard]] QByteArray editResponse(QByteArray bytes) const;
    [[nodiscard]] QByteArray refusalOf(const QByteArray &request) const;
    void sendAndDropResponse(const QByteArray &request) const;

    const quint16 m_nodePort;
    QByteArrayList m_rejected;
    const QByteArray m_status;
    bool m_reportsOldRelease = false;
    bool m_showsPage = false;
    std::function<void()> m_inBetween;
    QByteArray m_addedHeader;
    QByteArray m_withoutCacheControl;
    QByteArrayList m_requests;
    QTcpServer m_server;
};

} // namespace nesoi
