// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/changes/changespage.h"

#include "client/jobs/resourcetexts.h"
#include "editing/places.h"
#include "editing/plan/bulkoperations.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/secretdialog.h"
#include "editor/diffview.h"
#include "editor/errortext.h"
#include "editor/reviewdialog.h"
#include "models/agetext.h"
#include "pages/compare/comparedialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/focusforwarder.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "store/hybridclock.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QPushButton>
#include <QSaveFile>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

QByteArray timeOf(const ShownVersion &version)
{
    return HybridTime::fromMicroseconds(version.updatedAt).toUpdatedAt();
}

/// Returns the version as GET /history describes it.
QByteArray toJsonLine(const ShownVersion &version)
{
    const auto orNull = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(text); };
    QJsonObject object{{u"by"_s, orNull(version.by)},
                       {u"etag"_s, QString::fromLatin1(version.etag)},
                       {u"event"_s, eventName(version.kind)},
                       {u"path"_s, QString::fromLatin1(version.path.text())},
                       {u"replaces"_s, orNull(QString::fromLatin1(version.replaces))},
                       {u"size"_s, version.size},
                       {u"updated_at"_s, QString::fromLatin1(timeOf(version))}};
    if (version.isOverwritten)
        object[u"overwritten"_s] = true;
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QByteArray toTextLine(const ShownVersion &version)
{
    return timeOf(version) + ' ' + eventName(version.kind).toLatin1() + ' ' + version.path.text() + " by "
        + (version.by.isEmpty() ? "?"_ba : version.by.toUtf8());
}

} // namespace

ChangesPage::ChangesPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_bulk(new BulkOperations(m_context, *this))
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_pause(new QPushButton(this))
    , m_export(new QPushButton(this))
    , m_path(new QLineEdit(this))
    , m_filter(new QLineEdit(this))
    , m_time(new QDateTimeEdit(QDateTime::currentDateTime().addDays(-1), this))
    , m_compareTime(new QPushButton(this))
    , m_versions(new VersionList(m_context.client, this))
    , m_other(new QComboBox(this))
    , m_merge(new QPushButton(this))
    , m_restore(new QPushButton(this))
    , m_undo(new QPushButton(this))
    , m_diff(new DiffView(this))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    showState();
}

void ChangesPage::createLayout()
{
    m_pause->setObjectName(u"pause"_s);
    m_export->setObjectName(u"export"_s);
    m_path->setObjectName(u"path"_s);
    m_filter->setObjectName(u"filter"_s);
    m_time->setObjectName(u"time"_s);
    m_compareTime->setObjectName(u"compareTime"_s);
    m_other->setObjectName(u"other"_s);
    m_merge->setObjectName(u"merge"_s);
    m_restore->setObjectName(u"restore"_s);
    m_undo->setObjectName(u"undoChanges"_s);
    m_path->setLayoutDirection(Qt::LeftToRight);
    m_path->setClearButtonEnabled(true);
    m_filter->setClearButtonEnabled(true);
    m_filter->addAction(symbol(u"search"_s), QLineEdit::LeadingPosition);
    m_pause->setCheckable(true);
    m_time->setCalendarPopup(true);
    m_other->addItems({{}, {}}); // In the order of Other.

    auto *head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_title, 1);
    head->addWidget(m_pause);
    head->addWidget(m_export);
    auto *top = new QHBoxLayout;
    top->setSpacing(8);
    top->addWidget(m_path, 1);
    top->addWidget(m_filter, 1);
    top->addSpacing(16);
    top->addWidget(m_time);
    top->addWidget(m_compareTime);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_other);
    buttons->addStretch();
    buttons->addWidget(m_merge);
    buttons->addWidget(m_restore);
    buttons->addWidget(m_undo);
    auto *detail = new QWidget(this);
    auto *lower = new QVBoxLayout(detail);
    lower->setContentsMargins(0, 0, 0, 0);
    lower->setSpacing(8);
    lower->addLayout(buttons);
    lower->addWidget(m_diff, 1);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setObjectName(u"changes"_s);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_versions);
    splitter->addWidget(detail);
    splitter->setSizes({260, 340});

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 16, 20, 16);
    column->setSpacing(4);
    column->addLayout(head);
    column->addWidget(m_hint);
    column->addSpacing(8);
    column->addLayout(top);
    column->addSpacing(8);
    column->addWidget(splitter, 1);
    new FocusForwarder(*this, *m_versions);
}

