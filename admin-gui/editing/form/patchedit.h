// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QString>

#include <string>

namespace nesoi
{

/// An edited file of a label that cannot become a patch yet, for example because it has a syntax error.
struct HeldText {
    QString label{}; ///< Empty: there is no such text.
    QByteArray text{};

    bool operator==(const HeldText &) const = default;
};

/// The result of an edit of the file that the instances with a label get.
struct PatchEdit {
    QByteArray document; ///< Has the edit as the patch for the label. Null if there is a problem.
    QString problem{}; ///< Why no patch gives these instances the edited values.
    bool losesLayout = false; ///< They get the edited values, but other comments, or another order or layout.

    /// document: a valid application before the edit. text: the edited file.
    [[nodiscard]] static PatchEdit of(const QByteArray &document, const std::string &label, const QByteArray &text);

    Q_DECLARE_TR_FUNCTIONS(nesoi::PatchEdit)
};

} // namespace nesoi
