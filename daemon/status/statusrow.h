// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "status/statusbudget.h"
#include "status/statusentry.h"

namespace nesoi
{

/// A StatusEntry in one small block of memory.
struct PackedEntry {
    explicit PackedEntry(const StatusEntry &entry);

    StatusType type;
    StatusSituation situation;
    qint64 since;
    QByteArray bytes; ///< The same for equal entries.
};

/// An entry as one client gets it. It stays valid after the StatusBoard has changed.
struct ShownEntry {
    enum class Form : quint8 { Printed, Packed, PackedWithoutRelated };

    QByteArray bytes;
    Form form;

    [[nodiscard]] QByteArray print() const; ///< StatusEntry::print().
};

/// An entry on the StatusBoard.
struct StatusRow {
    /// isPrinted: the row keeps its text, which is several times as large as the rest.
    StatusRow(const StatusEntry &source, PackedEntry packed, bool isPrinted);

    /// hidesRelated: the client may not read `related`.
    [[nodiscard]] ShownEntry shown(bool hidesRelated) const;

    PackedEntry entry;
    QByteArray related; ///< The path of another resource that the details name, if any.
    QByteArray text; ///< May be empty.
    StatusBudget::Share share;
};

} // namespace nesoi
