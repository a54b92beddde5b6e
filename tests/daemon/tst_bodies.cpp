// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/requestbody.h"
#include "needs.h"
#include "nodeprocess.h"
#include "restclient.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTest>

#include <algorithm>

#include <zlib.h>

namespace tst_bodies
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 maxBody = 1000;
constexpr qint64 maxExtra = 100;

/// The result of decoding a chunked body.
struct Decoded {
    int status = 0; ///< 0: it was complete; -1: more must follow; otherwise the problem's status.
    QByteArray body;
    QByteArray behind; ///< Input after the body.

    bool operator==(const Decoded &) const = default;
};

/// Decodes a body that arrives in parts of this size.
Decoded decode(const QByteArray &text, qsizetype partSize)
{
    ChunkedBody body(maxBody, maxExtra);
    for (qsizetype at = 0; at < text.size(); at += partSize) {
        QByteArrayView part = QByteArrayView(text).sliced(at, std::min(partSize, text.size() - at));
        const auto isComplete = body.decode(part);
        if (!isComplete)
            return {isComplete.error().status, {}, {}};
        if (*isComplete)
            return {0, body.bytes(), part.toByteArray() + text.sliced(std::min(at + partSize, text.size()))};
    }
    return {-1, body.bytes(), {}};
}

QByteArray gzip(QByteArrayView text)
{
    z_stream stream{};
    deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    QByteArray compressed(static_cast<qsizetype>(deflateBound(&stream, static_cast<uLong>(text.size()))), '\0');
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef *>(compressed.data());
    stream.avail_out = static_cast<uInt>(compressed.size());
    deflate(&stream, Z_FINISH);
    compressed.truncate(static_cast<qsizetype>(stream.total_out));
    deflateEnd(&stream);
    return compressed;
}

/// Returns a PUT to /app/NAME. body: as it is sent.
QByteArray putBytes(QByteArrayView name, QByteArrayView fields, QByteArrayView body)
{
    return "PUT /app/" + name.toByteArray() + " HTTP/1.1\r\nHost: node\r\n" + fields.toByteArray() + "\r\n"
        + body.toByteArray();
}

/// One chunk and the end.
QByteArray inChunk(const QByteArray &body)
{
    return QByteArray::number(body.size(), 16) + "\r\n" + body + "\r\n0\r\n\r\n";
}

} // namespace

/// Tests chunked and compressed bodies: how they are decoded, and that real clients can send them.
class TestBodies : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void decodesChunks_data();
    void decodesChunks();
    void refusesMalformedChunks_data();
    void refusesMalformedChunks();
    void boundsChunkedBodies_data();
    void boundsChunkedBodies();
    void tinyChunksTakeLinearTime();

    void decompressesGzip_data();
    void decompressesGzip();
    void refusesWhatIsNoGzip_data();
    void refusesWhatIsNoGzip();
    void boundsWhatGzipBecomes();

    void takesEncodedBodies_data();
    void takesEncodedBodies();
    void acceptsWhatCommonClientsSend_data();
    void acceptsWhatCommonClientsSend();
    void asksForAChunkedBody();
    void refusesALargeBodyHoweverItIsSent_data();
    void refusesALargeBodyHoweverItIsSent();
    void saysWhichContentEncodingItTakes();

    void curlSendsWhatItDoesNotKnowTheSizeOf();
    void curlSendsGzip();
    void curlDoesNotWaitForTheBodyOfAHead_data();
    void curlDoesNotWaitForTheBodyOfAHead();
    void curlAsksForSeveralHeads();

private:
    /// Runs curl and waits for it. Returns its exit code.
    int curl(const QStringList &arguments, const QByteArray &input = {});
    [[nodiscard]] QString url(const QString &path) const
    {
        return u"http://127.0.0.1:%1%2"_s.arg(m_node.port()).arg(path);
    }

    NodeProcess m_node;
    std::optional<RestClient> m_client;
    QByteArray m_output; ///< What curl wrote.
};

void TestBodies::initTestCase()
{
    QVERIFY2(m_node.start(), m_node.log());
    m_client.emplace(m_node.port());
}

