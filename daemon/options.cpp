// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "options.h"
#include "common/text/spelling.h"
#include "devnode.h"
#include "http/textfile.h"
#include "inmemory.h"
#include "memorywatch.h"
#include "setting.h"
#include "settingsfile.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

// Error sentences

QString quoted(const QString &text)
{
    constexpr qsizetype max = 80;
    return u'"' + (text.size() > max ? text.left(max) + u'…' : text) + u'"';
}

/// Returns "; did you mean --port?" or, if no name is similar, where to find help.
QString suggestion(const QString &unknown, const QStringList &known)
{
    std::vector<std::string> candidates;
    for (const QString &name : known)
        candidates.push_back(name.toStdString());
    const std::vector<std::string> similar = similarNames(unknown.toLatin1().toStdString(), candidates);
    return similar.empty() ? u"; nesoid --help lists all settings."_s
                           : u"; did you mean %1?"_s.arg(QString::fromStdString(similar.front()));
}

/// Returns the names of the settings that a source may have.
QStringList names(const std::function<QString(const Setting &)> &name, bool (*isWanted)(const Setting &) = nullptr)
{
    QStringList list;
    for (const Setting &setting : settings()) {
        if (!isWanted || isWanted(setting))
            list << name(setting);
    }
    return list;
}

bool isList(const Setting &setting)
{
    return setting.occurrence == Setting::Occurrence::Repeatable;
}

bool isVariable(const Setting &setting)
{
    return setting.scope != Setting::Scope::CommandLine;
}

bool isKey(const Setting &setting)
{
    return setting.scope == Setting::Scope::Anywhere;
}

// Sources

/// The values of a setting on the command line, in a variable, or in one line of the settings file.
struct Given {
    QString where; ///< The beginning of the sentence "--port must be …".
    QStringList texts; ///< In order. Only the last one counts, unless the setting is repeatable.
    QString warning{}; ///< SettingsEntry::warning.
};

/// The settings of one source, by name.
using Source = QHash<QString, QList<Given>>;

void defineOptions(QCommandLineParser &parser)
{
    for (const Setting &setting : settings()) {
        QStringList optionNames{setting.name};
        if (setting.name == "help"_L1)
            optionNames.prepend(u"h"_s);
        parser.addOption(QCommandLineOption(optionNames, {}, setting.valueName));
    }
}

std::optional<QString> commandLineFault(const QCommandLineParser &parser)
{
    if (const QStringList unknown = parser.unknownOptionNames(); !unknown.isEmpty()) {
        const QString name = (unknown.first().size() == 1 ? "-"_L1 : "--"_L1) + unknown.first();
        return u"%1 is not an option of nesoid"_s.arg(name) + suggestion(name, names(&Setting::optionName));
    }
    if (!parser.errorText().isEmpty())
        return parser.errorText();
    if (const QStringList rest = parser.positionalArguments(); !rest.isEmpty())
        return u"%1 is not an option: all options of nesoid begin with --."_s.arg(quoted(rest.first()));
    return std::nullopt;
}

Source fromCommandLine(const QCommandLineParser &parser)
{
    Source source;
    for (const Setting &setting : settings()) {
        if (!parser.isSet(setting.name))
            continue;
        const QStringList texts = setting.valueName.isEmpty() ? QStringList{{}} : parser.values(setting.name);
        source.insert(setting.name, {Given{setting.optionName(), texts}});
    }
    return source;
}

/// Returns an environment without the variables that Kubernetes sets for each Service. Those of the Services "nesoi"
/// and "nesoi-dns" include NESOI_PORT and NESOI_DNS_PORT, which differ from settings only in their values.
QProcessEnvironment withoutServiceLinks(const QProcessEnvironment &environment)
{
    const QRegularExpression link(uR"(^(SERVICE_HOST=|SERVICE_PORT(_\w+)?=|PORT=(tcp|udp|sctp)://)"
                                  uR"(|PORT_\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?=))"_s);
    const QStringList variables = environment.keys().filter(QRegularExpression(u"^NESOI_"_s));
    QProcessEnvironment rest = environment;
    for (const QString &host : variables.filter(QRegularExpression(u"_SERVICE_HOST$"_s))) {
        const QString prefix = host.chopped("SERVICE_HOST"_L1.size());
        for (const QString &variable : variables) {
            const QString assignment = variable + u'=' + environment.value(variable);
            if (variable.startsWith(prefix) && assignment.mid(prefix.size()).contains(link))
                rest.remove(variable);
        }
    }
    return rest;
}

