// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

namespace nesoi
{

/// The format of messages between two nodes (docs/internals/wire-format.md). It decides which records they can
/// exchange, and so what their fingerprints cover.
enum class WireFormat : quint8 {
    V2 = 2, ///< Compat(0.1.0): For members of level 0: only the kinds of this level, and no Record::fields().
    V3 = 3, ///< For all later members: all records with their fields, also unknown ones.
};

/// Compat(0.1.0): Returns whether a record can be sent in a format, perhaps without its fields.
[[nodiscard]] inline bool carries(WireFormat format, const Record &record)
{
    return format != WireFormat::V2 || record.traits().level == 0;
}

/// Compat(0.1.0): Returns whether format 2 leaves out the record or its fields.
[[nodiscard]] inline bool needsFormat3(const Record &record)
{
    return !record.fields().isEmpty() || !carries(WireFormat::V2, record);
}

} // namespace nesoi