void ChangesPage::connectSignals()
{
    connect(m_path, &QLineEdit::textChanged, this, [this](const QString &path) {
        if (path.isEmpty() || path.startsWith(u'/'))
            m_versions->setPath(path.toUtf8());
    });
    connect(m_filter, &QLineEdit::textChanged, m_versions, &VersionList::setFilter);
    connect(m_pause, &QPushButton::toggled, this, &ChangesPage::setPaused);
    connect(m_export, &QPushButton::clicked, this, &ChangesPage::askToExport);
    connect(m_compareTime, &QPushButton::clicked, this, &ChangesPage::compareWithTime);
    connect(m_versions, &VersionList::selectionRead, this, &ChangesPage::showState);
    connect(m_versions, &VersionList::failed, this, [this](const QString &reason) {
        Banner banner = Banner::failed(tr("The history could not be read"), reason);
        banner.key = u"history"_s;
        m_context.banners.post(banner);
    });
    connect(m_other, &QComboBox::currentIndexChanged, this, &ChangesPage::showDifference);
    connect(m_merge, &QPushButton::clicked, this, &ChangesPage::merge);
    connect(m_restore, &QPushButton::clicked, this, &ChangesPage::restore);
    connect(m_undo, &QPushButton::clicked, this, &ChangesPage::undo);
}

void ChangesPage::select(const QString &path)
{
    m_path->setText(path);
}

void ChangesPage::setPaused(bool isPaused)
{
    m_versions->setPaused(isPaused);
    retranslate();
}

void ChangesPage::showState()
{
    const QList<ShownVersion> selected = m_versions->selectedVersions();
    const bool isOne = selected.size() == 1;
    const bool mayWrite = isOne && m_context.client.mayWrite(selected.first().path);
    m_other->setEnabled(isOne);
    m_merge->setVisible(isOne && selected.first().isOverwritten);
    m_merge->setEnabled(mayWrite && !selected.first().replaces.isEmpty());
    m_restore->setEnabled(mayWrite && !selected.first().restorable().isEmpty());
    m_undo->setEnabled(std::ranges::any_of(
        selected, [this](const ShownVersion &version) { return m_context.client.mayWrite(version.path); }));
    showDifference();
}

// ---- Differences

/// Compares the selected version with another one, or two selected versions of the same resource.
void ChangesPage::showDifference()
{
    const QList<ShownVersion> selected = m_versions->selectedVersions();
    ++m_comparison;
    if (selected.size() == 2 && selected.first().path == selected.last().path) {
        compare(selected.last(), selected.first());
    } else if (selected.size() != 1) {
        m_diff->setTexts({}, {});
    } else if (m_other->currentIndex() == static_cast<int>(Other::Before)) {
        ShownVersion before = selected.first();
        before.etag = before.replaces;
        compare(before, selected.first());
    } else {
        const ShownVersion &version = selected.first();
        readText(version.path, version.restorable(), [=, this, number = m_comparison](const QByteArray &then) {
            readCurrent(version.path, [=, this](const ResourceSnapshot &now) {
                showTexts(number, {tr("Then"), then}, {tr("Now"), now.text});
            });
        });
    }
}

void ChangesPage::compare(const ShownVersion &before, const ShownVersion &after)
{
    const bool isSameTime = before.updatedAt == after.updatedAt;
    readText(before.path, before.etag, [=, this, number = m_comparison](const QByteArray &textBefore) {
        readText(after.path, after.etag, [=, this](const QByteArray &textAfter) {
            showTexts(number, {isSameTime ? QString() : timeText(before.updatedAt), textBefore},
                      {isSameTime ? QString() : timeText(after.updatedAt), textAfter});
        });
    });
}

/// Shows both texts, unless the user has selected something else meanwhile.
void ChangesPage::showTexts(quint64 comparison, const TitledText &before, const TitledText &after)
{
    if (comparison != m_comparison)
        return;
    m_diff->setTitles(before.title, after.title);
    m_diff->setTexts(before.text, after.text);
}

/// Reads the text of a version. A deletion, or a version that is no longer known, has an empty text.
void ChangesPage::readText(const ResourcePath &path, const QByteArray &etag, TextRead read)
{
    if (etag.isEmpty()) {
        read({});
        return;
    }
    const auto processResponse = [kind = path.kind(), read = std::move(read)](const ApiResponse &response) {
        read(response.ok() ? storedText(kind, response.body).value_or(response.body) : QByteArray());
    };
    m_context.client.send(ApiRequest::earlier(path, etag), this, processResponse).detach();
}

