// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <map>
#include <memory>

namespace nesoi
{

struct Policy;
using PolicyPointer = std::shared_ptr<const Policy>;

/// The live policies of a Store, which locks it. Each one is parsed when its record arrives or leaves.
class PolicyIndex
{
public:
    void add(const Record &policy);
    void remove(const Record &policy);

    /// Returns the policy with the longest `covers` that matches the path of an application, or null.
    [[nodiscard]] PolicyPointer find(QByteArrayView application) const;

private:
    /// Two nodes may have accepted the same `covers` at once. Then the first name counts.
    using ByName = std::map<QByteArray, PolicyPointer>;
    using ByPath = std::map<QByteArray, ByName, std::less<>>; ///< Without "*".

    std::map<size_t, ByPath, std::greater<>> m_policies; ///< By ruleRank(). No map is empty.
};

} // namespace nesoi
