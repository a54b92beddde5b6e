// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Checks the speed limits of the console's client, catalog and editor, and prints a Markdown table. The exit
// code is 1 if a limit is missed, and 2 if something could not be measured. README.md has the commands.

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "consolefixture.h"
#include "editor/pane/codepane.h"
#include "loopwatch.h"
#include "manyresources.h"
#include "nodeprocess.h"
#include "rejectingproxy.h"
#include "residentmemory.h"
#include "restclient.h"
#include "waiting.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <cstdio>
#include <future>
#include <stdexcept>
#include <vector>

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

int exitCode = 0;

void report(const QByteArray &title, double limit, double value)
{
    std::printf("| %s | %.0f | %.1f%s |\n", title.constData(), limit, value, value > limit ? " (missed)" : "");
    std::fflush(stdout);
    if (value > limit)
        exitCode = 1;
}

/// Throws if a step has failed. Unlike exit(), this ends the nodes.
void require(bool hasSucceeded, const char *problem)
{
    if (!hasSucceeded)
        throw std::runtime_error(problem);
}

/// A running node.
struct Node : NodeProcess {
    explicit Node(const QStringList &options = {}) { require(start(options), "nesoid does not start. Build it."); }
    [[nodiscard]] NodeAddress address() const { return {u"127.0.0.1"_s, port()}; }
};

/// Two nodes, and a client that follows the events of the first one.
struct Cluster {
    Cluster()
    {
        client.connectTo({entry.address()});
        waitUntil([this] { return client.knownNodes().size() == 2 && client.followsEvents(); });
    }

    Node entry{{u"--gossip-interval"_s, u"50"_s}};
    Node other{{u"--gossip-interval"_s, u"50"_s, u"--seed"_s, entry.address().toText()}};
    ClusterClient client;
};