int TestBodies::curl(const QStringList &arguments, const QByteArray &input)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(u"curl"_s,
                  QStringList{u"-sS"_s, u"--noproxy"_s, u"*"_s, u"--max-time"_s, QString::number(testPatienceMs / 1000)}
                      + arguments);
    process.write(input);
    process.closeWriteChannel();
    const bool hasEnded = process.waitForFinished(testPatienceMs);
    m_output = process.readAll();
    return hasEnded ? process.exitCode() : -1;
}

// ---- Chunks

void TestBodies::decodesChunks_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("behind");
    const auto row = [](const char *name, const char *text, const char *body, const char *behind = "") {
        QTest::newRow(name) << QByteArray(text) << QByteArray(body) << QByteArray(behind);
    };
    row("nothing", "0\r\n\r\n", "");
    row("one chunk", "5\r\nhello\r\n0\r\n\r\n", "hello");
    row("several", "5\r\nhello\r\n1\r\n \r\n5\r\nworld\r\n0\r\n\r\n", "hello world");
    row("line breaks as data", "4\r\n\r\n\r\n\r\n1\r\n\n\r\n0\r\n\r\n", "\r\n\r\n\n");
    row("hexadecimal", "A\r\n0123456789\r\nb\r\n0123456789a\r\n0\r\n\r\n", "01234567890123456789a");
    row("leading zeros", "0005\r\nhello\r\n000\r\n\r\n", "hello");
    row("extensions", "5;a;b=\"c;\\\"d\"\r\nhello\r\n0;e\r\n\r\n", "hello");
    row("trailers", "5\r\nhello\r\n0\r\nDigest: x\r\nEmpty:\r\n\r\n", "hello");
    row("another request behind", "5\r\nhello\r\n0\r\n\r\nGET / HTTP/1.1\r\n\r\n", "hello", "GET / HTTP/1.1\r\n\r\n");
    row("empty lines behind", "0\r\n\r\n\r\n\r\n", "", "\r\n\r\n");
}

/// In any parts. It is incomplete until its last byte.
void TestBodies::decodesChunks()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, behind);
    for (qsizetype partSize = 1; partSize <= text.size(); ++partSize)
        QCOMPARE(decode(text, partSize), (Decoded{0, body, behind}));
    for (qsizetype size = 0; size < text.size() - behind.size(); ++size)
        QCOMPARE(decode(text.first(size), text.size()).status, -1);
}

void TestBodies::refusesMalformedChunks_data()
{
    QTest::addColumn<QByteArray>("text");
    for (const char *text : {"\r\n",
                             "x\r\n",
                             "-1\r\n",
                             "+1\r\n",
                             "0x5\r\nhello\r\n",
                             " 5\r\nhello\r\n",
                             "5 \r\nhello\r\n",
                             "5 ;a\r\nhello\r\n",
                             "5,5\r\nhello\r\n",
                             ";a\r\n",
                             "5\nhello\r\n",
                             "5\r\nhello\n",
                             "5\r\nhello0\r\n\r\n",
                             "5\r\nhello!\r\n",
                             "5\r\nhello\r\n\r\n",
                             "5;a\nb\r\nhello\r\n",
                             "5;a\rb\r\nhello\r\n",
                             "5\r\r\nhello\r\n",
                             "0\r\n\n",
                             "0\r\nA: b\n\r\n",
                             "0\r\nno field\r\n",
                             "0\r\nA : b\r\n",
                             "0\r\n A: b\r\n",
                             "0\r\nA: \x01\r\n",
                             "0\r\nGET / HTTP/1.1\r\n"})
        QTest::newRow(QByteArray(text).toPercentEncoding(" ;:")) << QByteArray(text);
}

void TestBodies::refusesMalformedChunks()
{
    QFETCH(QByteArray, text);
    for (const qsizetype partSize : {qsizetype(1), text.size()})
        QCOMPARE(decode(text, partSize).status, 400);
}

