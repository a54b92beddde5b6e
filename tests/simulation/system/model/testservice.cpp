// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/testservice.h"

#include "common/files/formats/format.h"

namespace nesoi::simulation
{

TestService::TestService(const SystemWorld &world, Registry &registry)
    : m_world(world)
    , m_registry(registry)
    , m_shape(shapeIn(world))
{
    // Otherwise reverts would leave it out even without the field `services`.
    if (m_shape.instances > 0)
        registry.leader()->put(*ResourcePath::policies().member("test"),
                               R"({"name": "test", "covers": "/srv/test", "floor": "50%"})");
}

TestService::Shape TestService::shapeIn(const SystemWorld &world)
{
    // A job has no hosts, so the field `services` would match nothing.
    if (world.scenario.setup != Setup::All || !world.scenario.mayHaveTestService || world.script.isJob())
        return {};
    if (world.scenario.named)
        return {Kind::Refusing, 8};
    Random random(~world.scenario.seed);
    return random.chance(0.4) ? Shape{Kind(random.below(3)), size_t(random.between(1, 8))} : Shape();
}

bool TestService::owns(const Record &record)
{
    return record.path().text().contains("/test");
}

void TestService::tick()
{
    RegistryNode *node = m_registry.leader();
    if (m_shape.instances == 0 || !node || (m_revision.first == node && m_revision.second == node->revision()))
        return;
    m_revision = {node, node->revision()};
    const QByteArray wanted = attributes(node->store());
    if (wanted == m_attributes)
        return;
    m_attributes = wanted;
    for (size_t number = 0; number < m_shape.instances; ++number) {
        const QByteArray name = 't' + QByteArray::number(number);
        node->put(*ResourcePath::parse(QByteArray("/srv/test/" + name)),
                  R"({"name": ")" + name + R"(", "labels": ["site-)" + QByteArray::number(number % Script::maxSites)
                      + R"("], )" + wanted + '}');
    }
    m_world.trace.add(TraceLog::noNode, [&] { return "the test instances have " + wanted; });
}

QByteArray TestService::attributes(const Store &store) const
{
    const ResourcePath &shop = SystemWorld::pathOf(Script::Shop);
    const RecordPointer stored = store.find(shop);
    const RecordPointer replaced = m_shape.kind == Kind::Refusing ? m_registry.replacedBy(*stored) : RecordPointer();
    QByteArray text
        = R"("endpoints": {}, "nesoi_rollout": 1, "nesoi_turns": 1, "nesoi_sites": 1, "reap": 86400, "ttl": )"
        + QByteArray(m_shape.kind == Kind::Dead ? "2" : "86400") + R"(, "using": {"/app/shop": ")"
        + (replaced ? replaced : stored)->time.toUpdatedAt() + R"("})";
    QByteArray refused = replaced ? stored->time.toUpdatedAt() : QByteArray();
    const RecordPointer rollout = store.find(shop.part(ResourceKind::Rollout));
    if (rollout && m_shape.kind == Kind::Refusing)
        refused = std::max(refused, toByteArray(parseJsonOrNull(asStd(rollout->body())).at("version").text));
    if (!refused.isEmpty())
        text += R"(, "refused": {"/app/shop": {"cause": "exit", "version": ")" + refused + R"("}})";
    return text;
}

} // namespace nesoi::simulation
