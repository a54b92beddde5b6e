// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

namespace nesoi
{

/// Returns a YAML file with a byte order mark, CRLF, a comment, unsorted keys and no final line end.
inline QByteArray yamlFile()
{
    return "\uFEFF# The\u00A0\"old\" one\r\nzone: Old.example\r\nrate: 1.10";
}

/// Returns a text with characters that editors often change.
inline QByteArray fragileFile()
{
    return QByteArray("old \u00A0\u2028\u2029\uFEFF\xC2\x85\xC2\x9B\x7F'%\\\t\r\n\r") + '\0' + " end";
}

/// Returns an application whose file and values disagree, as an old node can store it. PUT it with `?restore=true`.
inline QByteArray mismatchBody(const QByteArray &name)
{
    return R"({"config": {"zone": "Old.example", "rate": 2.50}, "owner": "ann", "name": ")" + name + R"(",
        "config_file": {"encoding": "utf-8", "format": "yaml", "nesoi_file": 1, "text": "zone: Old.example"}})";
}

} // namespace nesoi
