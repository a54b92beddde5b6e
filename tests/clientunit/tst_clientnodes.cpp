// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/nodes.h"

#include <QTest>

#include <string>
#include <utility>

namespace tst_clientnodes
{

using namespace nesoi;

namespace
{

HttpResponse responseWith(int status, std::string body)
{
    HttpResponse response;
    response.status = status;
    response.body = std::move(body);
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
};

QTEST_APPLESS_MAIN(ClientNodesTest)

} // namespace tst_clientnodes

#include "tst_clientnodes.moc"
