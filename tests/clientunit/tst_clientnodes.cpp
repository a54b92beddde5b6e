// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/nodes.h"

#include <QTest>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <string>
#include <thread>
#include <utility>

namespace tst_clientnodes
{

using namespace nesoi;
using namespace nesoi::client;

namespace
{

HttpResponse responseWith(int status, std::string body)
{
    HttpResponse response;
    response.status = status;
    response.body = std::move(body);
    return response;
}

/// Sends a request to a server on this machine that responds with 503 and this body.
HttpResponse requestFromUnavailableServer(const std::string &body)
{
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto *generic = reinterpret_cast<sockaddr *>(&address);
    socklen_t size = sizeof address;
    if (bind(listener, generic, size) != 0 || listen(listener, 1) != 0 || getsockname(listener, generic, &size) != 0)
        qFatal("No port is free.");
    std::thread server([&] {
        const int connection = accept(listener, nullptr, nullptr);
        const std::string response = "HTTP/1.1 503 Unavailable\r\nConnection: close\r\n\r\n" + body;
        std::array<char, 4096> request{};
        if (recv(connection, request.data(), request.size(), 0) > 0)
            send(connection, response.data(), response.size(), MSG_NOSIGNAL);
        close(connection);
    });

    EventLoop loop;
    Nodes nodes;
    nodes.urls = {"http://127.0.0.1:" + std::to_string(ntohs(address.sin_port))};
    HttpRequest request;
    request.url = "/app/shop";
    HttpResponse response = sendAndWait(loop, nodes, request);
    shutdown(listener, SHUT_RDWR);
    server.join();
    close(listener);
    return response;
}

} // namespace

class ClientNodesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void subtypeShowsAnUnknownRouteWhateverTheSentenceSays()
    {
        QVERIFY(isUnknownRoute(responseWith(404, R"({"subtype": "unknown-path", "detail": "No such path."})")));
        QVERIFY(!isUnknownRoute(responseWith(404, R"({"subtype": "no-rollout", "detail": "Nothing is here."})")));
    }

    void sentenceShowsAnUnknownRouteOfAnOldNode()
    {
        QVERIFY(isUnknownRoute(responseWith(404, R"({"detail": "Nothing is here. See /."})")));
        QVERIFY(!isUnknownRoute(responseWith(404, R"({"detail": "/app/shop does not exist."})")));
    }

    void otherResponsesAreNoUnknownRoute()
    {
        QVERIFY(!isUnknownRoute(responseWith(200, R"({"subtype": "unknown-path"})")));
        QVERIFY(!isUnknownRoute(responseWith(404, "<html>Nothing is here</html>")));
    }

    void nodeWithAFullDiskIsUnavailableAndNotSilent()
    {
        const HttpResponse response
            = requestFromUnavailableServer(R"({"type": "urn:nesoi:problem:storage", "detail": "The disk is full."})");
        QCOMPARE(response.status, 0);
        QVERIFY2(response.error.starts_with("No node is available ("), response.error.c_str());
        QVERIFY(response.error.ends_with("The disk is full.)."));
    }

    void responseOfAProxyIsNoResponseOfANode()
    {
        QVERIFY(requestFromUnavailableServer("<html>No backend</html>").error.starts_with("Cannot reach any node ("));
    }
};

QTEST_APPLESS_MAIN(ClientNodesTest)

} // namespace tst_clientnodes

#include "tst_clientnodes.moc"
