// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "eventclient.h"
#include "nodeprocess.h"
#include "reservedport.h"
#include "restclient.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <utility>

namespace tst_proxies
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// A program in front of the nodes, in a folder of its own.
struct Proxy {
    QTemporaryDir folder{};
    QProcess process{};
    quint16 port = 0;
};

/// Returns the configuration that docs/proxies.md shows for a program.
QByteArray documentedConfiguration(const QByteArray &program)
{
    QFile file(QFINDTESTDATA("../../docs/proxies.md"));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const QByteArray text = file.readAll();
    const QByteArray begin = "\n```" + program + '\n';
    const qsizetype from = text.indexOf(begin) + begin.size();
    return text.sliced(from, text.indexOf("\n```\n", from) + 1 - from);
}

/// Returns the rest of an nginx configuration, so that it runs without its usual folders, as one process.
QByteArray withFrameOfNginx(const QByteArray &configuration)
{
    return "daemon off; master_process off; pid nginx.pid;\nevents {}\nhttp {\naccess_log off;\n"
           "client_body_temp_path t1; proxy_temp_path t2; fastcgi_temp_path t3; uwsgi_temp_path t4; scgi_temp_path "
           "t5;\n"
        + configuration + "}\n";
}

} // namespace

/// Tests the configurations of docs/proxies.md with the real programs in front of three nodes.
class TestProxies : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data();
    void initTestCase();
    void cleanupTestCase();
    void init();

    void linksLeadThroughTheProxy();
    void aNewHookIsFoundAtItsLocation();
    void eventsArriveAtOnce();
    void aWaitingReadArrivesWithTheChange();
    void tagsOfCompressedResponsesAreAccepted();
    void aClientStaysWithOneNode();
    void requestsForNodesOnlyAreDenied();

private:
    void start(Proxy &proxy, const QString &program, const QStringList &arguments, QByteArray configuration,
               const std::vector<std::pair<QByteArray, QByteArray>> &changes);

    std::array<NodeProcess, 3> m_nodes;
    Proxy m_nginx;
    Proxy m_haproxy;
    quint16 m_port = 0; ///< Of the proxy that the current test uses.
};

void TestProxies::initTestCase_data()
{
    QTest::addColumn<Proxy *>("proxy");
    QTest::newRow("nginx") << &m_nginx;
    QTest::newRow("haproxy") << &m_haproxy;
}

void TestProxies::initTestCase()
{
    QVERIFY(m_nodes[0].start());
    QVERIFY(m_nodes[1].start(clusterOptions({&m_nodes[0]})));
    QVERIFY(m_nodes[2].start(clusterOptions({&m_nodes[0]})));
    // Otherwise HAProxy would leave a node out at first, and later move clients to it in the middle of a test.
    for (const NodeProcess &node : m_nodes)
        QTRY_COMPARE(RestClient(node.port()).get("/readyz").status, 200);
    // On loopback and without TLS.
    start(m_nginx, u"nginx"_s, {u"-e"_s, u"stderr"_s, u"-p"_s, m_nginx.folder.path(), u"-c"_s},
          withFrameOfNginx(documentedConfiguration("nginx")),
          {{"listen 443 ssl;", "listen 127.0.0.1:PORT;"},
           {"ssl_certificate /etc/ssl/nesoi.example.pem;", ""},
           {"ssl_certificate_key /etc/ssl/nesoi.example.key;", ""}});
    start(m_haproxy, u"haproxy"_s, {u"-db"_s, u"-f"_s}, documentedConfiguration("haproxy"),
          {{"bind :443 ssl crt /etc/haproxy/nesoi.example.pem", "bind 127.0.0.1:PORT"}});
}

void TestProxies::cleanupTestCase()
{
    for (Proxy *proxy : {&m_nginx, &m_haproxy}) {
        proxy->process.kill();
        proxy->process.waitForFinished();
    }
}

