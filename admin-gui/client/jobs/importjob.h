// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/recordsreader.h"

#include <QObject>
#include <QThread>

#include <memory>
#include <optional>

namespace nesoi
{

/// Imports the resources of an exported file. First, plan() makes a dry run: it changes nothing and finds out what
/// would happen to each resource. Then apply() writes them one after the other. If another client has changed a
/// resource since the dry run, it is not overwritten, and its item fails.
///
/// Threads: one, with Qt's event loop. It parses the file in a thread of its own.
class ImportJob : public QObject
{
    Q_OBJECT

public:
    enum class Action : quint8 {
        Create,
        Replace,
        Unchanged, ///< The cluster already has the same content.
        Refuse, ///< Nodes would refuse it. See reason.
    };
    enum class Result : quint8 { Pending, Done, Failed };
    struct Item {
        QByteArray path; ///< As written in the file.
        Action action = Action::Refuse;
        Result result = Result::Pending;
        QString reason{}; ///< Refuse and Failed: a sentence for the user.
    };

    ImportJob(ClusterClient &client, QByteArray file, QObject *parent = nullptr);
    ~ImportJob() override;

    void plan(); ///< Makes the dry run. Emits planned() or failed() at its end.
    /// Writes the resources. Call it after planned(). Another call continues with items that are pending or have
    /// failed.
    void apply();
    /// Stops. After plan(), no signal follows. After apply(), finished() follows, and the current item has failed.
    void cancel();

    [[nodiscard]] const QList<Item> &items() const { return m_items; }
    /// Returns the current content of a resource that would be replaced. Null for other items.
    [[nodiscard]] const QByteArray &replacedText(qsizetype index) const { return m_details.at(index).replaced; }
    [[nodiscard]] const QByteArray &newText(qsizetype index) const { return m_details.at(index).text; }
    [[nodiscard]] qsizetype count(Action action) const;
    [[nodiscard]] qsizetype count(Result result) const; ///< Counts only items with the action Create or Replace.

Q_SIGNALS:
    void progressed(qsizetype done, qsizetype total); ///< Emitted during the dry run and during apply().
    void planned();
    /// Emitted if the file is invalid or no node responds. reason: a sentence for the user.
    void failed(const QString &reason);
    void itemChanged(qsizetype index);
    /// Emitted when apply() has ended. Some items are still pending if it was cancelled or the connection was lost.
    void finished();

private:
    /// Internal data of an item.
    struct Detail {
        std::optional<ResourcePath> path; ///< Nothing if the item is refused.
        QByteArray text;
        QByteArray replaced{}; ///< The current content of a resource that would be replaced.
    };
    /// The parsed file.
    struct Content {
        QString error; ///< Why the file is invalid. Empty: it is valid.
        QList<Item> items{};
        QList<Detail> details{};
    };

    [[nodiscard]] static Content parse(const QByteArray &file);
    void fileParsed();
    void compare(const ResourcePath &path, const QByteArray &current);
    void next();
    void create();
    void replace(const ApiResponse &read);
    void written(const ApiResponse &response);
    void endItem(Result result, const QString &reason = {});
    [[nodiscard]] bool isPending(const Item &item) const;

    ClusterClient &m_client;
    const QByteArray m_file;
    Content m_content; ///< Written by m_thread while it runs.
    std::unique_ptr<QThread> m_thread;
    QList<Item> m_items;
    QList<Detail> m_details;
    QHash<QByteArray, qsizetype> m_byPath;
    RecordsReader m_reader;
    RequestHandle m_request;
    qsizetype m_current = -1; ///< Index of the current item of apply().
    qsizetype m_applied = 0;
    qsizetype m_toApply = 0;
};

} // namespace nesoi