void putApplications(quint16 port, int count)
{
    const auto application = [count](int number) {
        const QByteArray name = "application-" + QByteArray::number((number * 7'919) % count); // Not in sorted order.
        return TestResource{"/app/" + name, applicationBody(name, R"({"replicas": 3, "zone": ["a", "b"]})")};
    };
    require(putMany(port, count, application), "The node could not be filled.");
}

/// Writes an application. Returns the time until the spy has received another signal, in ms.
double measureChange(RestClient &rest, const QSignalSpy &changes)
{
    const qsizetype before = changes.size();
    const QByteArray name = "a" + QByteArray::number(before);
    QElapsedTimer timer;
    timer.start();
    require(rest.put("/app/" + name, applicationBody(name)).status == 201, "The node has refused a write.");
    waitUntil([&] { return changes.size() > before; });
    return static_cast<double>(timer.elapsed());
}

void measureListing()
{
    constexpr int count = 100'000;
    const Node node;
    putApplications(node.port(), count);
    const double before = residentMiB();
    const LoopWatch loop;
    ClusterClient client;
    Catalog catalog(client);
    client.connectTo({node.address()});
    report("the catalog reads 100,000 applications, ms", 2'000,
           waitUntil([&] { return catalog.progress().isComplete && catalog.applications().size() == count; }));
    report("meanwhile, the event loop is held up for at most, ms of CPU", 15, loop.longestMs());
    report("resident memory for them, MiB", 58, residentMiB() - before);
}

void measureBurst()
{
    constexpr int count = 20'000;
    const Node node;
    ClusterClient client;
    Catalog catalog(client);
    client.connectTo({node.address()});
    waitUntil([&] { return catalog.progress().isComplete && client.followsEvents(); });
    const LoopWatch loop;
    auto writer = std::async(std::launch::async, putApplications, node.port(), count);
    waitUntil([&] { return catalog.applications().size() == count; });
    writer.get();
    report("20,000 changes hold up the event loop for at most, ms of CPU", 25, loop.longestMs());
}

void measureStatus()
{
    constexpr int count = AttentionReport::maxEntries;
    ConsoleFixture fixture;
    const QByteArray host = hostBody("h", R"(, "ttl": 0.2)");
    const auto service = [&host](int number) {
        return TestResource{"/srv/s" + QByteArray::number(number) + "/h", host};
    };
    require(fixture.startNodes(1) && putMany(fixture.node(0).port(), count - 1, service),
            "The node could not be filled.");
    fixture.console().window().connectTo({{}, {fixture.address(0)}});
    waitUntil([&] { return fixture.console().catalog().progress().isComplete; });
    const AttentionReport &status = StatusWatch::of(fixture.console().client()).report();
    waitUntil([&] { return status.entries.size() == count - 1; });
    const LoopWatch loop;
    require(fixture.put("/srv/last/h", host), "The node has refused a write.");
    waitUntil([&] { return status.entries.size() == count; });
    QTest::qWait(100); // The overview lays out its list and paints it.
    report("a change among 10,000 problems holds up the event loop for at most, ms of CPU", 50, loop.longestMs());
}

void measureConnecting()
{
    const Node node;
    QTcpServer silent;
    require(silent.listen(QHostAddress::LocalHost), "No port is free.");
    ClusterClient client;
    client.connectTo({{u"127.0.0.1"_s, silent.serverPort()}, node.address()});
    report("connecting if the first address is silent, ms", 3'000, waitUntil([&] { return client.isOnline(); }));
}

double measureFailover(int signalNumber)
{
    Cluster cluster;
    cluster.entry.signal(signalNumber);
    return waitUntil([&] { return cluster.client.state().node == cluster.other.address(); });
}

void measureEvents()
{
    Cluster cluster;
    const QSignalSpy changes(&cluster.client, &ClusterClient::changed);
    RestClient rest(cluster.other.port());
    std::vector<double> times(21);
    std::ranges::generate(times, [&] { return measureChange(rest, changes); });
    std::ranges::sort(times);
    report("a PUT to another node until its event, median of 21, ms", 100, times[times.size() / 2]);
}

void measureLongPolling()
{
    const Node node;
    RejectingProxy proxy(node.port(), {"GET /events"});
    ClusterClient client;
    const QSignalSpy changes(&client, &ClusterClient::collectionChanged);
    client.connectTo({{u"127.0.0.1"_s, proxy.port()}});
    waitUntil([&] { return proxy.requests("HEAD /app").size() >= 2; });
    RestClient rest(node.port());
    report("a PUT until long polling reports it, ms", 1'000, measureChange(rest, changes));
}

void measureLongLine()
{
    QByteArray json = "{";
    for (int i = 0; json.size() < 400'000; ++i)
        json += "\"key" + QByteArray::number(i) + "\":" + QByteArray::number(i * 7) + ',';
    CodePane pane;
    pane.resize(900, 500);
    pane.setBytes(json + "\"last\":1}");
    pane.goTo(3);
    pane.grab();
    constexpr int keys = 5;
    const double before = threadMs();
    for (int i = 0; i < keys; ++i) {
        QTest::keyClick(&pane, Qt::Key_X);
        pane.grab();
    }
    report("a key in 400 kB of JSON on one line, mean of 5, ms of CPU", 450, (threadMs() - before) / keys);
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    std::printf("| | at most | measured |\n|---|---|---|\n");
    try {
        measureListing(); // Comes first, so that it cannot reuse freed memory.
        measureBurst();
        measureConnecting();
        report("failover if the entry node is killed, ms", 2'000, measureFailover(SIGKILL));
        report("failover if the entry node hangs, ms", 4'000, measureFailover(SIGSTOP));
        measureEvents();
        measureLongPolling();
        measureLongLine();
        measureStatus(); // Comes last, because it changes the style and the timeouts of all clients.
    } catch (const std::runtime_error &error) {
        std::fprintf(stderr, "bench-console-parts: %s\n", error.what());
        return 2;
    }
    return exitCode;
}
