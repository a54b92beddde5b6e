// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/changes/changespage.h"

#include "client/catalog/statuswatch.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/mergedialog.h"
#include "editing/rightsnotice.h"
#include "models/agetext.h"
#include "pages/changes/searchbar.h"
#include "pages/compare/comparedialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/dialog.h"
#include "shell/look/label.h"
#include "store/hybridclock.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QFileDialog>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>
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
    for (const auto &[mark, isSet] : {std::pair{"overwritten"_L1, version.isOverwritten},
                                      {"emergency"_L1, version.isEmergency},
                                      {"urgent"_L1, version.isUrgent},
                                      {"untested"_L1, version.isUntested},
                                      {"revert"_L1, version.isRevert},
                                      {"follows_gap"_L1, version.followsGap}}) {
        if (isSet)
            object[mark] = true;
    }
    if (!version.reason.isEmpty())
        object[u"reason"_s] = version.reason;
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QByteArray toTextLine(const ShownVersion &version)
{
    return timeOf(version) + ' ' + eventName(version.kind).toLatin1() + ' ' + version.path.text() + " by "
        + (version.by.isEmpty() ? "?"_ba : version.by.toUtf8()) + (version.followsGap ? " (after a gap)" : "")
        + (version.isEmergency ? " (emergency)" : "") + (version.isRevert ? " (automatic revert)" : "")
        + (version.reason.isEmpty() ? ""_ba : ": "_ba.append(version.reason.simplified().toUtf8()));
}

UndoableChange asUndoable(const ShownVersion &version)
{
    return {.path = version.path,
            .etag = version.kind == ShownVersion::Kind::Deleted ? QByteArray() : version.etag,
            .existed = version.kind != ShownVersion::Kind::Created,
            .before = version.replaces};
}

} // namespace

ChangesPage::ChangesPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_compareTime(named("compareTime", new QPushButton(this)))
    , m_pause(named("pause", new QPushButton(this)))
    , m_export(named("export", new QPushButton(this)))
    , m_search(new ChangeSearchBar(this))
    , m_rights(new RightsNotice(m_context.client, "/", this))
    , m_summary(named("summary", new Label(Label::Rank::Hint, this)))
    , m_loadAll(named("loadAll", new QPushButton(this)))
    , m_hosts(named("showHosts", new QCheckBox(this)))
    , m_versions(new VersionList(m_context.client, this))
    , m_other(named("other", new QComboBox(this)))
    , m_selection(named("selection", new Label(Label::Rank::Heading, this)))
    , m_outcome(named("outcome", new Label(Label::Rank::Hint, this)))
    , m_applyAgain(named("applyAgain", new QPushButton(this)))
    , m_merge(named("merge", new QPushButton(this)))
    , m_restore(named("restore", new QPushButton(this)))
    , m_undo(named("undoChanges", new QPushButton(this)))
    , m_diff(new VersionDiff(m_context.client, this))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    showState();
}

void ChangesPage::createLayout()
{
    m_pause->setCheckable(true);
    m_versions->showRollouts();
    onEvents(*this, {QEvent::Resize}, [this] { m_versions->setColumnHidden(VersionModel::Version, width() < 760); });
    m_other->addItems({{}, {}}); // In the order of Other.

    auto *list = new QWidget(this);
    boxColumn(4, {boxRow(12, {{m_summary, 1}, m_loadAll, m_hosts}), {m_versions, 1}}, list);
    auto *detail = new QWidget(this);
    m_selection->setWordWrap(true);
    QLayout *buttons = boxRow(6, {m_other, freeSpace, m_applyAgain, m_merge, m_restore, m_undo});
    boxColumn(6, {m_selection, m_outcome, buttons, {m_diff, 1}}, detail);
    auto *splitter = named("changes", new QSplitter(Qt::Vertical, this));
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(list);
    splitter->addWidget(detail);
    splitter->setSizes({240, 360});
    auto *head = boxColumn(4, {boxRow(8, {{m_title, 1}, m_compareTime, m_pause, m_export}), m_hint});
    boxColumn(10, {head, m_search, m_rights, {splitter, 1}}, this)->setContentsMargins(20, 16, 20, 16);
    forwardFocus(*this, *m_versions);
}

