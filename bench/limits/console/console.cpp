// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Measures how fast the console reacts with 100,000 resources, as a Markdown table. The exit code is 1 if a limit is
// missed, and 2 if something could not be measured. README.md has the commands.
//
// Each round starts a console in a process of its own: this program again, which writes one line per measurement.

#include "app/console.h"
#include "editing/places.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/resourcebrowser.h"
#include "loopwatch.h"
#include "manyresources.h"
#include "nodeprocess.h"
#include "pages/applications/applicationspage.h"
#include "pages/search/searchpage.h"
#include "pagewindow.h"
#include "paintwatch.h"
#include "residentmemory.h"
#include "restclient.h"
#include "shell/language/languageswitch.h"
#include "shell/look/appearance.h"
#include "shell/look/systemscheme.h"
#include "waiting.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QThread>
#include <QTreeView>
#include <QtTest>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <memory>
#include <stdexcept>
#include <vector>

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

struct Row {
    QByteArray key;
    const char *title;
    const char *bound;
};

const std::vector<Row> table{
    {"start", "from exec until all is listed and painted, ms", "2000"},
    {"page", "from exec until the first resources are painted, ms", ""},
    {"held", "meanwhile, the event loop is held up for at most, ms of CPU", "30"},
    {"filter", "a letter in the filter until it is painted, the slowest of 8, ms", "100"},
    {"unfilter", "the filter is emptied until it is painted, ms", "100"},
    {"page-down", "a page down until it is painted, the slowest of 100, ms", "16"},
    {"wheel", "a step of the wheel until it is painted, the slowest of 100, ms", "16"},
    {"end", "to the end of the list until it is painted, ms", "100"},
    {"change-median", "a PUT until it is painted, median of 50, ms", "100"},
    {"change-worst", "a PUT until it is painted, the slowest of 50, ms", "100"},
    {"sort", "the list is sorted by time and painted, ms", "100"},
    {"refilter", "a letter in the filter, sorted by time, the slowest of 8, ms", "100"},
    {"palette", "the palette opens and is painted, ms", "100"},
    {"palette-letter", "a letter in the palette, the slowest of 6, ms", "100"},
    {"search", "a search of contents holds up the event loop for at most, ms of CPU", "100"},
    {"rss", "resident memory when all is listed, MiB", ""},
    {"rss-end", "resident memory at the end, MiB", ""},
};

const std::vector<Row> importTable{
    {"import", "import with its review, processor time of the console, ms", "3600"},
    {"import-wall", "the same until the list is up to date, ms", ""},
    {"undo", "its Undo with its review, processor time of the console, ms", "3600"},
    {"peer", "`POST /import` of the same file, without review, conditions and Undo, ms", ""},
};
constexpr int importedApplications = 10'000;

using Numbers = std::map<QByteArray, double>;

