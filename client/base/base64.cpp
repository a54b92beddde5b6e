// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/base64.h"

#include <openssl/evp.h>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace nesoi
{

std::optional<std::string> decodeBase64(const std::string &text)
{
    const std::size_t padding = text.size() - std::min(text.find('='), text.size());
    if (text.size() % 4 != 0 || padding > 2 || !text.ends_with(std::string(padding, '=')))
        return std::nullopt;
    const std::vector<unsigned char> encoded(text.begin(), text.end());
    std::vector<unsigned char> bytes(text.size() / 4 * 3);
    if (!text.empty()
        && std::cmp_not_equal(EVP_DecodeBlock(bytes.data(), encoded.data(), static_cast<int>(encoded.size())),
                              bytes.size()))
        return std::nullopt;
    bytes.resize(bytes.size() - padding); // OpenSSL decodes the padding as zeros.
    return std::string(bytes.begin(), bytes.end());
}

} // namespace nesoi
