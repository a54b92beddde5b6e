// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/files/formats/outline.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Something in a file that its values do not tell, and that could matter to a usual reader of the format.
struct SourceDetail {
    std::string meaning; ///< Equal for two details only if they say the same at the same key. It is not for display.
    std::size_t begin = 0; ///< Offsets of bytes in the text
    std::size_t end = 0;
};

/// Returns the details of a file. Two files with the same values, order of keys and details mean the same to all usual
/// readers, apart from their encoding and line ends.
///
/// This function lists what is harmless, not what is harmful: text that it does not know is a detail.
[[nodiscard]] std::vector<SourceDetail> findSourceDetails(ConfigFormat format, std::string_view text,
                                                          const SourceEntry &outline);

} // namespace nesoi
