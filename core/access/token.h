// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The former place of this header, for daemon/rest.
#include "resource/token.h"

namespace nesoi
{

[[nodiscard]] inline Result<Document, Problem> parseTokenDocument(const ResourcePath &path, QByteArrayView body,
                                                                  const DocumentLimits &limits,
                                                                  const QByteArray &secret)
{
    return parseDocument(path, body, limits, {.newSecret = secret});
}

} // namespace nesoi
