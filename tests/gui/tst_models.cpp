// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/catalog/rowparser.h"
#include "client/transport/timeparser.h"
#include "models/agetext.h"
#include "models/applicationmodel.h"
#include "models/filtermodel.h"
#include "models/hookmodel.h"
#include "models/hostmodel.h"
#include "models/membermodel.h"
#include "models/servicemodel.h"
#include "models/versionmodel.h"

#include <QAbstractItemModelTester>
#include <QItemSelectionModel>
#include <QSignalSpy>
#include <QtTest>

#include <algorithm>
#include <functional>
#include <random>

namespace tst_models
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr auto fatal = QAbstractItemModelTester::FailureReportingMode::Fatal;

QStringList column(const QAbstractItemModel &model, int number)
{
    QStringList texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts.append(model.index(row, number).data().toString());
    return texts;
}

ApplicationRow application(int number, qint64 updatedAt)
{
    return {"application-" + QByteArray::number(number), updatedAt};
}

/// Returns versions with these numbers, the newest first.
QList<ShownVersion> versions(int newest, int oldest)
{
    QList<ShownVersion> page;
    for (int number = newest; number >= oldest; --number)
        page << ShownVersion{{.path = *ResourcePath::applications().member("shop"),
                              .updatedAt = number,
                              .etag = QByteArray::number(number).rightJustified(8, '0')}};
    return page;
}

} // namespace

class ModelsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void formatsAges_data();
    void formatsAges();
    void modelsFollowTheirTables();
    void hostModelContainsOneService();
    void hostModelContainsAllExpiredHosts();
    void hostModelShowsLabelsAndVersions();
    void hostModelFollowsALargeService();
    void hookModelShowsStates();
    void memberModelKeepsRows();
    void versionModelSaysWhatIsMissingBetweenPages();
    void versionModelRemovesOldVersions();
    void filterModelEqualsASimpleImplementation();
    void filteringAndSortingKeepTheSelection();
    void changingTheFilterSelectsNoOtherRows();
    void filteredRowsAreDeselected();
    void allWordsMustBeFound();
    void filters100000Rows();
    void emptyModelsHaveHeaders();
};

