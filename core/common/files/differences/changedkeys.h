// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/differences/filecomparison.h"
#include "common/files/masking/secrets.h"
#include "common/values/value.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

struct ChangedKeys {
    std::vector<std::string> names{}; ///< Such as "pool.max" or "servers[0].port"
    bool isCut = false; ///< There are more than fit into 64 KiB.
};

/// Returns the keys of the innermost values that differ, also within an object that was added or removed. A list of
/// plain values counts as one key. So does a secret, because the keys below it can be secrets, too.
///
/// before, after: objects. secrets: those of both.
[[nodiscard]] ChangedKeys findChangedKeys(const ConfigValue &before, const ConfigValue &after, const Secrets &secrets);

/// Does the same for the files of a folder, with keys such as "db.yaml: pool.max". If no key of a file differs, its
/// path stands alone.
[[nodiscard]] ChangedKeys findChangedKeys(const std::vector<ChangedFile> &files, std::span<const ConfigValue> schemas);

/// Returns whether a changed key is one that a user looks for. "billing.vat" is found by "vat", by "Billing", and by
/// "billing.vat.rate", but not by "bill". The path of a file is a part of its keys.
[[nodiscard]] bool isKeyWanted(std::string_view changed, std::string_view wanted);

} // namespace nesoi
