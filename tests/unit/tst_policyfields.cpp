// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/level.h"
#include "resource/policy.h"

#include <QTest>

#include <map>

namespace tst_policyfields
{

using namespace nesoi;

namespace
{

struct Sample {
    QByteArray strict;
    QByteArray weak;
    QByteArray loss;
};

/// Returns values in JSON for each field that is a rule.
std::map<QByteArray, Sample> samples()
{
    return {
        {"services", {"[\"/srv/a*\"]", "null", "other services than /srv/a* can decide about rollouts and reverts"}},
        {"approvals", {"2", "1", "approvals fall from 2 to 1"}},
        {"min_bake", {"60", "0.5", "the minimum bake time falls from 60 s to 0.5 s"}},
        {"max_first_step", {"1", "2", "the limit for the first step changes from 1 to 2"}},
        {"max_unavailable", {"\"10%\"", "\"20%\"", "the limit for unavailable instances changes from 10% to 20%"}},
        {"max_tolerate", {"0", "\"5%\"", "the limit for tolerated failures changes from 0 to 5%"}},
        {"waves", {"\"eu,us\"", "null", "rollouts no longer need waves"}},
        {"metric",
         {"{\"query\": \"up\", \"limit\": 1}", "{\"query\": \"up\", \"limit\": 2}",
          "the limit of the metric rises to 2"}},
        {"forbid_untested", {"true", "false", "untested changes are allowed"}},
        {"auto_revert", {"true", "false", "refused versions are no longer reverted"}},
        {"approvers", {"[\"ann\"]", "[\"ann\", \"bob\"]", "bob may approve"}},
        {"emergency", {"[\"ann\"]", "[\"ann\", \"bob\"]", "bob may write in an emergency"}},
        {"floor", {"\"50%\"", "\"10%\"", "the floor falls from 50% to 10%"}},
        {"restart_budget", {"1", "3", "the limit for simultaneous restarts changes from 1 to 3"}},
    };
}

QByteArray policyWith(const PolicyField &field, const QByteArray &value, bool coversServices)
{
    const QByteArray covers = coversServices ? "\"/srv/a\"" : "\"/app/a\"";
    return "{\"name\": \"p\", \"covers\": " + covers + ", \"" + field.name + "\": " + value + '}';
}

} // namespace

class PolicyFieldsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyRuleKnowsWhichDirectionIsWeaker()
    {
        const std::map<QByteArray, Sample> all = samples();
        for (const PolicyField &field : policyFields()) {
            if (field.scope == PolicyField::Scope::All || field.name == "wave_steps")
                continue;
            QVERIFY2(all.contains(field.name), field.name.constData());
            const Sample &sample = all.at(field.name);
            const bool isForServices = field.scope == PolicyField::Scope::Services;
            const Policy strict = Policy::parse(policyWith(field, sample.strict, isForServices)).value();
            const Policy weak = Policy::parse(policyWith(field, sample.weak, isForServices)).value();
            QCOMPARE(field.findLoss(strict, weak).value_or("nothing"), sample.loss);
            QVERIFY2(!field.findLoss(weak, strict) && !field.findLoss(strict, strict), field.name.constData());
        }
    }

    void everyRuleIsAcceptedOnlyInItsScope()
    {
        const ResourcePath path = *ResourcePath::parse("/policies/p");
        for (const auto &[name, sample] : samples()) {
            const PolicyField &field = *findPolicyField(name);
            const bool isForServices = field.scope == PolicyField::Scope::Services;
            QVERIFY2(parseDocument(path, policyWith(field, sample.strict, isForServices), {}), name.constData());
            const auto refused = parseDocument(path, policyWith(field, sample.strict, !isForServices), {});
            QVERIFY2(!refused && refused.error().type == "bad-policy", name.constData());
        }
    }

    void theLevelsAreThoseOfTheReleases()
    {
        for (const char *name : {"floor", "forbid_untested", "auto_revert", "waves"})
            QCOMPARE(findPolicyField(name)->level, safeguardLevel);
        QCOMPARE(findPolicyField("restart_budget")->level, instanceStateLevel);
        for (const PolicyField &field : policyFields())
            QVERIFY2(field.level <= currentLevel, field.name.constData());
    }
};

QTEST_APPLESS_MAIN(PolicyFieldsTest)

} // namespace tst_policyfields

#include "tst_policyfields.moc"