void ModelsTest::formatsAges_data()
{
    QTest::addColumn<qint64>("seconds");
    QTest::addColumn<QString>("text");

    QTest::newRow("the future") << qint64(-60) << u"just now"_s;
    QTest::newRow("now") << qint64(1) << u"just now"_s;
    QTest::newRow("seconds") << qint64(59) << u"59 s ago"_s;
    QTest::newRow("minutes") << qint64(200) << u"3 min ago"_s;
    QTest::newRow("hours") << qint64(2 * 3600 + 5) << u"2 h ago"_s;
    // Only translations replace "(s)" by a singular or plural.
    QTest::newRow("days") << qint64(3 * 86'400) << u"3 day(s) ago"_s;
}

void ModelsTest::formatsAges()
{
    QFETCH(qint64, seconds);
    QFETCH(QString, text);
    const qint64 now = nowMicroseconds();
    QCOMPARE(ageText(now - seconds * 1'000'000, now), text);
    QCOMPARE(ageText(0, now), QString());
}

void ModelsTest::modelsFollowTheirTables()
{
    std::mt19937 random(2);
    const auto below = [&](int end) { return std::uniform_int_distribution(0, end - 1)(random); };
    SortedTable<ApplicationRow> applications;
    SortedTable<ServiceRow> services;
    const ApplicationModel applicationModel(applications);
    const ServiceModel serviceModel(services);
    const QAbstractItemModelTester testers[]{{const_cast<ApplicationModel *>(&applicationModel), fatal},
                                             {const_cast<ServiceModel *>(&serviceModel), fatal}};
    for (int round = 0; round < 300; ++round) {
        const QByteArray name = QByteArray::number(below(30));
        applications.put({name, below(3)});
        services.put({.name = name, .hosts = below(5)});
        if (const qsizetype row = below(30); row < applications.size())
            applications.remove(row, row);
        if (const qsizetype row = below(30); row < services.size())
            services.remove(row, row);
        QCOMPARE(applicationModel.rowCount(), applications.size());
        QCOMPARE(serviceModel.rowCount(), services.size());
    }
    const int row = applicationModel.rowOf(applications.at(0).name);
    QCOMPARE(row, 0);
    QCOMPARE(applicationModel.index(0, 0).data(TableModel::PathRole).toByteArray(), "/app/" + applications.at(0).name);
}

void ModelsTest::hostModelContainsOneService()
{
    SortedTable<HostRow> table;
    HostModel model(table);
    const QAbstractItemModelTester tester(&model, fatal);
    model.setScope({.service = "web"});
    table.put(
        {.service = "web", .name = "b", .endpoints = R"({"http":"http://b/"})", .uses = {{"shop", 1}}, .isRead = true});
    table.put({.service = "aaa", .name = "x"});
    table.put({.service = "web", .name = "a"});
    table.put({.service = "web2", .name = "c"});
    QCOMPARE(column(model, HostModel::Name), (QStringList{u"a"_s, u"b"_s}));
    QCOMPARE(model.index(1, HostModel::Endpoints).data().toString(), u"http://b/"_s);
    QVERIFY(model.index(1, HostModel::Configuration).data().toString().startsWith(u"shop: "_s));
    QCOMPARE(model.index(0, HostModel::Configuration).data().toString(), QString());
    QCOMPARE(model.index(1, HostModel::Status).data(TableModel::StateRole).toInt(),
             static_cast<int>(HostModel::State::Alive));

    const QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
    table.remove(0, 0); // Removes aaa. This changes the positions of the shown rows, but not their content.
    QCOMPARE(changed.size(), 0);
    table.put({.service = "web", .name = "a", .isAlive = false, .isRead = true});
    QCOMPARE(changed.size(), 1);
    QCOMPARE(model.index(0, HostModel::Status).data(TableModel::StateRole).toInt(),
             static_cast<int>(HostModel::State::Expired));
    QCOMPARE(model.rowOf({"web", "b"}), 1);
    table.clear();
    QCOMPARE(model.rowCount(), 0);
    table.put({.service = "web2", .name = "c"});
    model.setScope({.service = "web2"});
    QCOMPARE(column(model, HostModel::Name), QStringList{u"c"_s});
    model.setScope({});
    QCOMPARE(model.rowCount(), 0);
}

void ModelsTest::hostModelContainsAllExpiredHosts()
{
    SortedTable<HostRow> table;
    HostModel model(table);
    const QAbstractItemModelTester tester(&model, fatal);
    const auto services = [&model] { return column(model, HostModel::Service); };
    table.put({.service = "a", .name = "x", .isAlive = false});
    table.put({.service = "b", .name = "x"});
    table.put({.service = "c", .name = "x", .isAlive = false});
    table.put({.service = "c", .name = "y"});
    model.setScope({.service = "b"});
    model.setScope({.isExpired = true});
    QCOMPARE(services(), (QStringList{u"a"_s, u"c"_s}));
    QVERIFY(model.matches(1, "c") && !model.matches(1, "a"));
    table.put({.service = "b", .name = "x", .isAlive = false});
    table.put({.service = "a", .name = "x"});
    QCOMPARE(services(), (QStringList{u"b"_s, u"c"_s}));
    table.remove(0, 0); // a/x, which is not shown.
    QCOMPARE(services(), (QStringList{u"b"_s, u"c"_s}));
    table.remove(1, 2); // Both hosts of c. One of them is shown.
    QCOMPARE(services(), QStringList{u"b"_s});
    model.setScope({.service = "b"});
    QCOMPARE(model.rowCount(), 1);
    model.setScope({});
    QCOMPARE(model.rowCount(), 0);
}

void ModelsTest::hostModelShowsLabelsAndVersions()
{
    const auto time = [](char second) { return QByteArray("2026-10-31 13:15:0") + second + ".000000"; };
    SortedTable<HostRow> table;
    HostModel model(table);
    const QAbstractItemModelTester tester(&model, fatal);
    model.setScope({.service = "web"});
    const auto put = [&](const QByteArray &name, char used, const QByteArray &more = {}) {
        const QByteArray uses = R"("using": {"java": "17", "/app/shop": ")" + time(used) + "\"}";
        table.put(*parseHostRow("web", R"({"name": ")" + name + "\", " + uses + more + '}'));
    };
    const QByteArray refusal = R"(, "refused": {"/app/shop": {"version": ")" + time('3')
        + R"(", "cause": "exit", "detail": "The program has ended with exit code 7."}})";
    put("a", '2', R"(, "labels": ["Canary", "eu"], "endpoints": {"db": "postgres://ci:hunter2@db/"})");
    put("b", '1');
    put("c", '3');
    put("d", '2', refusal);
    put("e", '1', refusal);
    table.put(*parseHostRow("web", R"({"name": "other", "using": {"/app/shop": "not a time"}})"));

    QCOMPARE(std::ranges::count_if(table.rows(), [](const HostRow &row) { return row.useOf("shop") != nullptr; }), 5);
    const auto name = [&time](char second) { return versionNameText(*parseTime(time(second))); };
    const auto uses = [&name](char second) { return u"shop: %1"_s.arg(name(second)); };
    const auto refuses = [&](char second) { return u"%1 (refused %2)"_s.arg(uses(second), name('3')); };
    QCOMPARE(column(model, HostModel::Configuration),
             (QStringList{uses('2'), uses('1'), uses('3'), refuses('2'), refuses('1'), {}}));
    QVERIFY(
        model.index(3, HostModel::Configuration).data(Qt::ToolTipRole).toString().contains(u"exited with code 7"_s));
    QVERIFY(instanceFailureText({.cause = HostCause::Secret, .detail = "No access to db."}).endsWith(u"access to db."));
    QCOMPARE(column(model, HostModel::Labels).first(), u"Canary, eu"_s);
    QVERIFY(model.matches(0, "canary") && !model.matches(1, "canary"));
    for (const int role : {Qt::DisplayRole, Qt::ToolTipRole})
        QCOMPARE(model.index(0, HostModel::Endpoints).data(role).toString(), u"db: postgres://ci:***@db/"_s);
}