void TestBodies::boundsChunkedBodies_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("status");
    const auto row
        = [](const char *name, const QByteArray &text, int status) { QTest::newRow(name) << text << status; };
    row("largest body", "3e7\r\n" + QByteArray(999, 'x') + "\r\n1\r\nx\r\n0\r\n\r\n", 0);
    row("one byte more", "3e7\r\n" + QByteArray(999, 'x') + "\r\n2\r\n", 413);
    row("huge chunk", "3e9\r\n", 413);
    row("largest number", "7fffffffffffffff\r\n", 413);
    row("beyond 63 bits", "8000000000000000\r\n", 413);
    row("beyond 64 bits", "10000000000000005\r\nhello\r\n", 413);
    row("longest trailer", "0\r\nA: " + QByteArray(93, 'x') + "\r\n\r\n", 0);
    row("longer trailer", "0\r\nA: " + QByteArray(94, 'x') + "\r\n\r\n", 431);
    row("trailer without end", "0\r\nA: " + QByteArray(98, 'x'), 431);
    row("trailers", "0\r\n" + QByteArray("A:\r\n").repeated(26), 431);
    row("longest extension", "1;" + QByteArray(114, 'x') + "\r\nx\r\n", -1);
    row("longer extension", "1;" + QByteArray(115, 'x') + "\r\n", 431);
    row("extensions", ("1;" + QByteArray(64, 'x') + "\r\nx\r\n").repeated(3), 431);
    row("zeros without end", QByteArray(119, '0'), 431);
}

void TestBodies::boundsChunkedBodies()
{
    QFETCH(QByteArray, text);
    QFETCH(int, status);
    for (const qsizetype partSize : {qsizetype(1), text.size()})
        QCOMPARE(decode(text, partSize).status, status);
}

void TestBodies::tinyChunksTakeLinearTime()
{
    constexpr qint64 size = 64 * 1024;
    ChunkedBody body(size, maxExtra);
    qint64 copied = 0;
    const auto buffer = [&body] { return std::pair(quintptr(body.bytes().constData()), body.bytes().capacity()); };
    for (qint64 i = 0; i < size; ++i) {
        const auto before = buffer();
        QByteArrayView chunk("1\r\nx\r\n");
        QVERIFY(body.decode(chunk));
        copied += buffer() == before ? 0 : i;
    }
    QCOMPARE(body.bytes().size(), size);
    QCOMPARE_LT(copied, 4 * size);
}

// ---- gzip

void TestBodies::decompressesGzip_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("nothing") << QByteArray("");
    QTest::newRow("some") << QByteArray("{\"name\": \"dm\"}");
    QTest::newRow("more than one part") << QByteArray("0123456789").repeated(10'000);
}

void TestBodies::decompressesGzip()
{
    QFETCH(QByteArray, text);
    const auto body = decompressGzip(gzip(text), text.size());
    QVERIFY(body.ok());
    QCOMPARE(*body, text);
}

void TestBodies::refusesWhatIsNoGzip_data()
{
    QTest::addColumn<QByteArray>("text");
    const QByteArray good = gzip("{\"name\": \"dm\"}");
    QByteArray damaged = good;
    damaged[damaged.size() - 5] = static_cast<char>(damaged[damaged.size() - 5] ^ 1); // An error in the checksum.
    QTest::newRow("JSON") << QByteArray("{}");
    QTest::newRow("one byte") << good.first(1);
    QTest::newRow("without its last byte") << good.chopped(1);
    QTest::newRow("wrong checksum") << damaged;
    QTest::newRow("something behind") << good + '\n';
    QTest::newRow("two in a row") << good + good;
    QTest::newRow("zlib") << qCompress("{}").sliced(4);
}

void TestBodies::refusesWhatIsNoGzip()
{
    QFETCH(QByteArray, text);
    const auto body = decompressGzip(text, maxBody);
    QVERIFY(!body);
    QCOMPARE(body.error().status, 400);
}

void TestBodies::boundsWhatGzipBecomes()
{
    QVERIFY(decompressGzip(gzip(QByteArray(maxBody, ' ')), maxBody).ok());
    const auto larger = decompressGzip(gzip(QByteArray(maxBody + 1, ' ')), maxBody);
    QVERIFY(!larger);
    QCOMPARE(larger.error().status, 413);
}

// ---- A real node

void TestBodies::takesEncodedBodies_data()
{
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<QByteArray>("body");
    const QByteArray text = applicationBody("sent");
    const QByteArray gzipped = gzip(text);
    const QByteArray chunked("Transfer-Encoding: chunked\r\n");
    QTest::newRow("chunked") << chunked << inChunk(text);
    QTest::newRow("gzip") << "Content-Encoding: gzip\r\nContent-Length: " + QByteArray::number(gzipped.size()) + "\r\n"
                          << gzipped;
    QTest::newRow("both") << chunked + "Content-Encoding: gzip\r\n" << inChunk(gzipped);
}