/// Reads the current version. If the resource does not exist, it is empty.
void ChangesPage::readCurrent(const ResourcePath &path, std::function<void(const ResourceSnapshot &now)> read)
{
    const auto processResponse = [this, path, read = std::move(read)](const ApiResponse &response) {
        const auto now = response.ok() ? parseSnapshot(path, response) : std::nullopt;
        if (now || response.status == 404)
            read(now.value_or(ResourceSnapshot()));
        else
            m_context.banners.post(Banner::failed(tr("The current version could not be read"), response.reason()));
    };
    m_context.client.send(ApiRequest::get(path), this, processResponse).detach();
}

// ---- Going back

/// Shows what would change, and writes the old version if the user confirms it.
void ChangesPage::restore()
{
    const ShownVersion version = m_versions->selectedVersions().first();
    readText(version.path, version.restorable(), [this, path = version.path](const QByteArray &text) {
        if (text.isEmpty()) { // To write it would delete the resource.
            m_context.banners.post(Banner::failed(tr("%1 was not restored").arg(QString::fromLatin1(path.text())),
                                                  tr("The earlier version could not be read.")));
            return;
        }
        readCurrent(path, [this, path, text](const ResourceSnapshot &now) {
            const auto kind = now.etag.isEmpty() ? ReviewedChange::Kind::Create : ReviewedChange::Kind::Replace;
            auto *dialog = new ReviewDialog({.kind = kind,
                                             .path = QString::fromLatin1(path.text()),
                                             .node = m_context.client.state().node.toText(),
                                             .before = now.text,
                                             .after = text},
                                            this);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            connect(dialog, &QDialog::accepted, this, [this, path, text, now] { write(path, text, now); });
            dialog->open();
        });
    });
}

/// Undoes the selected changes. If several of them changed the same resource one after the other, undoes them together.
void ChangesPage::undo()
{
    struct Oldest {
        qsizetype index; ///< In changes.
        QByteArray replaces;
    };
    QHash<QByteArray, Oldest> oldest; // Keys are paths.
    QList<UndoableChange> changes;
    const QList<ShownVersion> versions = m_versions->selectedVersions(); // The newest first.
    for (const ShownVersion &version : versions) {
        UndoableChange change{version.path};
        change.etag = version.kind == ShownVersion::Kind::Deleted ? QByteArray() : version.etag;
        change.existed = version.kind != ShownVersion::Kind::Created;
        change.before = version.replaces;
        const auto newer = oldest.find(version.path.text());
        if (newer != oldest.end() && newer->replaces == version.etag) {
            changes[newer->index].existed = change.existed;
            changes[newer->index].before = change.before;
            newer->replaces = version.replaces;
        } else {
            oldest.insert(version.path.text(), {changes.size(), version.replaces});
            changes << change;
        }
    }
    m_bulk->undo(changes);
}

/// Merges an overwritten change with the current version.
void ChangesPage::merge()
{
    const ShownVersion version = m_versions->selectedVersions().first();
    readText(version.path, version.replaces, [this, version](const QByteArray &base) {
        readText(version.path, version.etag, [this, version, base](const QByteArray &mine) {
            readCurrent(version.path, [this, version, base, mine](const ResourceSnapshot &now) {
                const auto check
                    = [path = version.path, now](const QByteArray &json) { return findProblem(path, json, &now); };
                auto *dialog
                    = new MergeDialog({base, mine, now.text}, QString::fromLatin1(version.path.text()), check, this);
                dialog->setAttribute(Qt::WA_DeleteOnClose);
                connect(dialog, &QDialog::accepted, this,
                        [this, dialog, version, now] { write(version.path, dialog->mergedText(), now); });
                dialog->open();
            });
        });
    });
}

void ChangesPage::write(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot &base)
{
    auto *writer = new ResourceWriter(m_context.client, path, text, base, this);
    connect(writer, &ResourceWriter::finished, this, [this, writer](const WriteOutcome &outcome) {
        writer->deleteLater();
        showSecret(writer->path(), outcome.secret, this); // If a deleted token was restored.
        const QString name = QString::fromLatin1(writer->path().text());
        if (outcome.kind == WriteOutcome::Kind::Written)
            //: %1: path of a resource.
            m_context.banners.post(Banner::done(tr("%1 was restored").arg(name), u"restored"_s, 4s));
        else if (outcome.kind == WriteOutcome::Kind::Conflict || outcome.kind == WriteOutcome::Kind::Gone)
            m_context.banners.post(
                //: %1: path of a resource.
                Banner::failed(tr("%1 was not restored").arg(name),
                               tr("Another user has just changed it. Try again.")));
        else
            m_context.banners.post(Banner::failed(tr("%1 was not restored").arg(name),
                                                  outcome.problem ? problemText(*outcome.problem) : outcome.reason));
    });
    writer->start();
}