void ModelsTest::hostModelFollowsALargeService()
{
    constexpr int hosts = 10'000;
    SortedTable<HostRow> table;
    HostModel model(table);
    model.setScope({.service = "web"});
    QList<HostRow> rows;
    for (int i = 0; i < hosts; ++i)
        rows << HostRow{.service = "web", .name = "host" + QByteArray::number(i), .updatedAt = 1};
    std::ranges::sort(rows, {}, &HostRow::name);
    table.replace(0, 0, rows);
    for (HostRow &row : rows) {
        row.updatedAt = 2;
        table.put(row);
    }
    QCOMPARE(model.rowCount(), hosts);
    QVERIFY(std::ranges::all_of(table.rows(), [](const HostRow &row) { return row.updatedAt == 2; }));
    QCOMPARE(model.at(hosts - 1), table.at(hosts - 1));
}

void ModelsTest::hookModelShowsStates()
{
    using State = HookModel::State;
    QCOMPARE(HookModel::stateOf({.path = "/app/a/web-hooks/h"}), State::Unknown);
    QCOMPARE(HookModel::stateOf({.path = "/app/a/web-hooks/h", .isRead = true}), State::Idle);
    QCOMPARE(HookModel::stateOf({.path = "/app/a/web-hooks/h", .lastStatus = "204", .isRead = true}), State::Healthy);
    QCOMPARE(HookModel::stateOf({.path = "/app/a/web-hooks/h", .failures = 2, .lastStatus = "timeout", .isRead = true}),
             State::Retrying);
    QCOMPARE(HookModel::stateOf({.path = "/app/a/web-hooks/h", .failures = 9, .isFailing = true, .isRead = true}),
             State::Failing);

    SortedTable<HookRow> table;
    HookModel model(table);
    const QAbstractItemModelTester tester(&model, fatal);
    table.put({.path = "/srv/web-hooks/web-hooks/h", .endpoint = "http://Receiver/"});
    QCOMPARE(model.index(0, HookModel::Subject).data().toString(), u"/srv/web-hooks"_s);
    QCOMPARE(model.index(0, HookModel::Name).data().toString(), u"h"_s);
    QVERIFY(model.matches(0, "receiver") && model.matches(0, "srv/web") && !model.matches(0, "other"));
}

