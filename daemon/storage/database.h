// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "storage/datafile.h"

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>

#include <sqlite3.h>

namespace nesoi
{

/// A prepared statement of a Database, which it must not outlive.
class Statement
{
public:
    Statement() = default;
    /// An invalid statement causes an error in step().
    Statement(sqlite3 *database, const char *sql);

    /// Binds values to ?1, ?2, … Text must live until the statement has run.
    void bind(int parameter, qint64 value) { sqlite3_bind_int64(m_statement.get(), parameter, value); }
    void bind(int parameter, QByteArrayView text)
    {
        const char *start = text.isNull() ? "" : text.data(); // A null pointer would be NULL.
        sqlite3_bind_text(m_statement.get(), parameter, start, int(text.size()), SQLITE_STATIC);
    }
    /// Binds NULL if there are no bytes.
    void bindBlob(int parameter, QByteArrayView bytes)
    {
        const char *start = bytes.isEmpty() ? nullptr : bytes.data();
        sqlite3_bind_blob(m_statement.get(), parameter, start, int(bytes.size()), SQLITE_STATIC);
    }
    void bindCopyOfBlob(int parameter, QByteArrayView bytes)
    {
        sqlite3_bind_blob(m_statement.get(), parameter, bytes.data(), int(bytes.size()), SQLITE_TRANSIENT);
    }
    void bindZeros(int parameter, int bytes) { sqlite3_bind_zeroblob(m_statement.get(), parameter, bytes); }

    /// Returns SQLITE_ROW, SQLITE_DONE or an error.
    [[nodiscard]] int step();
    /// Runs the statement to its end and resets it. Returns whether there was no error.
    [[nodiscard]] bool run();
    /// The same, with these values for ?1, ?2, …
    [[nodiscard]] bool runWith(const auto &...values)
    {
        int parameter = 0;
        (bind(++parameter, values), ...);
        return run();
    }
    void reset() { sqlite3_reset(m_statement.get()); }

    [[nodiscard]] qint64 integer(int column) const { return sqlite3_column_int64(m_statement.get(), column); }
    /// Returns text or a blob, valid until the next step().
    [[nodiscard]] QByteArrayView bytes(int column) const
    {
        const void *data = sqlite3_column_blob(m_statement.get(), column);
        return {static_cast<const char *>(data), sqlite3_column_bytes(m_statement.get(), column)};
    }

private:
    struct Finalizer {
        void operator()(sqlite3_stmt *statement) const { sqlite3_finalize(statement); }
    };
    std::unique_ptr<sqlite3_stmt, Finalizer> m_statement;
};

/// An open SQLite database. Threads: one at a time.
class Database
{
public:
    static constexpr int busyTimeoutMs = 1000; ///< How long a call waits for other connections.

    /// flags: those of sqlite3_open_v2(). vfs: by name; empty: the default.
    [[nodiscard]] static Result<Database, StorageError> open(const QString &file, int flags, const QByteArray &vfs);
    /// Opens the one database of this process that inMemoryFile stands for. It ends with its last connection.
    [[nodiscard]] static Result<Database, StorageError> openInMemory(int flags);

    [[nodiscard]] sqlite3 *handle() const { return m_handle.get(); }

    [[nodiscard]] bool run(const char *sql);
    /// Returns the integer in the first row and column of a query's result, or nothing if there is an error or no row.
    [[nodiscard]] std::optional<qint64> integer(const char *sql);
    /// Returns what is wrong with the structure of the file, such as wrongly linked pages; an empty text if it is
    /// sound; or nothing if there is an error.
    [[nodiscard]] std::optional<QString> findDamage();
    /// Rolls back the open transaction, if any. (After an I/O error SQLite may already have done that.)
    void rollBack();

    /// Return the error of the last failed call as a sentence about reading or writing the file.
    [[nodiscard]] StorageError readError() const;
    [[nodiscard]] StorageError writeError() const;

private:
    struct Closer {
        void operator()(sqlite3 *handle) const { sqlite3_close_v2(handle); }
    };
    std::unique_ptr<sqlite3, Closer> m_handle;
    QString m_file;
};

} // namespace nesoi
