// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/model/registry.h"

namespace nesoi::simulation
{

/// A second service that uses the shop, in some seeds of Setup::All. It consists only of host records.
class TestService
{
public:
    enum class Kind : quint8 {
        Refusing, ///< Its instances refuse each version, and run the one before.
        Dead, ///< They appear at each change, and expire at once.
        Content, ///< They run each stored version, however flawed it is.
    };
    struct Shape {
        Kind kind = Kind::Refusing;
        size_t instances = 0;
    };

    TestService(const SystemWorld &world, Registry &registry);

    /// The shape has no instances if the run has no test service.
    [[nodiscard]] static Shape shapeIn(const SystemWorld &world);
    [[nodiscard]] static bool owns(const Record &record);

    void tick();

private:
    [[nodiscard]] QByteArray attributes(const Store &store) const;

    const SystemWorld &m_world;
    Registry &m_registry;
    const Shape m_shape;
    std::pair<const RegistryNode *, quint64> m_revision; ///< At the last look
    QByteArray m_attributes; ///< Of the last write
};

} // namespace nesoi::simulation
