// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rolloutnode.h"
#include "secrets/pins.h"

#include <QTest>

namespace tst_mentionindex
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

void putHost(Node &node, const QByteArray &path, const QByteArrayList &applications)
{
    const QByteArray body = "{'endpoints': {}, 'ttl': 6, 'name': '" + pathOf(path).name().toByteArray()
        + "', 'using': {'/app/" + applications.join("': '', '/app/") + "': ''}}";
    node.write({.document = *parseDocument(pathOf(path), json(body), {})});
}

QByteArray hostsOf(const Node &node, const QByteArray &name)
{
    QByteArrayList paths;
    for (const RecordPointer &host : node.store.recordsMentioning(pathOf("/app/" + name), ResourceKind::Host))
        paths.append(host->path().text());
    return paths.join(' ');
}

/// Its configuration has a key that looks like the pins.
Document pinning(const QByteArray &secret)
{
    return application("{'nesoi_secrets': {'other': '0123456789abcdef'}}",
                       ", 'nesoi_secrets': {'all': '0123456789abcdef', '" + secret + "': '0123456789abcdef'}");
}

QByteArray usersOf(const Node &node, const QByteArray &secret)
{
    QByteArrayList paths;
    for (const SecretUse &use : usesOfSecret(node.store, pathOf("/secrets/" + secret)))
        paths.append(use.path.text());
    return paths.join(' ');
}

} // namespace

class TestMentionIndex : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hostsAreFoundByTheirPresentApplications()
    {
        Node node;
        putHost(node, "/srv/a-b/one", {"shop"});
        putHost(node, "/srv/a/two", {"shop", "mail"});
        putHost(node, "/srv/a/other", {"shop2"});
        QCOMPARE(hostsOf(node, "shop"), "/srv/a/two /srv/a-b/one");
        putHost(node, "/srv/a/two", {"mail"});
        node.remove(pathOf("/srv/a-b/one"));
        QCOMPARE(hostsOf(node, "shop"), "");
        QCOMPARE(hostsOf(node, "mail"), "/srv/a/two");
        node.store.drop(node.store.liveRecords(ResourceKind::Host));
        QCOMPARE(hostsOf(node, "mail"), "");
    }

    void manyHostsAreFoundAfterTheirRecordsWereReplaced()
    {
        Node node;
        const auto putAll = [&node](int step, const QByteArrayList &applications) {
            for (int i = 0; i < 600; i += step)
                putHost(node, "/srv/a/" + QByteArray::number(i), applications);
        };
        putAll(1, {"shop", "mail"});
        putAll(1, {"shop", "mail"});
        putAll(3, {"mail"});
        QCOMPARE(hostsOf(node, "shop").count("/srv/"), 400);
        QCOMPARE(hostsOf(node, "mail").count("/srv/"), 600);
    }

    void aHostWithTooManyApplicationsIsFoundByEachSearch()
    {
        Node node;
        QByteArrayList names;
        for (size_t i = 0; i <= MentionIndex::maxMentions; ++i)
            names.append(QByteArray::number(qint64(i)));
        putHost(node, "/srv/a/one", names);
        QCOMPARE(hostsOf(node, names.last()), "/srv/a/one");
        QCOMPARE(hostsOf(node, "shop"), "/srv/a/one");
        putHost(node, "/srv/a/one", {"mail", ""});
        QCOMPARE(hostsOf(node, "shop"), "");
    }

    void theUsesOfASecretFollowApplicationsRolloutsAndProposals()
    {
        Node node;
        node.fill();
        node.write({.document = pinning("old")});
        node.start(pinning("new"));
        QCOMPARE(usersOf(node, "all"), "/app/shop /app/shop/rollout");
        QCOMPARE(usersOf(node, "new"), "/app/shop/rollout");
        QCOMPARE(usersOf(node, "other"), "");
        node.abort();
        node.putPolicy("prod", "shop", ", 'approvals': 1");
        node.start(pinning("new"));
        QCOMPARE(usersOf(node, "new"), "/app/shop/rollout/proposal");
        QCOMPARE(usersOf(node, "old"), "/app/shop");
        node.remove(shop);
        QCOMPARE(usersOf(node, "old"), "");
    }
};

QTEST_APPLESS_MAIN(TestMentionIndex)

} // namespace tst_mentionindex

#include "tst_mentionindex.moc"
