// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/pagelinks.h"
#include "hooks/chatmessage.h"
#include "resource/hookregistration.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_chatlinks
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using Kind = ChatNote::Kind;

constexpr const char *page = "https://n.example/ui/";

ChatMessage messageOf(std::vector<ChatNote> notes, const QByteArray &path = "/app/shop")
{
    const ResourceKind kind = path.startsWith("/srv/") ? ResourceKind::Service : ResourceKind::Application;
    return {
        .cluster = "nesoi", .subject = ResourcePath::restore(kind, path), .notes = {std::move(notes)}, .page = page};
}

QString discordText(const ChatMessage &message)
{
    return QJsonDocument::fromJson(message.print(ChatService::Discord))["content"_L1].toString();
}

QString lastLine(const ChatMessage &message)
{
    return discordText(message).section(u'\n', -1);
}

/// The links to the web page, and how chat messages show them.
class TestChatLinks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRolloutKeepsTheLinkOfItsProposal()
    {
        const std::string latest = std::string(page) + "#/app/shop/rollout";
        QCOMPARE(linkToRollout(page, "/app/shop", ""), latest);
        QCOMPARE(linkToRollout(page, "/app/shop", "", "2026-11-25 10:39:08.000467"),
                 latest + "?version=20261125103908000467");
        QCOMPARE(linkToRollout(page, "/app/shop", "0a1b", "2026-11-25 10:39:08.000467"), latest + "?proposal=0a1b");
        QCOMPARE(linkToRollout(page, "/app/shop", "a&b"), latest + "?proposal=a%26b");
    }

    void aPageIsAPlainHttpUrl()
    {
        for (const char *url : {page, "http://[::1]:6553/ui/", "https://n.example/a@b/ui/"})
            QVERIFY2(isPageUrl(url), url);
        for (const char *url : {"", "/ui/", "https://", "http:///ui/", "file:///ui/", "https://me:secret@n.example/ui/",
                                "https://n.example/ui/?token=1", "https://n.example/ui/#", "https://n.example/\x1b[2J"})
            QVERIFY2(!isPageUrl(url), url);
    }

    void onlyTrueAsksForLinks()
    {
        QVERIFY(parseHook("{\n  \"nesoi_links\": true\n}\n").wantsLinks);
        for (const QByteArray value : {"false", "\"true\"", "1", "null", "{\n    \"nesoi_links\": true\n  }"})
            QVERIFY2(!parseHook(QByteArray("{\n  \"nesoi_links\": " + value + "\n}\n")).wantsLinks, value.constData());
    }

    void withoutAPageAMessageIsThatOfEarlierReleases()
    {
        ChatMessage message = messageOf({{.kind = Kind::RolloutStarted, .client = "ci", .rollout = "2026"}});
        message.page.clear();
        QCOMPARE(message.print(ChatService::Slack),
                 "{\"text\": \"Nesoi: an application has changed\", \"blocks\": [{\"type\": \"section\", \"text\": "
                 "{\"type\": \"plain_text\", \"text\": \"ci started a rollout of /app/shop.\\nCluster: nesoi\", "
                 "\"emoji\": false}}]}");
        const QByteArray text = "\"`ci` started a rollout of `/app/shop`.\\nCluster: `nesoi`\"";
        QCOMPARE(message.print(ChatService::Mattermost), "{\"text\": " + text + '}');
        QCOMPARE(message.print(ChatService::Discord),
                 "{\"content\": " + text + ", \"allowed_mentions\": {\"parse\": []}, \"flags\": 4}");
    }

    void aMessageLinksToWhatItReports()
    {
        QCOMPARE(lastLine(messageOf({})), u"[Open the application](https://n.example/ui/#/app/shop)"_s);
        QCOMPARE(lastLine(messageOf({}, "/app/prod-*")), u"[Open the overview](https://n.example/ui/)"_s);
        QCOMPARE(lastLine(messageOf({{.kind = Kind::Expired, .names = {"web1"}, .isOfHosts = true}}, "/srv/shop")),
                 u"[Open the service](https://n.example/ui/#/srv/shop)"_s);
        for (const Kind kind : {Kind::Unknown, Kind::Created, Kind::Changed, Kind::Deleted, Kind::Reverted})
            QCOMPARE(lastLine(messageOf({{.kind = kind}})),
                     u"[Open the history](https://n.example/ui/#/app/shop/history)"_s);
    }

    void severalChangesLinkToTheLatestOfEachKind()
    {
        ChatMessage message = messageOf({{.kind = Kind::ProposalRejected, .proposal = "a"},
                                         {.kind = Kind::RolloutStarted, .rollout = "1-2"},
                                         {.kind = Kind::Changed},
                                         {.kind = Kind::ProposalWaiting, .proposal = "b"}});
        const QString history = u" \u00b7 [Open the history](https://n.example/ui/#/app/shop/history)"_s;
        QCOMPARE(lastLine(message),
                 u"[Open the proposal](https://n.example/ui/#/app/shop/rollout?proposal=b) \u00b7 "
                 "[Open the rollout](https://n.example/ui/#/app/shop/rollout?version=12)"_s
                     + history);
        message.notes.add({.kind = Kind::RolloutStarted, .proposal = "b", .rollout = "3-4"});
        QCOMPARE(lastLine(message),
                 u"[Open the rollout](https://n.example/ui/#/app/shop/rollout?proposal=b)"_s + history);
    }

    void slackGetsLinksApartFromUsersText()
    {
        ChatMessage message = messageOf({{.kind = Kind::Changed, .reason = "<https://other.example|*here*>"}});
        const QJsonDocument linked = QJsonDocument::fromJson(message.print(ChatService::Slack));
        message.page.clear();
        QCOMPARE(linked["blocks"_L1][0], QJsonDocument::fromJson(message.print(ChatService::Slack))["blocks"_L1][0]);
        QCOMPARE(linked["blocks"_L1][1]["text"_L1]["type"_L1].toString(), u"mrkdwn"_s);
        QCOMPARE(linked["blocks"_L1][1]["text"_L1]["text"_L1].toString(),
                 u"<https://n.example/ui/#/app/shop/history|Open the history>"_s);
        QVERIFY(!linked["unfurl_links"_L1].toBool(true));
    }

    void thePublicUrlCannotEndALink()
    {
        ChatMessage message = messageOf({});
        message.page = "http://[::1]:6553/a(b)&c|d>%20/ui/";
        QCOMPARE(lastLine(message),
                 u"[Open the application](http://[::1]:6553/a%28b%29%26c%7Cd%3E%20/ui/#/app/shop)"_s);
    }

    void linksAreNeverCut()
    {
        const QByteArray path = "/app/" + QByteArray(128, 'n');
        ChatMessage message = messageOf({}, path);
        message.cluster = QByteArray(200, 'c');
        for (int i = 0; i < 30; ++i)
            message.notes.add({.kind = Kind::Changed, .reason = QByteArray(10 * i, 'r')});
        message.notes.add({.kind = Kind::RolloutAborted, .rollout = "1"});
        message.notes.add({.kind = Kind::ProposalWaiting, .proposal = "a"});
        for (qsizetype size = 0; size < 2500; size += 7) {
            message.page = "https://n.example/" + QByteArray(size, 'p') + "/ui/";
            const QString text = discordText(message);
            QVERIFY(text.size() <= 2000);
            QVERIFY(text.contains("Waiting for approval"_L1));
            QCOMPARE(text.count(u'('), text.count(u')'));
            QVERIFY(size > 500
                    || text.contains(QString::fromLatin1(message.page + '#' + path + "/rollout?proposal=a)")));
        }
    }
};

QTEST_APPLESS_MAIN(TestChatLinks)

} // namespace tst_chatlinks

#include "tst_chatlinks.moc"
