// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/canonicaljson.h"
#include "store/exportdocument.h"

#include <QByteArray>
#include <QSet>
#include <QStringDecoder>
#include <QStringEncoder>

#include <functional>
#include <optional>

namespace nesoi
{

/// Splits a file in the format of ExportDocument into its resources. It keeps only one of them in memory, and a hash of
/// each path. The file may have a byte order mark, UTF-16, and lines that begin with #.
class ExportReader
{
public:
    /// Returns the next bytes of the file, at first at least three if it has them; none at its end.
    using Input = std::function<QByteArray()>;
    /// Takes a path and its text, which are unchecked. An error ends the reading.
    using Visit = std::function<std::optional<ExportError>(const QByteArray &path, QByteArrayView text)>;

    /// maxMemberBytes: of the text of one resource.
    ExportReader(Input input, qint64 maxMemberBytes);

    /// Saves the memory for the hashes of the paths. Use it for a file that was read before.
    void skipDuplicateCheck() { m_findsDuplicates = false; }

    /// Reads the whole file, once.
    [[nodiscard]] std::optional<ExportError> read(const Visit &visit);
    /// Returns what is wrong with the JSON of the resource that is being visited, with its place in the file.
    [[nodiscard]] std::optional<ExportError> checkSyntax(int maxDepth) const;
    /// Returns `cluster`, `exported_at`, `gaps` or `nesoi_export`; an empty member if it was not read.
    [[nodiscard]] JsonMember member(QByteArrayView key) const;

private:
    using ReadValue = std::function<std::optional<ExportError>(const QByteArray &key)>;

    [[nodiscard]] std::optional<ExportError> readObject(const ReadValue &readValue);
    [[nodiscard]] std::optional<ExportError> readMember(const ReadValue &readValue, QSet<size_t> &keys);
    [[nodiscard]] std::optional<ExportError> readTopLevel(const QByteArray &key, const Visit &visit);
    [[nodiscard]] Result<CanonicalObject, Problem> parseMember(int maxDepth, QByteArrayView end = "}") const;
    [[nodiscard]] std::optional<ExportError> skipValue();
    [[nodiscard]] bool skipString();
    [[nodiscard]] int skipSpace(bool endsMember);
    [[nodiscard]] int peek() { return m_at < m_buffer.size() || fill() ? uchar(m_buffer.at(m_at)) : -1; }
    [[nodiscard]] bool fill();
    [[nodiscard]] QByteArray decode(const QByteArray &bytes);
    [[nodiscard]] ExportError badJsonHere(const QByteArray &reason) const;

    const Input m_input;
    const qint64 m_maxMemberBytes;
    bool m_findsDuplicates = true;
    bool m_hasBegun = false;
    std::optional<QStringDecoder> m_utf16;
    QStringEncoder m_utf8{QStringEncoder::Utf8};
    bool m_isLineBlank = true;
    bool m_isComment = false;
    std::optional<Problem> m_inputProblem; ///< Why fill() has failed before the end of the file.

    QByteArray m_buffer;
    qsizetype m_at = 0;
    qsizetype m_member = 0; ///< Where the current member begins. What comes before is not needed any more.
    TextPosition m_position; ///< Of the beginning of m_buffer.
    QByteArray m_pointer{""}; ///< Of the object that is being read.
    CanonicalObject m_members;
    bool m_hasResources = false;
    const size_t m_seed;
};

} // namespace nesoi
