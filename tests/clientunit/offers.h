// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"

#include <memory>
#include <string>
#include <utility>

namespace nesoi::client
{

/// Returns a version whose file and values are this text.
inline SharedOffer makeOffer(Offer::Source source, std::string version, const std::string &text = {})
{
    return std::make_shared<const Offer>(
        Offer{{.bytes = text, .values = ConfigValue::string(text), .version = std::move(version)}, source});
}

} // namespace nesoi::client
