// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/policy.h"
#include "rolloutnode.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>

namespace tst_policyindex
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// Returns the name of the policy that covers an application; empty if there is none.
QByteArray policyOf(const Node &node, const QByteArray &name)
{
    const PolicyPointer policy = node.store.policyOf(pathOf("/app/" + name));
    return policy ? policy->name : QByteArray();
}

/// covers: by the name of the policy, without "/app/".
QByteArray searchAll(const std::map<QByteArray, QByteArray> &covers, const QByteArray &application)
{
    QByteArray best;
    qsizetype longest = -1;
    for (const auto &[name, pattern] : covers) {
        if (pattern == application)
            return name;
        if (pattern.endsWith('*') && application.startsWith(pattern.chopped(1)) && pattern.size() > longest) {
            best = name;
            longest = pattern.size();
        }
    }
    return best;
}

} // namespace

class TestPolicyIndex : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLongestMatchCounts()
    {
        Node node;
        node.putPolicy("prod", "prod-*");
        QCOMPARE(policyOf(node, "prod"), "");
        node.putPolicy("all", "*");
        node.putPolicy("shops", "prod-shop*");
        node.putPolicy("the-shop", "prod-shop");
        QCOMPARE(policyOf(node, "prod"), "all");
        QCOMPARE(policyOf(node, "prod-sho"), "prod");
        QCOMPARE(policyOf(node, "prod-shop"), "the-shop");
        QCOMPARE(policyOf(node, "prod-shop2"), "shops");
    }

    void theFirstNameWinsATieUntilItIsReplacedOrRemoved()
    {
        Node node;
        for (const char *name : {"b", "a", "c"})
            node.putPolicy(name, "shop");
        QCOMPARE(policyOf(node, "shop"), "a");
        node.putPolicy("a", "mail");
        QCOMPARE(policyOf(node, "shop"), "b");
        node.putPolicy("b", "shop", ", 'approvals': 2");
        QCOMPARE(node.store.policyOf(shop)->approvals, 2);
        node.remove(pathOf("/policies/b"));
        QCOMPARE(policyOf(node, "shop"), "c");
        node.remove(pathOf("/policies/c"));
        QCOMPARE(policyOf(node, "shop"), "");
        QCOMPARE(policyOf(node, "mail"), "a");
    }

    void itAgreesWithASearchOfAllPolicies()
    {
        QRandomGenerator random(1);
        const auto word = [&random](int minSize, int maxSize) {
            QByteArray text(random.bounded(minSize, maxSize + 1), 'a');
            for (char &letter : text)
                letter = char('a' + random.bounded(2));
            return text;
        };
        Node node;
        std::map<QByteArray, QByteArray> covers;
        for (int i = 0; i < 2000; ++i) {
            const QByteArray name = word(1, 3);
            if (random.bounded(3) == 0) {
                covers.erase(name);
                node.remove(pathOf("/policies/" + name));
            } else {
                covers[name] = random.bounded(2) == 0 ? word(1, 3) : word(0, 3) + '*';
                node.putPolicy(name, covers[name]);
            }
            const QByteArray application = word(1, 4);
            QCOMPARE(policyOf(node, application), searchAll(covers, application));
        }
    }
};

QTEST_APPLESS_MAIN(TestPolicyIndex)

} // namespace tst_policyindex

#include "tst_policyindex.moc"
