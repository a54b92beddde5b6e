// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"
#include "store/writepreferringmutex.h"

#include <QByteArray>
#include <QByteArrayView>

#include <map>
#include <memory>

namespace nesoi
{

struct Policy;
using PolicyPointer = std::shared_ptr<const Policy>;

/// The live policies of a Store. Each one is parsed when its record arrives or leaves.
///
/// Threads: any. It has its own lock, because each write of an application searches it while the Store may be busy.
class PolicyIndex
{
public:
    /// Takes a record in place of another one with the same path. Either may be null, a tombstone, or of another kind.
    void replace(const Record *before, const Record *after);

    /// Returns the policy with the longest `covers` that matches the path of an application, or null.
    [[nodiscard]] PolicyPointer find(QByteArrayView application) const;

private:
    /// Two nodes may have accepted the same `covers` at once. Then the first name counts.
    using ByName = std::map<QByteArray, PolicyPointer>;
    /// A node of a trie over the characters of `covers`, so a search does not depend on the number of policies.
    struct Branch {
        ByName ofPrefix{};
        ByName ofPath{};
        std::map<char, std::unique_ptr<Branch>> below{}; ///< None is empty.

        /// rest: the part of `covers` below this branch. policy: null removes the name.
        void set(QByteArrayView rest, const QByteArray &name, PolicyPointer policy);
    };

    mutable WritePreferringMutex m_mutex;
    Branch m_root;
};

} // namespace nesoi