void TestBodies::takesEncodedBodies()
{
    QFETCH(QByteArray, fields);
    QFETCH(QByteArray, body);
    m_client->remove("/app/sent");
    RawClient client(m_node.port());
    const QByteArray get = RawClient::requestBytes("GET", "/app/sent");
    const QByteArray put = putBytes("sent", fields, body);
    QVERIFY(client.send(put + get + put + get)); // Another request follows after such a body.
    for (const int status : {201, 200, 200, 200}) {
        const auto answer = client.readResponse();
        QVERIFY(answer);
        QCOMPARE(answer->status, status);
        QVERIFY(answer->body.contains("\"name\": \"sent\""));
    }
}

/// Recorded from the clients, which received the body as a stream.
void TestBodies::acceptsWhatCommonClientsSend_data()
{
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<bool>("inParts"); // A chunk for each part that the client was given.
    const auto row = [](const char *name, const char *fields, bool inParts) {
        QTest::newRow(name) << QByteArray(fields) << inParts;
    };
    row("Node.js 20, fetch",
        "host: 127.0.0.1:6553\r\nconnection: keep-alive\r\naccept: */*\r\naccept-language: *\r\nsec-fetch-mode: "
        "cors\r\n"
        "user-agent: node\r\naccept-encoding: gzip, deflate\r\ntransfer-encoding: chunked\r\n",
        true);
    row("Node.js 20, http.request", "Host: 127.0.0.1:6553\r\nConnection: keep-alive\r\nTransfer-Encoding: chunked\r\n",
        true);
    row("Python, requests 2.28",
        "Host: 127.0.0.1:6553\r\nUser-Agent: python-requests/2.28.1\r\nAccept-Encoding: gzip, deflate\r\n"
        "Accept: */*\r\nConnection: keep-alive\r\nTransfer-Encoding: chunked\r\n",
        true);
    row("Python, aiohttp 3.8",
        "Host: 127.0.0.1:6553\r\nAccept: */*\r\nAccept-Encoding: gzip, deflate\r\n"
        "User-Agent: Python/3.11 aiohttp/3.8.4\r\nContent-Type: application/octet-stream\r\n"
        "Transfer-Encoding: chunked\r\n",
        true);
    row("Java 17, HttpClient",
        "Connection: Upgrade, HTTP2-Settings\r\nHost: 127.0.0.1:6553\r\n"
        "HTTP2-Settings: AAEAAEAAAAIAAAAAAAMAAAAAAAQBAAAAAAUAAEAAAAYABgAA\r\nTransfer-encoding: chunked\r\n"
        "Upgrade: h2c\r\nUser-Agent: Java-http-client/17.0.15\r\n",
        false);
    row("Java 17, HttpURLConnection",
        "User-Agent: Java/17.0.15\r\nHost: 127.0.0.1:6553\r\n"
        "Accept: text/html, image/gif, image/jpeg, */*; q=0.2\r\nConnection: keep-alive\r\n"
        "Transfer-Encoding: chunked\r\n",
        false);
}

void TestBodies::acceptsWhatCommonClientsSend()
{
    QFETCH(QByteArray, fields);
    QFETCH(bool, inParts);
    m_client->remove("/app/sent");
    const QByteArray body = inParts ? "10\r\n{\"name\": \"sent\",\r\ne\r\n \"config\": {}}\r\n0\r\n\r\n"
                                    : "1e\r\n{\"name\": \"sent\", \"config\": {}}\r\n0\r\n\r\n";
    RawClient client(m_node.port());
    for (const int status : {201, 200}) { // On one connection.
        QVERIFY(client.send("PUT /app/sent HTTP/1.1\r\n" + fields + "\r\n" + body));
        const auto answer = client.readResponse();
        QVERIFY(answer);
        QCOMPARE(answer->status, status);
    }
}

void TestBodies::asksForAChunkedBody()
{
    RawClient client(m_node.port());
    const QByteArray body = inChunk(applicationBody("asked"));
    for (int i = 0; i < 2; ++i) {
        QVERIFY(client.send(putBytes("asked", "Transfer-Encoding: chunked\r\nExpect: 100-continue\r\n", {})));
        QCOMPARE(client.readResponse()->status, 100);
        QVERIFY(client.send(body.first(10)));
        QVERIFY(client.send(body.sliced(10)));
        QCOMPARE(client.readResponse()->status, i == 0 ? 201 : 200);
    }
    QVERIFY(!client.hasInput());
}