double nowMs() // Of all processes alike.
{
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

[[noreturn]] void give(const char *why)
{
    std::fprintf(stderr, "bench-console: %s\n", why);
    std::exit(2);
}

double wallMs(const std::optional<PaintWatch::Times> &times)
{
    if (!times)
        give("Nothing was painted in time.");
    return times->wallMs;
}

QByteArray exportWithReplicas(int replicas)
{
    QByteArrayList resources;
    const QByteArray config = R"({"replicas": )" + QByteArray::number(replicas) + R"(, "zone": ["a", "b"]})";
    for (int i = 0; i < importedApplications; ++i) {
        const QByteArray name = "app-" + QByteArray::number(i);
        resources << "\"/app/" + name + "\": " + applicationBody(name, config);
    }
    return R"({"nesoi_export": 1, "resources": {)" + resources.join(",\n") + "}}";
}

// ---- A console that is measured

class Measurement
{
public:
    Measurement(quint16 port, double beganMs)
        : m_port(port)
        , m_beganMs(beganMs)
    {
        m_appearance.choose(Appearance::Choice::Light);
        m_console.window().resize(1180, 760);
        m_console.window().connectTo({{}, {u"127.0.0.1:%1"_s.arg(port)}});
        m_console.window().show();
        m_console.window().open({pageId::applications});
    }

    void run(int applications, int all)
    {
        start(applications, all);
        filter("filter");
        scroll();
        change();
        waitUntil([&] { return m_console.catalog().applications().size() == applications; });
        report("sort", wallMs(m_paint.measure([this] { m_view->sortByColumn(1, Qt::DescendingOrder); })));
        filter("refilter");
        palette();
        report("rss-end", residentMiB());
        search();
    }

    void runImport()
    {
        const QString file = m_folder.filePath(u"export.json"_s);
        if (writePrivateFile(file, exportWithReplicas(4)))
            give("The file to import could not be written.");
        waitUntil([this] { return m_console.catalog().progress().isComplete && m_console.client().followsEvents(); });
        const double began = nowMs();
        FileExchange &files = m_console.window().findChild<ApplicationsPage *>()->browser().files();
        report("import", processorMsOfPlan([&] { files.importFrom(file); }));
        report("import-wall", nowMs() - began);
        report("undo",
               processorMsOfPlan([this] { waitUntil([this] { return click(m_console.window(), u"Undo…"_s); }); }));
    }

private:
    static void report(const char *key, double number) { std::printf("%s %.3f\n", key, number); }

    /// Returns the time of all threads from opening a review until the catalog has followed all its changes.
    double processorMsOfPlan(const std::function<void()> &openReview)
    {
        int changes = 0;
        const QObject counting;
        QObject::connect(&m_console.catalog(), &Catalog::changed, &counting, [&changes] { ++changes; });
        const std::clock_t began = std::clock();
        openReview();
        waitUntil(
            [] { return QApplication::activeModalWidget() && click(*QApplication::activeModalWidget(), u"send"_s); });
        waitUntil([&changes] { return !QApplication::activeModalWidget() && changes == importedApplications; });
        m_console.window().repaint();
        return 1000.0 * static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
    }

    void start(int applications, int all)
    {
        const LoopWatch loop;
        const QAbstractItemModel &rows = *m_view->model();
        m_paint.measure([] {}, [&] { return rows.rowCount() > 0; });
        report("page", nowMs() - m_beganMs);
        // The last item is not visible, so nothing of it has been painted.
        const CatalogProgress &progress = m_console.catalog().progress();
        waitUntil([&] { return progress.isComplete && rows.rowCount() == applications && progress.resources == all; });
        m_console.window().repaint();
        report("start", nowMs() - m_beganMs);
        report("held", loop.longestMs());
        report("rss", residentMiB());
    }

    void filter(const char *key)
    {
        m_filter->setFocus();
        double worst = 0;
        for (const QChar letter : u"app 77 9"_s)
            worst = std::max(worst, wallMs(m_paint.measure([&] { QTest::keyClick(m_filter, letter.toLatin1()); })));
        report(key, worst);
        report("unfilter", wallMs(m_paint.measure([&] { m_filter->clear(); })));
    }

    void scroll()
    {
        m_view->setFocus();
        m_view->setCurrentIndex(m_view->model()->index(0, 0));
        QTest::qWait(300); // The console reads the selected resource.
        double worst = 0;
        for (int i = 0; i < 100; ++i) {
            QScrollBar &bar = *m_view->verticalScrollBar();
            worst = std::max(worst, wallMs(m_paint.measure([&] { bar.triggerAction(QScrollBar::SliderPageStepAdd); })));
        }
        report("page-down", worst);
        worst = 0;
        for (int i = 0; i < 100; ++i) {
            const QPointF at(50, 50);
            worst = std::max(worst, wallMs(m_paint.measure([&] {
                                 QWheelEvent wheel(at, m_view->viewport()->mapToGlobal(at), {}, {0, -120}, Qt::NoButton,
                                                   Qt::NoModifier, Qt::NoScrollPhase, false);
                                 QCoreApplication::sendEvent(m_view->viewport(), &wheel);
                             })));
        }
        report("wheel", worst);
        report("end", wallMs(m_paint.measure([&] { m_view->scrollToBottom(); })));
        m_view->scrollToTop();
    }

    /// New ones, first in the list.
    void change()
    {
        std::vector<double> took;
        for (int i = 0; i < 50; ++i) {
            const QByteArray name = "a-" + QByteArray::number(1000 - i);
            const int rows = m_view->model()->rowCount();
            std::unique_ptr<QThread> writer(
                QThread::create([&] { RestClient(m_port).put("/app/" + name, applicationBody(name)); }));
            took.push_back(
                wallMs(m_paint.measure([&] { writer->start(); }, [&] { return m_view->model()->rowCount() > rows; })));
            writer->wait();
            QTest::qWait(20);
        }
        RestClient rest(m_port); // For the next round.
        for (int i = 0; i < 50; ++i)
            rest.remove("/app/a-" + QByteArray::number(1000 - i));
        std::ranges::sort(took);
        report("change-median", took[took.size() / 2]);
        report("change-worst", took.back());
    }

    void palette()
    {
        report("palette",
               wallMs(m_paint.measure([&] { QTest::keyClick(&m_console.window(), Qt::Key_K, Qt::ControlModifier); })));
        double worst = 0;
        for (const QChar letter : u"app-77"_s) {
            worst = std::max(worst, wallMs(m_paint.measure([&] {
                                 QTest::keyClick(QApplication::focusWidget(), letter.toLatin1());
                             })));
        }
        report("palette-letter", worst);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
    }

    void search()
    {
        const LoopWatch loop;
        m_console.window().open({pageId::search, u"replicas"_s});
        const auto *replace = m_console.window().findChild<SearchPage *>()->findChild<QPushButton *>(u"replace"_s);
        waitUntil([replace] { return replace->isEnabled(); }, 60'000);
        report("search", loop.longestMs());
    }

    QTemporaryDir m_folder;
    QSettings m_settings{m_folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    LanguageSwitch m_language{m_settings};
    SystemScheme m_system{QDBusConnection(u"none"_s), false};
    Appearance m_appearance{m_settings, m_system};
    Console m_console{m_settings, m_appearance, m_language};
    PaintWatch m_paint{m_console.window()};
    QTreeView *m_view = m_console.window().findChild<QTreeView *>(u"applicationList"_s);
    QLineEdit *m_filter = m_console.window().findChild<QLineEdit *>(u"applicationFilter"_s);
    quint16 m_port;
    double m_beganMs;
};

// ---- What there is

struct Mix {
    const char *title;
    int applications;
    int services;
    int hosts; ///< Per service.
    [[nodiscard]] int all() const { return applications + services * hosts; }
};

constexpr std::array mixes{Mix{"100,000 applications", 100'000, 0, 0},
                           Mix{"60,000 applications, 1,000 services of 40 hosts", 60'000, 1'000, 40},
                           Mix{"10,000 applications, 10,000 services of 3 hosts", 10'000, 10'000, 3}};

void fill(NodeProcess &node, const Mix &mix)
{
    const bool isFilled
        = node.start() && putMany(node.port(), mix.all(), [&mix](int number) {
              if (number < mix.applications) {
                  const QByteArray name = "app-" + QByteArray::number(number);
                  return TestResource{"/app/" + name, applicationBody(name, R"({"replicas": 3, "zone": ["a", "b"]})")};
              }
              const int host = number - mix.applications;
              const QByteArray name = "host-" + QByteArray::number(host % mix.hosts);
              return TestResource{"/srv/service-" + QByteArray::number(host / mix.hosts) + '/' + name,
                                  hostBody(name, R"(, "ttl": 3600)")};
          });
    if (!isFilled)
        give("The node could not be filled.");
}

/// Starts this program again, and returns what it reports.
Numbers measure(const QStringList &arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(QCoreApplication::applicationFilePath(), arguments);
    if (!process.waitForFinished(120'000) || process.exitCode() != 0)
        give("A console could not be measured.");
    Numbers numbers;
    for (const QByteArray &line : process.readAllStandardOutput().split('\n')) {
        if (const QByteArrayList words = line.split(' '); words.size() == 2)
            numbers[words[0]] = words[1].toDouble();
    }
    return numbers;
}

/// replaces: the node has all applications of the file, with other values.
Numbers measureImport(bool replaces)
{
    NodeProcess node;
    if (!node.start() || (replaces && RestClient(node.port()).post("/import", exportWithReplicas(3)).status != 200))
        give("The node could not be filled.");
    Numbers numbers = measure({u"--import"_s, QString::number(node.port())});
    const QByteArray file = exportWithReplicas(4);
    const double began = nowMs();
    const QByteArray changes = RestClient(node.port()).post("/import", file).body;
    numbers["peer"] = nowMs() - began;
    if (changes.count(replaces ? "replaced" : "created") != importedApplications)
        give("Undo has not brought everything back.");
    return numbers;
}

/// The median of each number over all rounds.
Numbers medians(const std::vector<Numbers> &rounds)
{
    Numbers result;
    for (const auto &[key, number] : rounds.front()) {
        std::vector<double> all;
        for (const Numbers &round : rounds)
            all.push_back(round.at(key));
        std::ranges::sort(all);
        result[key] = all[all.size() / 2];
    }
    return result;
}

/// Runs some rounds, and returns their medians.
Numbers measureRounds(int rounds, const std::function<Numbers()> &measureOne)
{
    std::vector<Numbers> measured(static_cast<size_t>(rounds));
    std::ranges::generate(measured, measureOne);
    return medians(measured);
}

using Column = std::pair<const char *, Numbers>;

/// Returns whether all limits are met.
bool printTable(const std::vector<Row> &rows, const std::vector<Column> &columns)
{
    std::printf("| | at most |");
    for (const Column &column : columns)
        std::printf(" %s |", column.first);
    std::printf("\n|%s\n", "---|"_ba.repeated(std::ssize(columns) + 2).constData());
    bool isMet = true;
    for (const Row &row : rows) {
        std::printf("| %s | %s |", row.title, row.bound);
        for (const Column &column : columns) {
            const double number = column.second.at(row.key);
            const bool isMissed = *row.bound != '\0' && number > std::atof(row.bound);
            std::printf(" %.*f%s |", number < 100 ? 1 : 0, number, isMissed ? " (missed)" : "");
            isMet = isMet && !isMissed;
        }
        std::printf("\n");
    }
    std::printf("\n");
    return isMet;
}

Column measureMix(const Mix &mix, int rounds)
{
    NodeProcess node;
    fill(node, mix);
    return {mix.title, measureRounds(rounds, [&] {
                return measure({u"--measure"_s, QString::number(node.port()), QString::number(nowMs(), 'f', 3),
                                QString::number(mix.applications), QString::number(mix.all())});
            })};
}

} // namespace

int main(int argc, char **argv)
try {
    const QApplication application(argc, argv);
    if (argc == 6 && qstrcmp(argv[1], "--measure") == 0) {
        Measurement(static_cast<quint16>(std::atoi(argv[2])), std::atof(argv[3]))
            .run(std::atoi(argv[4]), std::atoi(argv[5]));
        return 0;
    }
    if (argc == 3 && qstrcmp(argv[1], "--import") == 0) {
        Measurement(static_cast<quint16>(std::atoi(argv[2])), nowMs()).runImport();
        return 0;
    }
    const int rounds = argc > 1 ? std::max(1, std::atoi(argv[1])) : 3;
    const bool isOnlyImport = argc > 2 && qstrcmp(argv[2], "import") == 0;
    const bool isFast = isOnlyImport
        || printTable(table,
                      {measureMix(mixes[0], rounds), measureMix(mixes[1], rounds), measureMix(mixes[2], rounds)});
    const Column created{"10,000 new applications", measureRounds(rounds, [] { return measureImport(false); })};
    const Column replaced{"10,000 replaced", measureRounds(rounds, [] { return measureImport(true); })};
    return printTable(importTable, {created, replaced}) && isFast ? 0 : 1;
} catch (const std::runtime_error &error) {
    give(error.what());
}
