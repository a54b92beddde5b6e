// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/jsonshape.h"

#include <QVarLengthArray>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qsizetype maxMeasuredDepth = 2048; ///< No parser accepts as much.
constexpr qint64 maxAddedIndentation = 9 << 20; ///< parseCanonicalObject() gives up before.
constexpr qint64 bytesOfKeyStep = 8; ///< A dot, or an index in brackets.

/// Returns the size of the string with which a text begins, with its quotes. Adds to JsonShape::valuesInStrings.
qsizetype measureString(QByteArrayView text, JsonShape &shape)
{
    qsizetype size = 1;
    for (bool isEscaped = false; size < text.size();) {
        const char c = text[size++];
        if (c == '"' && !isEscaped)
            break;
        shape.valuesInStrings += qint64(isEscaped ? c == 'n' : c == ',' || c == '[' || c == '{');
        isEscaped = c == '\\' && !isEscaped;
    }
    return size;
}

} // namespace

JsonShape JsonShape::of(QByteArrayView text)
{
    JsonShape shape;
    QVarLengthArray<qint64, 32> keySizes{0}; // Of the dotted keys of the open arrays and objects.
    qint64 lastString = 0;
    for (qsizetype at = 0; at < text.size() && keySizes.size() < maxMeasuredDepth; ++at) {
        const char c = text[at];
        if (c == '"') {
            lastString = measureString(text.sliced(at), shape);
            at += lastString - 1;
            shape.canonicalBytes += lastString;
        } else if (c == ':') {
            ++shape.members;
            shape.dottedKeyBytes += lastString;
            shape.canonicalBytes += 2;
        } else if (c == '[' || c == '{' || c == ',') {
            if (c != ',')
                keySizes.append(keySizes.back() + lastString + bytesOfKeyStep);
            lastString = 0;
            ++shape.values;
            shape.dottedKeyBytes += keySizes.back();
            shape.canonicalBytes += 2 * keySizes.size();
        } else if ((c == ']' || c == '}') && keySizes.size() > 1) {
            keySizes.removeLast();
            shape.canonicalBytes += 2 * keySizes.size();
        } else if (c != ' ' && c != '\n') {
            ++shape.canonicalBytes;
        }
    }
    shape.canonicalBytes = std::min(shape.canonicalBytes, text.size() + maxAddedIndentation);
    return shape;
}

} // namespace nesoi
