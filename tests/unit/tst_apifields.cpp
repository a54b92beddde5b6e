// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/hostcause.h"
#include "common/files/formats/format.h"
#include "resource/document.h"
#include "rollout/records/rolloutoptions.h"

#include <QTest>

namespace tst_apifields
{

using namespace nesoi;

namespace
{

ProblemFacts receivedFactsOf(const Problem &problem)
{
    return ApiProblem::parse(asStd(problem.toJson())).facts;
}

RolloutHost hostWith(const std::string &members)
{
    return RolloutHost::parse(parseResponse('{' + members + '}'));
}

} // namespace

class ApiFieldsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theFactsOfAProblemNeedNoSentence()
    {
        const ProblemFacts facts{"ttl", "bake", "a number", "db", "Escape it."};
        QCOMPARE(receivedFactsOf({.status = 400, .type = "wrong-type", .detail = "See `other`.", .facts = facts}),
                 facts);
    }

    void theSentenceOfAnOldNodeGivesTheSameFacts()
    {
        const ResourcePath host = *ResourcePath::parse("/srv/a/b");
        for (const Problem &problem :
             {RolloutOptions::parse({.steps = "x"}).error(), RolloutOptions::parse({.bake = "x"}).error(),
              parseDocument(host, "{}", {}).error(), parseDocument(host, "{\"name\": 1}", {}).error()}) {
            ProblemFacts expected = problem.facts;
            expected.hint.clear();
            QVERIFY(expected != ProblemFacts());
            QCOMPARE(receivedFactsOf({problem.status, problem.type, problem.detail}), expected);
        }
        QCOMPARE(receivedFactsOf({404, "no-secret", "The secret db does not exist."}).secret, "db");
        QCOMPARE(receivedFactsOf({503, "secret-unreadable", "It cannot decrypt /secrets/db.eu/1."}).secret, "db.eu");
        QCOMPARE(receivedFactsOf({400, "bad-syntax", "No. Or name another format: ini."}).hint,
                 "Or name another format: ini.");
    }

    void eachCauseIsReadBackWhateverItsSentence()
    {
        for (int kind = HostCause::Other; kind <= HostCause::OldClient; ++kind) {
            const RolloutHost host{"/srv/a/b", HostCause::Kind(kind), "Not with exit code 1.", 0};
            QCOMPARE(RolloutHost::parse(host.toJson()), host);
        }
    }

    void theSentenceOfAnOldFailureGivesItsFields()
    {
        QCOMPARE(hostWith(R"("cause": "exit", "detail": "The program exited with exit code 7.")").exitCode, 7);
        QCOMPARE(hostWith(R"("cause": "silent", "detail": "It has ended.")").cause, HostCause::Ended);
        QCOMPARE(hostWith(R"("cause": "silent", "detail": "It starts again and again.")").cause, HostCause::Restarts);
        QCOMPARE(hostWith(R"("cause": "exit", "detail": "It has ended.")").cause, HostCause::Exit);
    }

    void unknownValuesDoNoHarm()
    {
        QCOMPARE(hostWith(R"("cause": "later")").toJson().at("cause").text, "later");
        QCOMPARE(hostWith(R"("cause": "silent", "subcause": "later")").cause, HostCause::Silent);
        QVERIFY(!hostWith(R"("exit_code": 99999999999)").exitCode);
        QVERIFY(!hostWith(R"("exit_code": "none")").exitCode);
    }
};

QTEST_APPLESS_MAIN(ApiFieldsTest)

} // namespace tst_apifields

#include "tst_apifields.moc"