Result<Source, QString> fromEnvironment(const QProcessEnvironment &environment)
{
    const QStringList known = names(&Setting::variableName, isVariable);
    // Those of the program `nesoi`, and the one that CoreDumps reads in all programs
    const QStringList ofClient{u"NESOI_NODE"_s,
                               u"NESOI_TOKEN"_s,
                               u"NESOI_TOKEN_FILE"_s,
                               u"NESOI_TOKEN_COMMAND"_s,
                               u"NESOI_IN_TOKEN_COMMAND"_s,
                               u"NESOI_TOKEN_NAME"_s,
                               u"NESOI_CA"_s,
                               u"NESOI_CONTEXT"_s,
                               u"NESOI_CONTEXT_FILE"_s,
                               u"NESOI_CORE_DUMPS"_s};
    const QStringList variables = environment.keys();
    for (const QString &variable : variables) {
        if (variable.startsWith("NESOI_"_L1) && !known.contains(variable) && !ofClient.contains(variable))
            return u"%1 is not a variable of nesoid"_s.arg(variable) + suggestion(variable, known);
    }
    Source source;
    for (const Setting &setting : settings()) {
        const QString variable = setting.variableName();
        if (isVariable(setting) && environment.contains(variable))
            source.insert(setting.name, {Given{variable, {environment.value(variable)}}});
    }
    return source;
}

/// Adds one entry of the settings file. Returns what is wrong with it. earlierKeys: those of all entries before it.
std::optional<QString> addKey(Source &source, const SettingsEntry &entry, const QSet<QString> &earlierKeys,
                              const QString &file)
{
    const QString name = entry.key.startsWith("nesoi/"_L1) ? entry.key.mid(6) : entry.key;
    const QString place = u"%1, line %2"_s.arg(file, QString::number(entry.line));
    const auto known = std::find_if(settings().begin(), settings().end(),
                                    [&](const Setting &setting) { return isKey(setting) && setting.name == name; });
    if (name.contains(u'/'))
        return u"%1 is in the section [%2]; settings belong at the top of the file or in the section [nesoi]."_s.arg(
            place, name.section(u'/', 0, 0));
    if (known == settings().end()) {
        const QStringList keys = names(&Setting::name, isKey);
        return u"%1 has an unknown key %2"_s.arg(place, quoted(name)) + suggestion(name, keys);
    }
    Given given{u"%1 in %2"_s.arg(name, place), entry.values, entry.warning};
    if (!isList(*known) && source.remove(name)) {
        if (!earlierKeys.contains(entry.key))
            return u"%1: the file sets %2 at its top and again in the section [nesoi]; keep one of them."_s.arg(place,
                                                                                                                name);
        given.warning = u"It overrides an earlier line; keep one of them. %1"_s.arg(given.warning).trimmed();
    }
    source[name] << given;
    return std::nullopt;
}

Result<Source, QString> fromFile(const QString &file)
{
    if (!QFileInfo::exists(file))
        return u"There is no settings file %1."_s.arg(file);
    const auto text = readTextFile(file);
    if (!text)
        return u"The settings file %1 cannot be read (%2); it must be a file that this user may read."_s.arg(
            file, text.error());
    const auto entries = parseSettingsFile(QString::fromUtf8(*text));
    if (!entries)
        return uR"(%1 is not an INI file: line %2 must be "key = value", "[nesoi]" or a comment after # or ;.)"_s.arg(
            file, QString::number(entries.error()));

    Source source;
    QSet<QString> keys;
    for (const SettingsEntry &entry : *entries) {
        if (const std::optional<QString> fault = addKey(source, entry, keys, file))
            return *fault;
        keys << entry.key;
    }
    for (const Setting &setting : settings()) {
        const Given given = source.value(setting.name).value(0);
        if (!isList(setting) && given.texts.size() > 1)
            return u"%1 must be in double quotes because it contains a comma. %2"_s.arg(given.where, given.warning)
                .trimmed();
    }
    return source;
}

// Putting them together

/// Applies the values of a setting. Returns what is wrong with them.
std::optional<QString> apply(const Setting &setting, const Given &given, Options &options)
{
    const QStringList texts = isList(setting) ? given.texts.join(u',').split(u',', Qt::SkipEmptyParts)
                                              : given.texts.mid(given.texts.size() - 1);
    for (const QString &text : texts) {
        if (setting.value.read(options, isList(setting) ? text.trimmed() : text))
            continue;
        const QString refused = setting.value.isSecret ? QString() : u", not "_s + quoted(text);
        return u"%1 must be %2%3. %4"_s.arg(given.where, setting.value.allowed, refused, given.warning).trimmed();
    }
    if (!given.warning.isEmpty())
        options.warnings << u"%1: %2"_s.arg(given.where, given.warning);
    return std::nullopt;
}

std::optional<QString> missingSettings(const Source &source)
{
    QStringList options;
    QStringList variables;
    for (const Setting &setting : settings()) {
        if (setting.occurrence == Setting::Occurrence::Required && !source.contains(setting.name)) {
            options << setting.optionName();
            variables << setting.variableName();
        }
    }
    if (options.isEmpty())
        return std::nullopt;
    return u"%1 must be given, on the command line, in the environment (%2) or in a settings file."_s.arg(
        options.join(" and "_L1), variables.join(" and "_L1));
}