void ChangesPage::connectSignals()
{
    connect(m_search, &ChangeSearchBar::changed, this, &ChangesPage::applyQuery);
    connect(m_hosts, &QCheckBox::toggled, m_versions, &VersionList::setShowsHosts);
    connect(m_loadAll, &QPushButton::clicked, this, [this] { m_versions->readAll(); });
    connect(m_pause, &QPushButton::toggled, m_versions, &VersionList::setPaused);
    connect(m_pause, &QPushButton::toggled, this, &ChangesPage::retranslate);
    connect(m_export, &QPushButton::clicked, this, &ChangesPage::askToExport);
    connect(m_compareTime, &QPushButton::clicked, this, &ChangesPage::askForTime);
    connect(m_versions, &VersionList::selectionRead, this, &ChangesPage::showState);
    connect(m_versions, &VersionList::summaryChanged, this, &ChangesPage::showSummary);
    connect(m_versions, &VersionList::summaryChanged, this, &ChangesPage::selectWanted);
    connect(m_other, &QComboBox::currentIndexChanged, this, &ChangesPage::showDifference);
    connect(m_applyAgain, &QPushButton::clicked, this, &ChangesPage::applyAgain);
    connect(m_merge, &QPushButton::clicked, this, &ChangesPage::merge);
    connect(m_restore, &QPushButton::clicked, this, [this] {
        const ShownVersion version = selectedChanges().first();
        Plan plan = restorePlan(version.path, version.restorable());
        plan.schemas = m_diff->schemas();
        review(PlanTarget::of(m_context), std::move(plan), *this);
    });
    connect(m_undo, &QPushButton::clicked, this, &ChangesPage::undo);
}

void ChangesPage::select(const QString &selection)
{
    m_wanted = 0;
    m_path = selection.section(u'@', 0, 0).toUtf8();
    m_search->showOnly(QString::fromUtf8(m_path));
    m_pause->setChecked(false);
    m_other->setCurrentIndex(static_cast<int>(Other::Before));
    readPath(); // Even if it is the same path, because the rows may be outdated.
    m_wanted = selection.section(u'@', 1).toLongLong();
    if (m_wanted == 0)
        return;
    m_versions->readAll([this] {
        if (m_versions->isComplete() && std::exchange(m_wanted, 0) != 0)
            m_context.banners.post(
                Banner::failed(tr("The history no longer has that change"), QString::fromUtf8(m_path)));
    });
}

void ChangesPage::applyQuery()
{
    const ChangeSearchBar::Query query = m_search->query();
    if (std::exchange(m_path, query.path) != query.path)
        readPath();
    m_versions->setFilter(query.words);
    m_versions->setSearch(query.search);
}

void ChangesPage::readPath()
{
    m_wanted = 0;
    m_rights->setPath(m_path.isEmpty() ? "/" : m_path);
    m_hosts->setChecked(m_path.startsWith("/srv"));
    m_versions->setPath(m_path);
}