/// Runs a program with a changed configuration, whose path is its last argument.
void TestProxies::start(Proxy &proxy, const QString &program, const QStringList &arguments, QByteArray configuration,
                        const std::vector<std::pair<QByteArray, QByteArray>> &changes)
{
    const QString path = QStandardPaths::findExecutable(program, {u"/usr/sbin"_s, u"/usr/local/sbin"_s});
    if (path.isEmpty())
        return;
    for (const auto &[documented, changed] : changes) {
        QVERIFY2(configuration.contains(documented), documented);
        configuration.replace(documented, changed);
    }
    for (size_t i = 0; i < m_nodes.size(); ++i)
        configuration.replace("10.0.0." + QByteArray::number(i + 1) + ":6553",
                              "127.0.0.1:" + QByteArray::number(m_nodes[i].port()));
    const ReservedPort reserved; // Neither program can choose a port by itself.
    const quint16 port = reserved.number();
    configuration.replace("PORT", QByteArray::number(port));
    QFile file(proxy.folder.filePath(u"configuration"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(configuration);
    file.close();
    proxy.process.setProcessChannelMode(QProcess::ForwardedChannels);
    proxy.process.start(path, arguments + QStringList{file.fileName()});
    QTRY_COMPARE(RestClient(port).get("/config/livez").status, 200);
    proxy.port = port;
}

void TestProxies::init()
{
    QFETCH_GLOBAL(Proxy *, proxy);
    m_port = proxy->port;
    if (m_port == 0)
        QSKIP("This proxy is not installed: install nginx-light and haproxy.");
}

void TestProxies::linksLeadThroughTheProxy()
{
    const QByteArray replaced("X-Forwarded-Proto: http\r\nX-Forwarded-Host: other\r\nX-Forwarded-Prefix: /other\r\n");
    for (const QByteArray &fields : {QByteArray(), replaced})
        QCOMPARE(linkTarget(RestClient(m_port).get("/config/app/a", fields), "Subscriptions"),
                 QByteArray("https://node/config/app/a/web-hooks"));
}

void TestProxies::aNewHookIsFoundAtItsLocation()
{
    const QByteArray name = 'h' + QByteArray::number(m_port);
    const RawResponse posted = RestClient(m_port).post("/config/app/a/web-hooks", hookBody(name));
    QCOMPARE(posted.status, 201);
    const QByteArray path = "/config/app/a/web-hooks/" + name;
    const QByteArray location = posted.field("Location");
    QVERIFY2(location == path || location == "https://node" + path, location);
}

void TestProxies::eventsArriveAtOnce()
{
    EventClient events(m_port, "/config/events?path=/app/told");
    QVERIFY2(events.readBlock(), events.fault());
    QCOMPARE(RestClient(m_port).put("/config/app/told", applicationBody("told")).status / 100, 2);
    const auto event = events.next();
    QVERIFY2(event, events.fault());
    QVERIFY2(event->data.endsWith("\"uri\": \"https://node/config/app/told\"}"), event->data);
}

void TestProxies::aWaitingReadArrivesWithTheChange()
{
    RestClient client(m_port);
    const QByteArray tag = client.put("/config/app/waited", applicationBody("waited", "1")).field("ETag");
    RawClient waiting(m_port);
    waiting.send(
        RawClient::requestBytes("GET", "/config/app/waited", {}, "Prefer: wait=300\r\nIf-None-Match: " + tag + "\r\n"));
    const RawResponse changed = client.put("/config/app/waited", applicationBody("waited", "2"));
    const auto answer = waiting.readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->body, changed.body);
}

void TestProxies::tagsOfCompressedResponsesAreAccepted()
{
    RestClient client(m_port);
    client.put("/config/app/packed", applicationBody("packed"));
    RawClient reader(m_port);
    const auto packed = reader.request("GET", "/config/app/packed", {}, "Accept-Encoding: gzip\r\n");
    QVERIFY(packed);
    QCOMPARE(packed->field("Content-Encoding"), QByteArray("gzip"));
    const QByteArray tag = packed->field("ETag");
    QVERIFY2(tag.startsWith("W/"), tag); // The proxy changed it.
    const QByteArray ifNoneMatch = "If-None-Match: " + tag + "\r\n";
    QCOMPARE(client.get("/config/app/packed", ifNoneMatch + "Prefer: wait=1\r\n").status, 304);
    const QByteArray ifMatch = "If-Match: " + tag + "\r\n";
    QCOMPARE(client.put("/config/app/packed", applicationBody("packed", "2"), ifMatch).status, 200);
    QCOMPARE(client.put("/config/app/packed", applicationBody("packed", "3"), ifMatch).status, 412);
}

void TestProxies::aClientStaysWithOneNode()
{
    const auto node
        = [this] { return jsonOf(RestClient(m_port).get("/config/cluster"))["self"_L1]["id"_L1].toString(); };
    const QString first = node();
    QVERIFY(!first.isEmpty());
    for (int i = 0; i < 10; ++i)
        QCOMPARE(node(), first);
}

void TestProxies::requestsForNodesOnlyAreDenied()
{
    for (const char *target : {"/config/cluster/compare", "/config/%63luster/hooks", "/cluster/hooks",
                               "/config//cluster/hooks", "/config/./cluster/hooks", "/config/app/../cluster/hooks"}) {
        const int status = RestClient(m_port).post(target, {}).status;
        QVERIFY2(status / 100 == 4, target);
    }
    for (NodeProcess &node : m_nodes)
        QVERIFY(node.isRunning());
}

QTEST_GUILESS_MAIN(TestProxies)

} // namespace tst_proxies

#include "tst_proxies.moc"
