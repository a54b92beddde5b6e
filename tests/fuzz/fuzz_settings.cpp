// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "fuzzing.h"
#include "settingsfile.h"

using namespace nesoi;

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QString text = QString::fromUtf8(QByteArrayView(data, static_cast<qsizetype>(size)));
    const QStringList lines = text.split(u'\n');
    if (const auto entries = parseSettingsFile(text)) {
        int previous = 0;
        for (const SettingsEntry &entry : *entries) {
            require(entry.line > previous && lines.value(entry.line - 1).contains(u'='), "an entry names its line");
            require(!entry.values.isEmpty(), "an entry has a value");
            previous = entry.line;
        }
    } else {
        require(!lines.value(entries.error() - 1).trimmed().isEmpty(), "an error names a line with text");
    }

    QString escaped = text;
    escaped.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\""));
    const auto quoted = parseSettingsFile(QStringLiteral("key = \"/%1\"").arg(escaped));
    require(quoted && quoted->size() == 1 && quoted->first().values == QStringList{u'/' + text},
            "each path can be written in double quotes");
    return 0;
}
