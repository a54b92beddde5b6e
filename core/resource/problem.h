// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/problems/apiproblem.h"
#include "common/api/warnings/apiwarning.h"

#include <QByteArray>

namespace nesoi
{

/// The reason why a request was refused, in the form that clients receive (RFC 9457, Problem Details for HTTP APIs).
struct Problem {
    int status = 500; ///< HTTP status, 400…599.
    QByteArray type; ///< Stable slug, such as "bad-name"; printed as "urn:nesoi:problem:bad-name".
    QByteArray detail; ///< One sentence, UTF-8, that says what to do.
    QByteArray pointer{}; ///< Place of the error in the request's body (RFC 6901); null: none.
                          ///< An empty but not null pointer ("") names the whole body.
    QByteArray errors{}; ///< The member `errors`: a JSON array, indented as a member. Empty: none.
    QByteArray subtype{}; ///< Stable slug for a case of the type that clients must tell apart. Empty: none.
    ProblemFacts facts{};

    [[nodiscard]] bool is(ProblemName name) const; ///< Returns whether that is its type or its subtype.
    /// Returns the body of the response: application/problem+json with two spaces and sorted keys.
    [[nodiscard]] QByteArray toJson() const;

    bool operator==(const Problem &) const = default;
};

/// Returns the 404 Problem of a path that the API does not have. advice: the end of the sentence.
[[nodiscard]] Problem unknownPath(const char *advice);

/// Returns the 400 Problem "?NAME must be EXPECTED. HINT".
[[nodiscard]] Problem badParameter(std::string_view name, const std::string &expected, const std::string &hint = {});

/// Returns the 400 Problem of a body that lacks a field. what: its meaning in words.
[[nodiscard]] Problem missingMember(QByteArrayView key, QByteArrayView what);

/// Returns the reason phrase of an HTTP status ("Not Found"), or "Unknown" for a status that Nesoi never sends.
[[nodiscard]] QByteArrayView reasonPhrase(int status);

[[nodiscard]] inline ApiWarning warningOf(WarningKind kind, const QByteArray &sentences)
{
    return ApiWarning::of(kind, sentences.toStdString());
}

} // namespace nesoi