/// Shows the differences between an earlier time and now, of all resources at the path.
void ChangesPage::compareWithTime()
{
    const QDateTime time = m_time->dateTime();
    ClusterClient &client = m_context.client;
    ApiRequest then{.path = "/history", .query = {{"at", time.toUTC().toString(Qt::ISODate).toLatin1()}}};
    ApiRequest now{.path = "/export"};
    if (!m_path->text().isEmpty()) {
        then.query.append({"path", m_path->text().toUtf8()});
        now.query.append({"path", m_path->text().toUtf8()});
    }
    const CompareDialog::Side left{.shown = {.title = QLocale().toString(time, QLocale::ShortFormat)},
                                   .content = {.client = &client, .request = then}};
    const CompareDialog::Side right{
        .shown = {.title = client.status().cluster}, .content = {.client = &client, .request = now}, .target = &client};
    auto *dialog = new CompareDialog({left, right}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

// ---- Export

void ChangesPage::askToExport()
{
    auto *dialog = new QFileDialog(this, tr("Export"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    //: Kinds of files. "JSON Lines" is the name of a format.
    dialog->setNameFilters({tr("JSON Lines (*.jsonl)"), tr("Text (*.txt)")});
    dialog->setDefaultSuffix(u"jsonl"_s);
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.contains(u"*.txt"_s) ? u"txt"_s : u"jsonl"_s);
    });
    dialog->selectFile(u"changes-"_s + QDate::currentDate().toString(Qt::ISODate));
    connect(dialog, &QFileDialog::fileSelected, this, &ChangesPage::exportTo);
    dialog->open();
}

void ChangesPage::exportTo(const QString &file)
{
    const auto toLine = file.endsWith(u".jsonl"_s) ? toJsonLine : toTextLine;
    const int count = m_versions->rows().rowCount();
    QSaveFile saved(file); // Replaces the file only if everything could be written.
    bool isWritten = saved.open(QIODevice::WriteOnly);
    for (int row = count - 1; row >= 0 && isWritten; --row)
        isWritten = saved.write(toLine(m_versions->version(row)) + '\n') > 0;
    if (!isWritten || !saved.commit()) {
        //: %1: name of a file.
        m_context.banners.post(Banner::failed(tr("%1 could not be written").arg(file), saved.errorString()));
        return;
    }
    Banner banner = Banner::done(tr("%Ln change(s) were exported", nullptr, count), {}, 8s);
    banner.reason = file;
    m_context.banners.post(banner);
}

// ---- Language

void ChangesPage::retranslate()
{
    m_title->setText(tr("Changes"));
    m_hint->setText(m_pause->isChecked() ? tr("The list does not follow changes at the moment.")
                                         : tr("Who changed what. Select two versions of a resource to compare them, "
                                              "or several changes to undo them."));
    //: Button: the list no longer follows changes.
    m_pause->setText(m_pause->isChecked() ? tr("Con&tinue") : tr("&Pause"));
    m_export->setText(tr("E&xport…"));
    m_export->setToolTip(tr("Writes the listed changes to a file"));
    m_path->setPlaceholderText(tr("Path, such as /app/shop or /srv/"));
    m_path->setAccessibleName(tr("Path"));
    m_filter->setPlaceholderText(tr("Filter by author or path"));
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_time->setAccessibleName(tr("Point in time"));
    //: Button beside a point in time.
    m_compareTime->setText(tr("&Compare With Now…"));
    m_compareTime->setToolTip(tr("Lists what was different at this time, and can bring it back"));
    m_other->setAccessibleName(tr("Difference"));
    m_other->setItemText(static_cast<int>(Other::Before), tr("What this change did"));
    m_other->setItemText(static_cast<int>(Other::Now), tr("What is different now"));
    //: Merges a change that was lost with the current version.
    m_merge->setText(tr("&Merge…"));
    //: Brings an old version back.
    m_restore->setText(tr("&Restore…"));
    m_restore->setToolTip(tr("Brings this version back. Shows the difference before anything is sent."));
    //: Undoes the selected changes.
    m_undo->setText(tr("&Undo…"));
    m_undo->setToolTip(tr("Undoes the selected changes. Shows the differences before anything is sent."));
}

ConsolePage changesPage(const PageContext &context)
{
    auto *widget = new ChangesPage(context);
    return {{pageId::changes, symbol(pageId::changes), [] { return ChangesPage::tr("Changes"); }, widget,
             [widget](const QString &selection) { widget->select(selection); }}};
}

} // namespace nesoi