void TestBodies::refusesALargeBodyHoweverItIsSent_data()
{
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<QByteArray>("body");
    const QByteArray text = applicationBody("large", '"' + QByteArray(1024 * 1024, 'x') + '"');
    const QByteArray bomb = gzip(QByteArray(200 * 1024 * 1024, ' '));
    QTest::newRow("chunked") << QByteArray("Transfer-Encoding: chunked\r\n") << inChunk(text);
    QTest::newRow("gzip") << "Content-Encoding: gzip\r\nContent-Length: " + QByteArray::number(bomb.size()) + "\r\n"
                          << bomb;
}

void TestBodies::refusesALargeBodyHoweverItIsSent()
{
    QFETCH(QByteArray, fields);
    QFETCH(QByteArray, body);
    RawClient client(m_node.port());
    QVERIFY(client.send(putBytes("large", fields, body)));
    const auto answer = client.readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 413);
    QCOMPARE(problemType(*answer), QByteArray("body-too-large"));
    QCOMPARE(m_client->get("/app/large").status, 404);
    QVERIFY2(isSanitized || m_node.rssKiB() < 200 * 1024, QByteArray::number(m_node.rssKiB()));
}

void TestBodies::saysWhichContentEncodingItTakes()
{
    const RawResponse answer = m_client->put("/app/a", "...", "Content-Encoding: br\r\n");
    QCOMPARE(answer.status, 415);
    QCOMPARE(answer.field("Accept-Encoding"), QByteArray("gzip"));
    QCOMPARE(problemType(answer), QByteArray("unsupported-encoding"));
    QVERIFY2(answer.body.contains("\\\"br\\\""), answer.body);
}

// ---- curl

void TestBodies::curlSendsWhatItDoesNotKnowTheSizeOf()
{
    NEEDS("curl");
    const QByteArray body = applicationBody("piped", '"' + QByteArray(200'000, 'x') + '"');
    QCOMPARE(curl({u"--fail"_s, u"-T"_s, u"-"_s, url(u"/app/piped"_s)}, body), 0);
    QCOMPARE(m_client->get("/app/piped").body, m_output);
}

void TestBodies::curlSendsGzip()
{
    NEEDS("curl");
    const QStringList arguments{u"--fail"_s,        u"-X"_s, u"PUT"_s, u"-H"_s, u"Content-Encoding: gzip"_s,
                                u"--data-binary"_s, u"@-"_s};
    QCOMPARE(curl(arguments + QStringList{url(u"/app/small"_s)}, gzip(applicationBody("small"))), 0);
    QCOMPARE(m_client->get("/app/small").body, m_output);
}

/// `curl -X HEAD` expects a body, and waits for as many bytes as Content-Length says.
void TestBodies::curlDoesNotWaitForTheBodyOfAHead_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("field");
    QTest::newRow("200") << u"/livez"_s << u"A: b"_s;
    QTest::newRow("304") << u"/app"_s << u"If-None-Match: *"_s;
    QTest::newRow("404") << u"/nothing"_s << u"A: b"_s;
    QTest::newRow("417") << u"/app"_s << u"Expect: more"_s;
    QTest::newRow("200, a stream") << u"/events"_s << u"A: b"_s;
}

void TestBodies::curlDoesNotWaitForTheBodyOfAHead()
{
    NEEDS("curl");
    QFETCH(QString, path);
    QFETCH(QString, field);
    QCOMPARE(curl({u"-i"_s, u"-X"_s, u"HEAD"_s, u"-H"_s, field, url(path)}), 0);
    QVERIFY2(m_output.startsWith("HTTP/1.1 " + QByteArray(QTest::currentDataTag()).first(3)), m_output);
    QVERIFY2(m_output.endsWith("\r\n\r\n"), m_output);
}

void TestBodies::curlAsksForSeveralHeads()
{
    NEEDS("curl");
    QCOMPARE(curl({u"--fail"_s, u"-I"_s, url(u"/livez"_s), url(u"/app"_s), url(u"/srv"_s)}), 0);
    QCOMPARE(m_output.count("HTTP/1.1 200 OK"), 3);
}

QTEST_GUILESS_MAIN(TestBodies)

} // namespace tst_bodies

#include "tst_bodies.moc"
