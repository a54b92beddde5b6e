// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/bulkoperations.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "editing/plan/bulkdialog.h"
#include "editor/errortext.h"
#include "editor/text/jsontext.h"
#include "shell/banner/bannerstack.h"

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

class Replacement : public BulkChange
{
public:
    Replacement(ClusterClient &client, const QList<ResourcePath> &paths, TextQuery query, QString replacement)
        : BulkChange(client, paths)
        , m_query(std::move(query))
        , m_replacement(std::move(replacement))
    {
    }

    [[nodiscard]] QString title() const override
    {
        //: %1 and %2 are texts in resources.
        return BulkOperations::tr("Replace “%1” with “%2”").arg(m_query.text, m_replacement);
    }

protected:
    void plan(qsizetype index) override
    {
        const Item &item = items().at(index);
        if (item.now.etag.isEmpty()) {
            refuse(index, BulkOperations::tr("It has been deleted."));
            return;
        }
        if (!item.path.traits().isBulkEditable) {
            refuse(index, BulkOperations::tr("Change the rights of a token on the page Tokens."));
            return;
        }
        const Result<QByteArray, Problem> replaced = replaceIn(item);
        if (!replaced) {
            refuse(index, problemText(replaced.error()));
            return;
        }
        const QByteArray text = renamedText(item.path, *replaced).value_or(*replaced);
        if (text == item.now.text && hasConfigFile(item.path, text))
            refuse(index, BulkOperations::tr("Its file does not contain the text."));
        else if (text == item.now.text)
            refuse(index, BulkOperations::tr("Only its name or its time contains the text."));
        else if (const auto problem = findProblem(item.path, text, &item.now))
            refuse(index, problemText(*problem));
        else
            setText(index, text);
    }

private:
    [[nodiscard]] Result<QByteArray, Problem> replaceIn(const Item &item) const
    {
        const QByteArray from = m_query.text.toUtf8();
        const QByteArray to = m_replacement.toUtf8();
        const TextRewriter rewrite{
            .json = [&](const QByteArray &json) { return replaceInJson(json, from, to, m_query.matchCase); },
            .plain = [&](const QByteArray &file) { return replaceInPlainText(file, from, to, m_query.matchCase); }};
        if (hasConfigFile(item.path, item.now.text))
            return rewriteWithFile(item.path, item.now.text, rewrite);
        return rewrite.json(item.now.text);
    }

    const TextQuery m_query;
    const QString m_replacement;
};

class Undo : public BulkChange
{
public:
    Undo(ClusterClient &client, const QList<UndoableChange> &changes)
        : BulkChange(client, pathsOf(changes))
        , m_undone(changes)
    {
    }

    [[nodiscard]] QString title() const override
    {
        return BulkOperations::tr("Undo %Ln change(s)", nullptr, static_cast<int>(m_undone.size()));
    }

protected:
    void plan(qsizetype index) override
    {
        const UndoableChange &change = m_undone.at(index);
        const ResourceSnapshot &now = items().at(index).now;
        if (isSameEtag(now.etag, change.etag)) {
            planBefore(index);
        } else if (now.etag.isEmpty() || change.etag.isEmpty()) {
            refuseNewer(index);
        } else { // A host has a new ETag after each heartbeat.
            readEarlier(index, change.etag, [this, index](const QByteArray &written) {
                if (written == items().at(index).now.text)
                    planBefore(index);
                else
                    refuseNewer(index);
            });
        }
    }

private:
    [[nodiscard]] static QList<ResourcePath> pathsOf(const QList<UndoableChange> &changes)
    {
        QList<ResourcePath> paths;
        for (const UndoableChange &change : changes)
            paths << change.path;
        return paths;
    }

    void planBefore(qsizetype index)
    {
        const UndoableChange &change = m_undone.at(index);
        if (!change.existed)
            setText(index, {});
        else if (change.before.isEmpty())
            refuse(index, BulkOperations::tr("Its earlier content is not known."));
        else if (change.path.traits().hasIssuedSecret && items().at(index).now.etag.isEmpty())
            refuse(index, BulkOperations::tr("Restore it alone: its secret will be new, and is shown only once."));
        else
            readEarlier(index, change.before, [this, index](const QByteArray &text) { setText(index, text); });
    }

    void refuseNewer(qsizetype index) { refuse(index, BulkOperations::tr("It has been changed since.")); }

    const QList<UndoableChange> m_undone;
};

} // namespace

BulkOperations::BulkOperations(PageContext &context, QWidget &widget)
    : QObject(&widget)
    , m_context(context)
    , m_widget(widget)
{
}

void BulkOperations::replace(const QList<ResourcePath> &paths, const TextQuery &query, const QString &replacement)
{
    review(new Replacement(m_context.client, paths, query, replacement));
}

void BulkOperations::undo(const QList<UndoableChange> &changes)
{
    review(new Undo(m_context.client, changes));
}

void BulkOperations::review(BulkChange *change)
{
    auto *dialog = new BulkDialog(change, &m_widget);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::finished, this, [this, change] {
        const QList<UndoableChange> changes = change->changes();
        if (changes.isEmpty())
            return;
        Banner banner;
        banner.severity = Banner::Severity::Good;
        banner.text = tr("%Ln resource(s) changed", nullptr, static_cast<int>(changes.size()));
        banner.actions = {{tr("Undo…"), [this, changes] { undo(changes); }}};
        banner.key = u"bulkChange"_s;
        m_context.banners.post(banner);
        Q_EMIT changed();
    });
    dialog->open();
}

} // namespace nesoi