/// Applies all settings of a source. Returns what is wrong with them.
std::optional<QString> applyAll(const Source &source, Options &options)
{
    for (const Setting &setting : settings()) {
        const QList<Given> all = source.value(setting.name);
        for (const Given &given : all) {
            if (const std::optional<QString> fault = apply(setting, given, options))
                return fault;
        }
    }
    return std::nullopt;
}

Result<Options, QString> read(const Source &source)
{
    Options options;
    if (const std::optional<QString> fault = applyAll(source, options))
        return *fault;
    if (options.action == Options::Action::SetUp)
        return options;
    if (options.dataFile == inMemoryFile)
        return u"--data-file must be the path of a file. For a throwaway node that keeps its data in memory, run "
               "nesoid --dev without other settings."_s;
    if (source.contains("restore"_L1)) {
        if (options.action != Options::Action::Restore || source.contains("check"_L1))
            return u"--restore cannot be combined with another action, such as --check."_s;
        return options.dataFile.isEmpty() ? Result<Options, QString>(u"--restore needs --data-file."_s) : options;
    }
    if (options.action == Options::Action::CreateClusterKey || options.action == Options::Action::CreateSecretsKey)
        return options;
    if (options.action == Options::Action::ShowAdminToken)
        return options.clusterKeyFile.isEmpty() ? Result<Options, QString>(u"--admin-token needs --cluster-key-file."_s)
                                                : options;
    if (options.isOpen && !options.clusterKeyFile.isEmpty())
        return u"--open means to run without a cluster key: leave out --open or --cluster-key-file."_s;
    if (const std::optional<QString> fault = missingSettings(source))
        return *fault;
    if (options.backupDir.isEmpty() && (source.contains("backup-every"_L1) || source.contains("backup-keep"_L1)))
        options.warnings << u"This node makes no backups: --backup-every and --backup-keep need --backup-dir."_s;
    if (options.webPage.issuer.isEmpty() && (source.contains("ui-client-id"_L1) || source.contains("ui-scope"_L1)))
        options.warnings << u"The web page has no OpenID provider: --ui-client-id and --ui-scope need --ui-issuer."_s;
    if (options.hookProxy.url.isEmpty() != options.hookProxy.names.isEmpty())
        return u"--hook-proxy and --hook-proxy-for must be given together: the proxy is used only for the receivers "
               "that --hook-proxy-for names."_s;
    if (options.tlsCertificate.isEmpty() != options.tlsKey.isEmpty())
        return u"--tls-cert and --tls-key must be given together."_s;
    if (!options.tlsCertificate.isEmpty() && options.clusterKeyFile.isEmpty())
        return u"--tls-cert needs --cluster-key-file: without a key, anyone may read and change all data. Make one "
               "with --new-cluster-key."_s;
    if (!options.secretsKeyFile.isEmpty() && options.clusterKeyFile.isEmpty())
        return u"--secrets-key-file needs --cluster-key-file: without a cluster key, anyone could read all secrets. "
               "Make one with --new-cluster-key."_s;
    return options;
}

/// Reads the command line of --init or --join. They ignore the variables, which are meant for a running node.
Result<Options, QString> readSetup(const Source &commandLine)
{
    const QString action = commandLine.contains("init"_L1) ? u"init"_s : u"join"_s;
    if (!commandLine.contains(action))
        return u"--%1 needs --init or --join."_s.arg(commandLine.contains("dir"_L1) ? "dir"_L1
                                                                                    : "short-certificate"_L1);
    if (commandLine[action].constFirst().texts.size() > 1)
        return u"--%1 can be given only once."_s.arg(action);
    const QStringList allowed{action, u"dir"_s, u"short-certificate"_s, u"address"_s, u"port"_s, u"advertise"_s};
    for (const Setting &setting : settings()) {
        if (commandLine.contains(setting.name) && !allowed.contains(setting.name))
            return u"--%1 cannot be combined with %2. It takes only --dir, --short-certificate, --address, --port "
                   "and --advertise; add other settings to the file that it writes."_s.arg(action,
                                                                                           setting.optionName());
    }
    return read(commandLine);
}

/// Reads the command line of --dev. It ignores the variables, which may be meant for a real node.
Result<Options, QString> readDev(const Source &commandLine)
{
    for (const Setting &setting : settings()) {
        if (commandLine.contains(setting.name) && !suitsDevNode(setting))
            return u"--dev cannot be combined with %1: a development node has no files, keys or other nodes, and "
                   "serves only this machine. Leave out one of the two options."_s.arg(setting.optionName());
    }
    Options options = defaultsOfDevNode();
    if (const std::optional<QString> fault = applyAll(commandLine, options))
        return *fault;
    if (!options.address.isLoopback())
        return u"With --dev, --address must be a loopback address, because each client can read all secrets. Leave "
               "it out to listen on 127.0.0.1."_s;
    return options;
}

