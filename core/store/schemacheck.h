// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "store/record.h"

#include <QByteArray>

#include <functional>
#include <vector>

namespace nesoi
{

class Store;

/// All on which the check of a write against a schema depends. Equal ones have the same result.
struct SchemaCheck {
    /// Returns the live record at a path, or null.
    using Find = std::function<RecordPointer(const ResourcePath &path)>;

    ResourcePath path; ///< Of what is written: an application, the start of a rollout, a proposal, or a schema.
    QByteArray text; ///< Empty if there is nothing to check.
    /// For a schema, the application and the candidates that must agree with it. Otherwise the schema.
    std::vector<RecordPointer> counterparts{};
    bool hasHiddenCounterpart = false; ///< See WriteRequest::hasHiddenCounterpart.

    /// Returns whether writes to a path may need a check.
    [[nodiscard]] static bool appliesTo(const ResourcePath &path);
    [[nodiscard]] static SchemaCheck of(const Document &document, const Find &find, bool hasHiddenCounterpart);
    [[nodiscard]] static SchemaCheck of(const Document &document, const Store &store,
                                        bool hasHiddenCounterpart = false);
    /// Returns the check of a schema and an application that are written together.
    [[nodiscard]] static SchemaCheck ofPair(const Document &schema, const Document &application);

    [[nodiscard]] bool isOfSchema() const { return path.kind() == ResourceKind::Schema; }
    bool operator==(const SchemaCheck &) const = default;
};

/// Returns a record without a version, for SchemaCheck::counterparts.
[[nodiscard]] RecordPointer unversionedRecord(const Document &document);

} // namespace nesoi
