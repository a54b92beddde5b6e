// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/newfile.h"

#include <QStringList>

#include <optional>

namespace nesoi
{

/// Writes several files, and takes them back unless commit() succeeds.
class FileChanges
{
public:
    FileChanges() = default;
    ~FileChanges();
    Q_DISABLE_COPY_MOVE(FileChanges)

    // These two do nothing after an error.
    void create(const QString &path, const QByteArray &content, const FileAccess &access);
    /// Writes the content beside the file, which may exist. commit() renames it, and so needs no space.
    void replace(const QString &path, const QByteArray &content, const FileAccess &access);

    [[nodiscard]] const std::optional<QString> &error() const { return m_error; } ///< A sentence
    [[nodiscard]] std::optional<QString> commit();

private:
    QStringList m_created;
    QStringList m_replaced;
    std::optional<QString> m_error;
};

} // namespace nesoi
