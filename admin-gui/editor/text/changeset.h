// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/linediff.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QList>
#include <QSet>
#include <QString>
#include <QStringList>

#include <memory>

namespace nesoi
{

class FileChanges;
class VersionPair;

/// The changes between two versions of a resource, each of which can be left out.
///
/// Values are compared by key. Whatever else a node would store differently, such as comments, the order of members or
/// the ends of lines, is a change, too. `updated_at` is none. Copies of a set are cheap.
class ChangeSet
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ChangeSet)

public:
    struct Change {
        QString label{}; ///< Such as `database.pool.max`, without `config.`. It has no secret.
        QString key{}; ///< The same in all languages. Empty for lines that are no values.
        QString before{}; ///< JSON, or text of the file. Null if it is added.
        QString after{}; ///< Null if it is removed.
        QString maskedBefore{};
        QString maskedAfter{};
        bool isSecret = false; ///< One of the two sides has a secret, or a reference to one.
        bool isHostSpecific = false; ///< It is in `for`.
        bool isChosen = true;
        bool wasLeftOut = false; ///< In an earlier review.
        LineChange lines{}; ///< Its place in the texts that a DiffView shows of the two versions.
    };

    ChangeSet() = default;
    /// before, after: documents. Null if the resource is missing. All changes are chosen.
    ChangeSet(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
              const QByteArray &schemaText = {});

    [[nodiscard]] const ResourcePath &path() const { return m_path; }
    [[nodiscard]] const QByteArray &before() const { return m_before; }
    [[nodiscard]] const QByteArray &after() const { return m_after; }
    [[nodiscard]] const QByteArray &schemaText() const { return m_schemaText; }

    [[nodiscard]] const QList<Change> &changes() const { return m_changes; }
    [[nodiscard]] qsizetype chosenCount() const;
    void setChosen(qsizetype index, bool isChosen) { m_changes[index].isChosen = isChosen; }
    void setAllChosen(bool isChosen);
    /// Leaves out the changes that are secret or specific to hosts. Returns their number.
    qsizetype leaveOutSecrets();
    /// Returns texts that identify the changes that are not chosen, even after their lines have moved. They include
    /// those of leaveOutAgain() until the user chooses them, and may contain secrets.
    [[nodiscard]] QStringList leftOut() const;
    /// Leaves out the changes that leftOut() of another set has returned. A key with another value is a new change.
    void leaveOutAgain(const QStringList &earlier);

    /// Returns the document with only the chosen changes: after() if these are all, and before() if there are none.
    /// Fails if the choice gives an invalid file or document. The Problem's detail is translated.
    [[nodiscard]] Result<QByteArray, Problem> result() const;

    struct Preview {
        QByteArray text{};
        QString problem{}; ///< Why the text is invalid, or empty.
    };
    /// Returns the same document for display, even if it is invalid.
    [[nodiscard]] Preview preview() const;

private:
    ResourcePath m_path = ResourcePath::applications();
    QByteArray m_before;
    QByteArray m_after;
    QByteArray m_schemaText;
    std::shared_ptr<const VersionPair> m_versions;
    std::shared_ptr<const FileChanges> m_file; ///< Null unless VersionPair::comparesFiles(). Its changes come first.
    QSet<QString> m_leftOutEarlier;
    bool m_impliesName = false; ///< The name of a new resource is not among the changes.
    QList<Change> m_changes;
};

} // namespace nesoi
