// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayList>
#include <QStringEncoder>

namespace nesoi
{

/// Returns a text in the forms in which people and their editors save it. text: UTF-8 whose lines end with LF.
inline QByteArrayList savedTexts(const QByteArray &text)
{
    const QByteArray mark = "\xEF\xBB\xBF";
    const auto withLineEnd = [&](const QByteArray &end) { return QByteArray(text).replace('\n', end); };
    QByteArrayList texts{text.chopped(1),
                         mark + text,
                         withLineEnd("\r\n"),
                         withLineEnd("\r"),
                         withLineEnd(" \n\n  "),
                         withLineEnd('\n' + mark),
                         QByteArray("# Latin-1: \xE5\n").repeated(400) + text};
    const QString windows = QString::fromUtf8(withLineEnd("\r\n"));
    for (const auto encoding : {QStringEncoder::Utf16LE, QStringEncoder::Utf16BE}) {
        for (const auto flag : {QStringEncoder::Flag::Default, QStringEncoder::Flag::WriteBom})
            texts.append(QByteArray(QStringEncoder(encoding, flag).encode(windows)));
    }
    return texts;
}

} // namespace nesoi