void ModelsTest::memberModelKeepsRows()
{
    MemberModel model;
    const QAbstractItemModelTester tester(&model, fatal);
    ClusterStatus status{u"nesoi"_s, "aa", "bb"};
    status.members = {{"aa", u"10.0.0.1:6553"_s}, {"bb", u"10.0.0.2:6553"_s}, {"cc", u"10.0.0.3:6553"_s}};
    model.setStatus(status);
    QCOMPARE(model.rowCount(), 3);
    const QPersistentModelIndex last(model.index(2, 0));
    const QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
    model.setStatus(status);
    QCOMPARE(changed.size(), 0);
    status.members[2].phi = 9;
    status.members.removeAt(0);
    model.setStatus(status);
    QCOMPARE(changed.size(), 1);
    QCOMPARE(last.row(), 1);
    QCOMPARE(model.index(0, MemberModel::Role).data().toString(), u"leader"_s);
    QCOMPARE(model.rowOf("cc"), 1);

    const auto compared = [&model](int row) { return model.index(row, MemberModel::Lag).data().toString(); };
    status.members[1].comparedAgoS = 75.2;
    model.setStatus(status);
    QCOMPARE(compared(0), u"lag unknown"_s);
    QCOMPARE(compared(1), u"lags by 75 s"_s);
    QCOMPARE(model.index(0, MemberModel::Memory).data().toString(), u"unknown"_s);
    status.members.removeAt(1);
    model.setStatus(status);
    QCOMPARE(compared(0), u"up to date"_s); // There is no other member with which it could compare.
}

void ModelsTest::versionModelSaysWhatIsMissingBetweenPages()
{
    VersionModel model;
    const QAbstractItemModelTester tester(&model, fatal);
    QCOMPARE(model.addPage({}, versions(20, 11), true), ""_ba);
    QCOMPARE(model.addPage("00000011", versions(10, 1), false), ""_ba);
    QCOMPARE(model.addPage({}, versions(50, 41), true), "00000041"_ba);
    QCOMPARE(model.rowCount(), 30);
    QCOMPARE(model.addPage("00000041", versions(40, 31), true), "00000031"_ba);
    QCOMPARE(model.addPage("00000031", versions(30, 15), true), ""_ba);
    QCOMPARE(model.rowCount(), 50);
    for (int row = 0; row < 50; ++row)
        QCOMPARE(model.at(row).updatedAt, 50 - row);
}

void ModelsTest::versionModelRemovesOldVersions()
{
    constexpr int max = VersionModel::maxRows;
    VersionModel model;
    model.addPage({}, versions(max, 1), false);
    model.addPage({}, versions(max + 10, max - 10), true);
    QCOMPARE(model.rowCount(), max);
    QCOMPARE(model.at(max - 1).updatedAt, 11);

    // Nothing is read to fill a large gap.
    const int newest = 3 * max;
    QCOMPARE(model.addPage({}, versions(newest, newest - VersionModel::maxNewRows), true), ""_ba);
    QCOMPARE(model.rowCount(), VersionModel::maxNewRows + 1);
}