// Help

constexpr QChar noBreakSpace(0xa0);

/// Wraps a text at spaces so that no line is longer than width. The lines after the first one are indented.
QString wrapped(const QString &text, qsizetype indent, qsizetype width)
{
    QString result;
    qsizetype used = 0;
    const QStringList words = text.split(u' ');
    for (const QString &word : words) {
        const bool fits = used + 1 + word.size() <= width;
        if (used > 0)
            result += fits ? u" "_s : u'\n' + QString(indent, u' ');
        result += word;
        used = fits && used > 0 ? used + 1 + word.size() : word.size();
    }
    return result.replace(noBreakSpace, u' ');
}

QString helpEntry(const Setting &setting)
{
    constexpr qsizetype textColumn = 31;
    constexpr qsizetype textWidth = 48;

    QString name = "  "_L1 + setting.optionName() + u' ' + setting.valueName;
    if (name.size() >= textColumn)
        name += u'\n' + QString(textColumn, u' ');
    const bool hasDefault = setting.value.print && setting.occurrence == Setting::Occurrence::Optional;
    const QString text = setting.help
        + (hasDefault ? u" Default:%1%2."_s.arg(noBreakSpace).arg(setting.value.print(Options())) : QString());
    return name.leftJustified(textColumn) + wrapped(text, textColumn, textWidth) + u'\n';
}

} // namespace

qint64 Options::storageLimit() const
{
    return maxStorage > 0 ? maxStorage : usableMemory() / 2;
}

Result<Options, QString> Options::parse(const QStringList &arguments, const QProcessEnvironment &environment)
{
    QCommandLineParser parser;
    defineOptions(parser);
    parser.parse(arguments);
    if (const std::optional<QString> fault = commandLineFault(parser))
        return *fault;

    const Source commandLine = fromCommandLine(parser);
    for (const auto &[name, wanted] : {std::pair("help"_L1, Action::ShowHelp), {"version"_L1, Action::ShowVersion}}) {
        if (commandLine.contains(name)) {
            Options options;
            options.action = wanted;
            return options;
        }
    }

    if (commandLine.contains("dev"_L1))
        return readDev(commandLine);
    if (commandLine.contains("init"_L1) || commandLine.contains("join"_L1) || commandLine.contains("dir"_L1)
        || commandLine.contains("short-certificate"_L1))
        return readSetup(commandLine);

    const Result<Source, QString> variables = fromEnvironment(withoutServiceLinks(environment));
    if (!variables)
        return variables.error();
    Source source = *variables;
    source.insert(commandLine); // What is inserted takes precedence.

    if (source.contains("config"_L1)) {
        Result<Source, QString> keys = fromFile(source.value("config"_L1).constLast().texts.last());
        if (!keys)
            return keys.error();
        keys->insert(source);
        source = *std::move(keys);
    }
    // Kubernetes has replaced the variable of the container's image. The port of the Service may be another one.
    if (environment.contains(u"NESOI_PORT"_s) && !source.contains("port"_L1))
        source.insert(u"port"_s, {Given{u"NESOI_PORT"_s, {u"6553"_s}}});
    return read(source);
}

QString Options::helpText()
{
    QString text = u"Usage: nesoid --address IP --port PORT --data-file FILE [OPTION]...\n"
                   u"  or:  nesoid --dev [--port PORT]\n"
                   u"  or:  nesoid --init ADDRESS,... [--dir FOLDER]\n"
                   u"  or:  nesoid --join FILE [--dir FOLDER]\n"
                   u"Runs a node of Nesoi, the configuration and service discovery server.\n"_s;
    QLatin1StringView group;
    for (const Setting &setting : settings()) {
        if (setting.group != std::exchange(group, setting.group))
            text += u"\n%1:\n"_s.arg(group);
        text += helpEntry(setting);
    }
    return text + uR"(
A setting with a value may also be set by an environment variable, such as
NESOI_DATA_FILE for --data-file, and but for --config by a key of the settings
file, such as data-file. The command line overrides the environment, which
overrides the file. A SIZE is a number of bytes, or of K, M or G of them.

Examples:
  $ nesoid --address 127.0.0.1 --port 6553 --data-file a.db
  $ nesoid --address 127.0.0.1 --port 6554 --data-file b.db \
        --seed 127.0.0.1:6553
  $ curl -X PUT http://127.0.0.1:6553/app/dm -d '{"name": "dm", "config": {}}'
)"_s;
}

} // namespace nesoi