void ChangesPage::selectWanted()
{
    qint64 position = latestChange; // Counts down with each stored version of the resource.
    for (int row = 0; m_wanted != 0 && row < m_versions->rows().rowCount(); ++row) {
        const ShownVersion &version = m_versions->version(row);
        const bool isStored = version.path.text() == m_path && !version.isOverwritten;
        if (!version.rollout && (version.updatedAt == m_wanted || (isStored && position == m_wanted))) {
            m_wanted = 0;
            m_versions->stopReadingAll();
            m_versions->selectionModel()->setCurrentIndex(
                m_versions->rows().index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        }
        position -= isStored ? 1 : 0;
    }
}

QList<ShownVersion> ChangesPage::selectedChanges() const
{
    QList<ShownVersion> selected = m_versions->selectedVersions();
    selected.removeIf([](const ShownVersion &version) { return version.rollout.has_value(); });
    return selected;
}

void ChangesPage::showSummary()
{
    m_summary->setText(m_versions->summary());
    m_loadAll->setVisible(!m_versions->isComplete() && !m_versions->isReading());
}

void ChangesPage::showState()
{
    const QList<ShownVersion> selected = selectedChanges();
    const bool isOne = selected.size() == 1;
    const bool mayWrite = isOne && m_context.client.mayWrite(selected.first().path);
    m_other->setEnabled(isOne);
    const bool isLost = isOne && selected.first().isOverwritten;
    m_applyAgain->setVisible(isLost);
    m_applyAgain->setEnabled(mayWrite);
    m_merge->setVisible(isLost);
    m_merge->setEnabled(mayWrite && !selected.first().replaces.isEmpty());
    m_restore->setEnabled(mayWrite && !selected.first().restorable().isEmpty());
    m_undo->setVisible(!isLost);
    m_undo->setEnabled(std::ranges::any_of(selected, [this](const ShownVersion &version) {
        return !version.isOverwritten && m_context.client.mayWrite(version.path);
    }));
    showSelection();
    showDifference();
}

void ChangesPage::showSelection()
{
    const QList<ShownVersion> rows = m_versions->selectedVersions();
    const bool isOne = rows.size() == 1;
    const bool isLost = isOne && rows.first().isOverwritten;
    QStringList titles;
    for (const ShownVersion &row : rows.size() <= 2 ? rows : QList<ShownVersion>())
        titles << VersionModel::titleText(row);
    m_selection->setText(rows.size() <= 2 ? titles.join(u'\n')
                                          : tr("%Ln change(s) selected", nullptr, static_cast<int>(rows.size())));
    m_outcome->setRank(isLost ? Label::Rank::Warning : Label::Rank::Hint);
    if (isLost)
        m_outcome->showText(tr("A change on another node has overwritten this one."));
    else
        m_outcome->showText(isOne ? VersionModel::causeText(rows.first()) : QString());
}

// ---- Differences

/// Compares the selected version with another one, or two selected versions of the same resource.
void ChangesPage::showDifference()
{
    const QList<ShownVersion> selected = selectedChanges();
    const QList<ShownVersion> rows = m_versions->selectedVersions();
    const ShownVersion *rollout = rows.size() == 1 && selected.isEmpty() ? &rows.first() : nullptr;
    m_other->setVisible(!rollout);
    if (rollout) {
        m_diff->showChange(*rollout);
    } else if (selected.size() == 2 && selected.first().path == selected.last().path) {
        m_diff->compare(selected.first().path,
                        {VersionDiff::versionAfter(selected.last()), VersionDiff::versionAfter(selected.first())},
                        {timeText(selected.last().updatedAt), timeText(selected.first().updatedAt)});
    } else if (selected.size() != 1) {
        m_diff->clear();
    } else if (m_other->currentIndex() == static_cast<int>(Other::Before)) {
        m_diff->showChange(selected.first());
    } else {
        m_diff->compare(selected.first().path, {selected.first().restorable(), VersionDiff::currentVersion},
                        {tr("Then"), tr("Now")});
    }
}

// ---- Going back

/// Undoes the selected changes. If several of them changed the same resource one after the other, undoes them together.
void ChangesPage::undo()
{
    QHash<ResourcePath, qsizetype> indexes; // In changes.
    QList<UndoableChange> changes;
    QStringList notes;
    QList<ShownVersion> versions = selectedChanges(); // The newest first.
    versions.removeIf([](const ShownVersion &version) { return version.isOverwritten; });
    for (const ShownVersion &version : std::as_const(versions)) {
        const qsizetype index = indexes.value(version.path, changes.size());
        indexes.insert(version.path, index);
        if (index == changes.size()) {
            changes.append(asUndoable(version));
        } else if (changes[index].before != version.etag) {
            notes = {tr("Some selected changes will not be undone, because later changes to the same resource are not "
                        "selected.")};
            continue;
        }
        changes[index].existed = version.kind != ShownVersion::Kind::Created;
        changes[index].before = version.replaces;
    }
    Plan plan = changes.size() == 1 ? undoPlan(changes.first(), StatusWatch::of(m_context.client).report())
                                    : undoPlan(changes);
    plan.notes << notes;
    plan.schemas = m_diff->schemas();
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

void ChangesPage::applyAgain()
{
    Plan plan = applyAgainPlan(asUndoable(selectedChanges().first()));
    plan.reason = selectedChanges().first().reason;
    plan.schemas = m_diff->schemas();
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

/// Merges an overwritten change with the current version.
void ChangesPage::merge()
{
    const ShownVersion version = selectedChanges().first();
    const ResourcePath path = version.path;
    const auto openDialog = [this, path](const QList<ResourceSnapshot> &texts) {
        const ResourceSnapshot &current = texts[2];
        const auto check = [=](const QByteArray &json) { return findProblem(path, json, &current); };
        auto *dialog = new MergeDialog({texts[0].text, texts[1].text, current.text, m_diff->schemas().value(path)},
                                       QString::fromLatin1(path.text()), check, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::accepted, this, [=, this] {
            review(PlanTarget::of(m_context), writePlan(path, dialog->mergedText(), current), *this);
        });
        dialog->open();
    };
    m_diff->readTexts(path, {version.replaces, version.etag, VersionDiff::currentVersion}, openDialog);
}

void ChangesPage::askForTime()
{
    auto *dialog = named("earlierTime", new Dialog(this));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setHeading(tr("Compare an earlier state with now"));
    QDateTimeEdit *time = makeTimeField("time", dialog);
    //: Label before a date and a time.
    auto *label = new QLabel(tr("State at"), dialog);
    label->setBuddy(time);
    dialog->addContent({boxRow(8, {label, {time, 1}})});
    QPushButton *compare = dialog->addButton(u"compare"_s);
    compare->setText(tr("Compare"));
    compare->setDefault(true);
    connect(compare, &QPushButton::clicked, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this, [this, time] { compareWithTime(time->dateTime()); });
    time->setFocus();
    dialog->open();
}

/// Shows the differences between an earlier time and now, of all resources at the path.
void ChangesPage::compareWithTime(const QDateTime &time)
{
    ClusterClient &client = m_context.client;
    ApiRequest then{.path = "/history", .query = {{"at", time.toUTC().toString(Qt::ISODate).toLatin1()}}};
    ApiRequest now{.path = "/export"};
    if (!m_path.isEmpty()) {
        then.query.append({"path", m_path});
        now.query.append({"path", m_path});
    }
    const CompareDialog::Side left{.shown = {.title = QLocale().toString(time, QLocale::ShortFormat)},
                                   .content = {.client = &client, .request = then}};
    const CompareDialog::Side right{.shown = {.title = m_context.connectionName()},
                                    .content = {.client = &client, .request = now},
                                    .target = PlanTarget::of(m_context)};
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
    m_wanted = 0; // Finding it would end the reading.
    m_versions->readAll([this, file] { writeFile(file); });
}

void ChangesPage::writeFile(const QString &file)
{
    const auto toLine = file.endsWith(u".jsonl"_s) ? toJsonLine : toTextLine;
    int count = 0;
    QByteArray content;
    for (int row = m_versions->rows().rowCount() - 1; row >= 0; --row) {
        if (m_versions->version(row).rollout)
            continue;
        content += toLine(m_versions->version(row)) + '\n';
        ++count;
    }
    if (const auto error = m_versions->isComplete() ? writePrivateFile(file, content) : m_versions->summary()) {
        //: %1: name of a file.
        m_context.banners.post(Banner::failed(tr("%1 could not be written").arg(file), *error));
        return;
    }
    QStringList caveats = m_versions->caveats()
        << RightsNotice::text(m_context.client, m_path.isEmpty() ? "/" : m_path);
    caveats.removeAll(QString());
    Banner banner = Banner::done(tr("%Ln change(s) were exported", nullptr, count), {}, caveats.isEmpty() ? 8s : 0s);
    banner.severity = caveats.isEmpty() ? Banner::Severity::Good : Banner::Severity::Warning;
    banner.reason = (QStringList(file) + caveats).join(u'\n');
    m_context.banners.post(banner);
}

// ---- Language

void ChangesPage::retranslate()
{
    m_title->setText(tr("Changes"));
    m_hint->setText(m_pause->isChecked() ? tr("The list is paused and does not show new changes.")
                                         : tr("Who changed what. Select two versions of a resource to compare them, "
                                              "or several changes to undo them."));
    //: Button: the list no longer follows changes.
    m_pause->setText(m_pause->isChecked() ? tr("Con&tinue") : tr("&Pause"));
    m_export->setText(tr("E&xport…"));
    m_export->setToolTip(tr("Writes the listed changes to a file, including older ones"));
    //: Button: reads the whole history.
    m_loadAll->setText(tr("&Load All"));
    m_hosts->setText(tr("Show h&osts"));
    m_hosts->setToolTip(tr("Each instance updates its host record when it gets a new configuration"));
    showSummary();
    showSelection();
    //: Button: asks for an earlier point in time.
    m_compareTime->setText(tr("&Compare With Now…"));
    m_compareTime->setToolTip(tr("Lists what was different at an earlier time, and lets you restore it"));
    m_other->setAccessibleName(tr("Difference"));
    m_other->setItemText(static_cast<int>(Other::Before), tr("What this change did"));
    m_other->setItemText(static_cast<int>(Other::Now), tr("What is different now"));
    //: Button: repeats a change that another one has overwritten.
    m_applyAgain->setText(tr("Apply &Again…"));
    //: Merges a change that was lost with the current version.
    m_merge->setText(tr("&Merge…"));
    //: Brings an old version back.
    m_restore->setText(tr("&Restore…"));
    m_restore->setToolTip(tr("Restores this version. Shows the difference before anything is sent."));
    //: Undoes the selected changes.
    m_undo->setText(tr("&Undo…"));
    m_undo->setToolTip(
        tr("Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent."));
}

} // namespace nesoi