void ModelsTest::filterModelEqualsASimpleImplementation()
{
    std::mt19937 random(3);
    const auto below = [&](int end) { return std::uniform_int_distribution(0, end - 1)(random); };
    SortedTable<ApplicationRow> table;
    ApplicationModel source(table);
    FilterModel model(source);
    const QAbstractItemModelTester tester(&model, fatal);
    QString filter;
    int sortColumn = 0;
    auto order = Qt::AscendingOrder;
    bool onlyEven = false;
    for (int round = 0; round < 3'000; ++round) {
        switch (below(8)) {
        case 0:
            filter = below(2) ? QString() : filter + QString::number(below(10));
            model.setFilter(filter);
            break;
        case 1:
            sortColumn = below(2);
            order = below(2) ? Qt::AscendingOrder : Qt::DescendingOrder;
            model.sort(sortColumn, order);
            break;
        case 2:
            if (const qsizetype first = below(200); first < table.size())
                table.remove(first, std::min<qsizetype>(first + below(20), table.size() - 1));
            break;
        case 3: { // Many rows are added at once.
            QList<ApplicationRow> rows;
            for (int i = below(2) ? 100 : 600; i > 0; --i)
                rows.append({"zz" + QByteArray::number(100'000 + i), below(5)});
            std::ranges::reverse(rows);
            const qsizetype first = table.lowerBound("zz");
            table.replace(first, table.size(), below(4) ? QList<ApplicationRow>() : rows);
            break;
        }
        case 4:
            onlyEven = below(2);
            model.setCondition(onlyEven ? [&table](int row) { return table.at(row).updatedAt % 2 == 0; }
                                        : std::function<bool(int)>());
            break;
        default:
            table.put(application(below(200), below(5)));
        }

        std::vector<std::pair<qint64, QString>> expected;
        for (const ApplicationRow &row : table.rows()) {
            const bool isEven = row.updatedAt % 2 == 0;
            if (QString::fromLatin1(row.name).contains(filter) && (isEven || !onlyEven))
                expected.emplace_back(sortColumn == 0 ? 0 : row.updatedAt, QString::fromLatin1(row.name));
        }
        const bool isDescending = order == Qt::DescendingOrder;
        if (sortColumn == 0 && isDescending)
            std::ranges::reverse(expected);
        if (sortColumn == 1) {
            std::ranges::stable_sort(expected, [&](const auto &a, const auto &b) {
                return isDescending ? a.first > b.first : a.first < b.first;
            });
        }
        QStringList names;
        for (const auto &[key, name] : expected)
            names.append(name);
        QCOMPARE(column(model, 0), names);
        for (int row = 0; row < model.rowCount(); ++row)
            QCOMPARE(model.mapFromSource(model.mapToSource(model.index(row, 0))), model.index(row, 0));
    }
}

void ModelsTest::filteringAndSortingKeepTheSelection()
{
    SortedTable<ApplicationRow> table;
    ApplicationModel source(table);
    FilterModel model(source);
    for (int i = 0; i < 1'000; ++i)
        table.put(application(i, i));
    const QPersistentModelIndex selected(model.index(500, 0));
    const QString name = selected.data().toString();
    model.sort(1, Qt::DescendingOrder);
    QCOMPARE(selected.data().toString(), name);
    model.setFilter(name.last(2));
    QCOMPARE(selected.data().toString(), name);
    table.put({"a", 5'000});
    table.put({name.toLatin1(), 6'000});
    QCOMPARE(selected.data().toString(), name);
    QCOMPARE(selected.row(), 0); // The row that was updated last comes first.
    model.setFilter({});
    QCOMPARE(selected.data().toString(), name);
    model.setFilter(u"nothing has this"_s);
    QVERIFY(!selected.isValid());
}

void ModelsTest::changingTheFilterSelectsNoOtherRows()
{
    SortedTable<ApplicationRow> table;
    for (int i = 0; i < 3'000; ++i)
        table.put(application(i, i));
    ApplicationModel source(table);
    FilterModel model(source);
    QItemSelectionModel selection(&model);
    const auto selected = [&selection] {
        QStringList names;
        for (const QModelIndex &row : selection.selectedRows())
            names << row.data().toString();
        names.sort();
        return names;
    };
    model.setFilter(u"7"_s);
    const QItemSelection all(model.index(0, 0), model.index(model.rowCount() - 1, model.columnCount() - 1));
    selection.select(all, QItemSelectionModel::ClearAndSelect); // As Ctrl+A does.
    const QStringList matches = selected();
    QCOMPARE(matches.size(), model.rowCount());
    model.setFilter({});
    QCOMPARE(selected(), matches);
    model.sort(ApplicationModel::Updated, Qt::DescendingOrder);
    QCOMPARE(selected(), matches);
}

void ModelsTest::filteredRowsAreDeselected()
{
    SortedTable<ApplicationRow> table;
    for (int i = 0; i < 10; ++i)
        table.put(application(i, i));
    ApplicationModel source(table);
    FilterModel model(source);
    QItemSelectionModel selection(&model);
    selection.select(model.index(3, 0), QItemSelectionModel::Select | QItemSelectionModel::Rows);
    selection.select(model.index(5, 0), QItemSelectionModel::Select | QItemSelectionModel::Rows);
    const QSignalSpy changed(&selection, &QItemSelectionModel::selectionChanged);
    model.setFilter(u"5"_s);
    QCOMPARE(selection.selectedRows(), QModelIndexList{model.index(0, 0)});
    QVERIFY(!changed.isEmpty());
}

void ModelsTest::allWordsMustBeFound()
{
    SortedTable<ApplicationRow> table;
    for (const QByteArray name : {"Shop-Berlin", "shop-paris", "mail-berlin"})
        table.put({name, 1});
    ApplicationModel source(table);
    FilterModel model(source);
    model.setFilter(u" BERLIN  shop "_s);
    QCOMPARE(column(model, 0), QStringList{u"Shop-Berlin"_s});
    model.setFilter(u"shop"_s);
    QCOMPARE(model.rowCount(), 2);
}

void ModelsTest::filters100000Rows()
{
    constexpr int rows = 100'000;
    SortedTable<ApplicationRow> table;
    QList<ApplicationRow> fresh;
    for (int i = 0; i < rows; ++i)
        fresh.append(application(i, (i * 7'919) % rows));
    std::ranges::sort(fresh, {}, &ApplicationRow::name);
    table.replace(0, 0, fresh);
    ApplicationModel source(table);
    FilterModel model(source);

    model.setFilter(u"xyz"_s);
    QCOMPARE(model.rowCount(), 0);
    model.setFilter(u"99"_s);
    const int found = model.rowCount();
    QVERIFY(found > 0);
    model.sort(ApplicationModel::Updated, Qt::DescendingOrder);
    QCOMPARE(model.rowCount(), found);
    model.setFilter({});
    for (int i = 0; i < 100; ++i)
        table.put({"application-5" + QByteArray::number(i) + "x", i});
    QCOMPARE(model.rowCount(), rows + 100);
}

void ModelsTest::emptyModelsHaveHeaders()
{
    SortedTable<ApplicationRow> table;
    ApplicationModel source(table);
    const FilterModel model(source);
    QCOMPARE(model.headerData(0, Qt::Horizontal, Qt::DisplayRole).toString(), u"Name"_s);
    const QSignalSpy spy(&model, &QAbstractItemModel::headerDataChanged);
    source.retranslate();
    QCOMPARE(spy.size(), 1);
}

QTEST_GUILESS_MAIN(ModelsTest)

} // namespace tst_models

#include "tst_models.moc"
