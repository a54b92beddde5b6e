// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/consolewindows.h"
#include "coredumps.h"
#include "options.h"
#include "shell/connection/savedconnections.h"
#include "shell/language/languageswitch.h"
#include "shell/look/appearance.h"
#include "shell/look/symbol.h"
#include "shell/look/systemscheme.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QSettings>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

void setApplicationDetails()
{
    QCoreApplication::setOrganizationName(u"nesoi"_s);
    QCoreApplication::setApplicationName(u"nesoi-admin"_s);
    QCoreApplication::setApplicationVersion(QString::fromLatin1(NESOI_VERSION));
    QSettings::setDefaultFormat(QSettings::IniFormat);
}

[[noreturn]] void exitWithError(const QString &why)
{
    std::fprintf(stderr, "nesoi-admin: %s\n", qPrintable(why));
    std::exit(2);
}

/// Handles --help and --version, which end the process, without a display. Other options are parsed later, because only
/// a QApplication knows Qt's own options, such as -style.
void runWithoutDisplay(int &argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    setApplicationDetails();
    QSettings settings;
    const LanguageSwitch language(settings);
    QCommandLineParser parser;
    Options::addTo(parser);
    parser.parse(QCoreApplication::arguments());
    if (parser.isSet(u"help"_s))
        parser.showHelp();
    if (parser.isSet(u"version"_s))
        parser.showVersion();
}

Options options(const QApplication &application)
{
    QCommandLineParser parser;
    Options::addTo(parser);
    parser.process(application);
    const Result<Options, QString> options = Options::parse(parser);
    if (!options)
        exitWithError(options.error());
    return *options;
}

/// Returns the connection with the addresses from the command line. Without them, returns the one that was used last.
Connection firstConnection(const QStringList &addresses, QSettings &settings)
{
    if (!addresses.isEmpty())
        return {{}, addresses};
    const QList<Connection> saved = savedConnections(settings);
    return !saved.isEmpty() && saved.first().lastUsed.isValid() ? saved.first() : Connection();
}

} // namespace

int main(int argc, char *argv[])
{
    CoreDumps::forbid();
    runWithoutDisplay(argc, argv);

    const bool isMirrored
        = std::any_of(argv, argv + argc, [](const char *one) { return qstrcmp(one, "-reverse") == 0; });
    const QApplication application(argc, argv); // Removes Qt's own options from the command line.
    setApplicationDetails();
    QGuiApplication::setDesktopFileName(u"org.nesoi.Console"_s);
    QApplication::setWindowIcon(logo());

    QSettings settings;
    // Created before the options are parsed, because their error messages are in the user's language.
    LanguageSwitch language(settings);
    const Options parsed = options(application);
    if (parsed.rightToLeft || isMirrored)
        language.mirror();
    const SystemScheme system(QDBusConnection::sessionBus(), Appearance::isPaletteDark());
    Appearance appearance(settings, system);

    ConsoleWindows windows(settings, appearance, language);
    windows.open(firstConnection(parsed.addresses, settings));
    return QApplication::exec();
}
