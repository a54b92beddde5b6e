// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/uploadslips.h"

#include "common/text/encoding.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns the first two lines inside the `config` of a canonical text, or nothing if it has no keys or elements.
/// Each write of an application comes here, so this parses nothing.
std::optional<std::array<std::string_view, 2>> firstLinesOfConfig(QByteArrayView text)
{
    const std::string_view opening = asStd(topLevelMember(text, "config"));
    if (opening != "{" && opening != "[")
        return std::nullopt;
    std::string_view rest = asStd(text).substr(size_t(opening.data() - text.data()) + opening.size());
    std::array<std::string_view, 2> lines;
    for (std::string_view &line : lines) {
        rest.remove_prefix(std::min<size_t>(1, rest.size()));
        line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(line.size());
    }
    return lines;
}

/// Takes the canonical texts of an application. One new key or element without a value counts as none, because that is
/// how properties read a file name, and how YAML reads "-".
bool losesAllKeys(QByteArrayView before, QByteArrayView after)
{
    const auto old = firstLinesOfConfig(before);
    const auto lines = old ? firstLinesOfConfig(after) : std::nullopt;
    if (!old || !lines)
        return old.has_value();
    const auto [entry, next] = *lines;
    const bool isOnlyEntry = !next.starts_with("    ");
    if (!isOnlyEntry || !(entry.ends_with(" \"\"") || entry.ends_with(" null")))
        return false;
    const std::string key = '\n' + std::string(entry.substr(0, entry.rfind(' ') + 1));
    return entry != old->front() && (entry == "    null" || !asStd(before).contains(key));
}

/// Accepts "-", and a name with an extension or a folder. Any other word may as well be a value.
bool isMereFileName(std::string_view line)
{
    constexpr size_t maxPathBytes = 4096;
    static const QRegularExpression extensionOrFolder(uR"(\.[A-Za-z]\w*\z|\A[^\s/]*/\S*\z|\A@?-\z)"_s);
    return line.size() <= maxPathBytes && line.find_first_of("\"'{}[]=,") == std::string_view::npos
        && !line.contains(": ") && extensionOrFolder.match(QString::fromUtf8(QByteArrayView(line))).hasMatch();
}

/// Returns what curl has probably done to a file, and the right option. Returns nothing if the body looks intended.
std::optional<QByteArray> describeSlip(const Request &request)
{
    if (request.body.contains('\n') || request.body.contains('\r')
        || request.field("Content-Type") != "application/x-www-form-urlencoded")
        return std::nullopt;
    const std::string text = decodeText(asStd(request.body)).text;
    const std::string_view line = asStd(QByteArrayView(text).trimmed());
    if (line.starts_with('#') || line.starts_with(';') || line.starts_with('!') || line.starts_with("//"))
        return "The body is a single comment, probably because curl -d has removed the line breaks: send the file with "
               "-T FILE or --data-binary @FILE.";
    if (isMereFileName(line))
        return "The body is only the name of a file: send the file itself with curl -T FILE, or put an @ before its "
               "name, as in --data-binary @FILE.";
    return std::nullopt;
}

} // namespace

std::optional<Problem> checkKindOfBody(const Request &request)
{
    if (request.head.isReading())
        return std::nullopt;
    if (request.field("Content-Range"))
        return Problem{400, "bad-upload",
                       "Nesoi cannot resume an upload or store a part of a file: send the whole file without "
                       "Content-Range, for example with curl -T FILE and without -C."};
    if (request.field("Content-Type").value_or(QByteArray()).toLower().startsWith("multipart/form-data"))
        return Problem{415, "bad-upload",
                       "Nesoi does not accept multipart/form-data: send the file itself as the body, for example with "
                       "curl --data-binary @FILE instead of -F."};
    return std::nullopt;
}

std::optional<Problem> checkUploadedFile(const Request &request, const Store &store, const Document &application)
{
    const std::optional<QByteArray> slip = removesAllKeys(store, application) ? describeSlip(request) : std::nullopt;
    if (!slip)
        return std::nullopt;
    return Problem{400, "bad-upload",
                   *slip
                       + " Nothing was stored, because this would remove all keys. If you want that, add a line break "
                         "or send another Content-Type."};
}

std::optional<Problem> checkForSlip(const Request &request)
{
    const std::optional<QByteArray> slip = describeSlip(request);
    if (!slip)
        return std::nullopt;
    return Problem{400, "bad-upload", *slip + " If this is the file, add a line break or send another Content-Type."};
}

Problem explainSyntaxError(const Request &request, Problem problem)
{
    if (const std::optional<QByteArray> slip = problem.type == "bad-syntax" ? describeSlip(request) : std::nullopt)
        problem.detail.prepend(*slip + ' ');
    return problem;
}

bool removesAllKeys(const Store &store, const Document &application)
{
    const RecordPointer current = application.text.isEmpty() ? RecordPointer() : store.find(application.path);
    return current && losesAllKeys(current->body(), application.text);
}

} // namespace nesoi
