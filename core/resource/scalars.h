// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <functional>

// These functions read the lines of a canonical text (CanonicalObject). A parsed document would need up to 30 times the
// memory of its text.

namespace nesoi
{

/// A string, a number or a boolean in a document. The views are valid only during the visit.
struct Scalar {
    QByteArrayView key{}; ///< Decoded; empty in an array.
    QByteArrayView text{}; ///< A string is decoded.
    bool isString = false;
};
using VisitScalar = std::function<void(const Scalar &)>;

/// Visits the top-level members of a document that are scalars.
void visitTopLevelScalars(QByteArrayView canonicalText, const VisitScalar &visit);
/// Visits the scalars directly in a top-level member, if that is an object. key: as for topLevelMember().
void visitScalarsOfObject(QByteArrayView canonicalText, QByteArrayView key, const VisitScalar &visit);
/// Does the same if the member is an array.
void visitScalarsOfArray(QByteArrayView canonicalText, QByteArrayView key, const VisitScalar &visit);

} // namespace nesoi
