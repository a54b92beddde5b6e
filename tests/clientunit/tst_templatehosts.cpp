// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/templatehosts.h"

#include <QTest>

#include <map>
#include <string>
#include <string_view>

namespace tst_templatehosts
{

using namespace nesoi;
using namespace nesoi::client;

/// Returns a list with one host for each letter.
ConfigValue hostsNamed(std::string_view letters, const std::string &port = "80", int weight = 1)
{
    JsonMembers documents;
    for (const char letter : letters) {
        documents[std::string(1, letter)] = jsonObject({{"endpoints", jsonObject({{"http", jsonString("db:" + port)}})},
                                                        {"updated_at", jsonString("")},
                                                        {"weight", jsonNumber(weight)}});
    }
    return HostReader().read(printCompact(jsonObject(documents))).value();
}

/// Returns a list of services, with the letters of their hosts.
ConfigValue servicesWith(const std::map<std::string, std::string> &hostsByService)
{
    ConfigValue services{ConfigValue::Type::Array};
    for (const auto &[name, letters] : hostsByService)
        services.children.push_back(jsonObject({{"name", jsonString(name)}, {"hosts:http", hostsNamed(letters)}}));
    return services;
}

class TemplateHostsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mostAreMoreThanHalf()
    {
        QVERIFY(!areMostGone(hostsNamed("abcd"), hostsNamed("ab")));
        QVERIFY(areMostGone(hostsNamed("abc"), hostsNamed("a")));
    }

    void listThatBecomesEmptyIsAnotherCase()
    {
        QVERIFY(!areMostGone(hostsNamed("a"), hostsNamed("")));
        QVERIFY(hasBecomeEmpty(hostsNamed("a"), hostsNamed("")));
        QVERIFY(!hasBecomeEmpty(hostsNamed("a"), hostsNamed("b")));
        QVERIFY(!hasBecomeEmpty(hostsNamed(""), hostsNamed("")));
        const ConfigValue before = servicesWith({{"mail", "a"}, {"shop", "a"}});
        const ConfigValue after = servicesWith({{"mail", ""}, {"shop", "a"}});
        QVERIFY(!areMostGone(before, after));
        QVERIFY(hasBecomeEmpty(before, after));
        QVERIFY(!hasBecomeEmpty(after, before));
    }

    void newHostsDoNotCount()
    {
        QVERIFY(!areMostGone(hostsNamed("a"), hostsNamed("abcd")));
        QVERIFY(areMostGone(hostsNamed("abc"), hostsNamed("axyz")));
    }

    void firstHostOfAnEmptyListCounts()
    {
        QVERIFY(areMostGone(hostsNamed(""), hostsNamed("a")));
        QVERIFY(!areMostGone(hostsNamed(""), hostsNamed("")));
    }

    void hostIsGoneWithItsEndpointButNotWithAnAttribute()
    {
        QVERIFY(areMostGone(hostsNamed("a", "80"), hostsNamed("a", "81")));
        QVERIFY(!areMostGone(hostsNamed("a", "80", 1), hostsNamed("a", "80", 2)));
    }

    void eachServiceOfAListCountsByItself()
    {
        const ConfigValue before = servicesWith({{"mail", "a"}, {"shop", "abcd"}});
        QVERIFY(areMostGone(before, servicesWith({{"mail", "b"}, {"shop", "abcd"}})));
        QVERIFY(!areMostGone(before, servicesWith({{"mail", "a"}, {"shop", "ab"}})));
    }

    void servicesCountLikeHosts()
    {
        const ConfigValue before = servicesWith({{"mail", "a"}, {"shop", "a"}});
        QVERIFY(!areMostGone(before, servicesWith({{"news", "a"}, {"shop", "a"}})));
        QVERIFY(areMostGone(before, servicesWith({{"news", "a"}})));
    }
};

QTEST_APPLESS_MAIN(TemplateHostsTest)

} // namespace tst_templatehosts

#include "tst_templatehosts.moc"
