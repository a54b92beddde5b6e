// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setting.h"
#include "common/text/duration.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <optional>
#include <type_traits>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// A function that returns a reference to a member of Options, const or not.
template <typename T>
auto of(T Options::*member)
{
    return [member](auto &options) -> auto &
    {
        return options.*member;
    };
}

template <typename T>
auto of(T HttpLimits::*member)
{
    return [member](auto &options) -> auto &
    {
        return options.limits.*member;
    };
}

template <typename T>
auto of(T PrometheusServer::*member)
{
    return [member](auto &options) -> auto &
    {
        return options.prometheus.*member;
    };
}

template <typename T>
auto of(T WebPageSettings::*member)
{
    return [member](auto &options) -> auto &
    {
        return options.webPage.*member;
    };
}

// Values: each combines a description of the allowed texts with the code that parses them.

constexpr qint64 kibi = 1024;
constexpr qint64 mebi = 1024 * kibi;
constexpr qint64 gibi = 1024 * mebi;

/// Digits only: no sign, no space, no "1e3".
std::optional<qint64> readDigits(QStringView text)
{
    const bool digitsOnly
        = !text.isEmpty() && std::all_of(text.begin(), text.end(), [](QChar c) { return c >= u'0' && c <= u'9'; });
    bool fits = false;
    const qint64 number = text.toLongLong(&fits);
    return digitsOnly && fits ? std::optional(number) : std::nullopt;
}

/// The same, with an optional minus.
std::optional<qint64> readInteger(QStringView text)
{
    const std::optional<qint64> digits = readDigits(text.startsWith(u'-') ? text.sliced(1) : text);
    return digits && text.startsWith(u'-') ? -*digits : digits;
}

struct SizeUnit {
    char16_t letter;
    qint64 bytes;
};
constexpr SizeUnit sizeUnits[] = {{u'G', gibi}, {u'M', mebi}, {u'K', kibi}};

std::optional<qint64> readSize(QStringView text)
{
    qint64 factor = 1;
    for (const SizeUnit &unit : sizeUnits) {
        if (text.endsWith(unit.letter, Qt::CaseInsensitive)) {
            factor = unit.bytes;
            text.chop(1);
            break;
        }
    }
    const std::optional<qint64> number = readDigits(text);
    if (!number || *number > std::numeric_limits<qint64>::max() / factor)
        return std::nullopt;
    return *number * factor;
}

QString printSize(qint64 bytes)
{
    for (const SizeUnit &unit : sizeUnits) {
        if (bytes > 0 && bytes % unit.bytes == 0)
            return QString::number(bytes / unit.bytes) + QChar(unit.letter);
    }
    return QString::number(bytes);
}

/// unit: the size of the text's unit in the unit of the member.
template <typename Access>
Setting::Value number(qint64 minimum, qint64 maximum, Access access, int unit = 1)
{
    return {u"a whole number from %1 to %2"_s.arg(minimum).arg(maximum),
            [=](Options &options, const QString &text) {
                const std::optional<qint64> given = minimum < 0 ? readInteger(text) : readDigits(text);
                if (!given || *given < minimum || *given > maximum)
                    return false;
                auto &member = access(options);
                member = static_cast<std::remove_reference_t<decltype(member)>>(*given * unit);
                return true;
            },
            [=](const Options &options) { return QString::number(access(options) / unit); }};
}

Setting::Value copiesValue()
{
    return {u"majority, or a whole number from 1 to %1"_s.arg(Copies::max),
            [](Options &options, const QString &text) {
                const std::optional<Copies> given = Copies::parse(text.toUtf8());
                options.copies = given.value_or(Copies());
                return given.has_value();
            },
            [](const Options &options) {
                return options.copies.count > 0 ? QString::number(options.copies.count) : u"majority"_s;
            }};
}

/// Kept as milliseconds.
template <typename Access>
Setting::Value seconds(int minimum, int maximum, Access access)
{
    return number(minimum, maximum, access, 1000);
}

/// The same, with up to three decimals.
template <typename Access>
Setting::Value decimalSeconds(double minimum, double maximum, Access access)
{
    return {u"a number of seconds from %1 to %2"_s.arg(minimum).arg(maximum),
            [=](Options &options, const QString &text) {
                static const QRegularExpression decimal(u"\\A[0-9]{1,9}(\\.[0-9]{1,3})?\\z"_s);
                const double given = decimal.match(text).hasMatch() ? text.toDouble() : -1;
                access(options) = static_cast<int>(std::lround(std::min(given, maximum) * 1000));
                return given >= minimum && given <= maximum;
            },
            [=](const Options &options) { return QString::number(access(options) / 1000.0); }};
}

template <typename Access>
Setting::Value size(qint64 minimum, qint64 maximum, Access access)
{
    return {
        u"a number of bytes from %1 to %2 (K, M and G are understood)"_s.arg(printSize(minimum), printSize(maximum)),
        [=](Options &options, const QString &text) {
            const std::optional<qint64> given = readSize(text);
            if (!given || *given < minimum || *given > maximum)
                return false;
            access(options) = *given;
            return true;
        },
        [=](const Options &options) { return printSize(access(options)); }};
}

/// A whole number with the unit s, m, h or d. Without one, it means seconds.
Setting::Value duration(qint64 Options::*seconds)
{
    return {u"a time from 1s to 365d, such as 90s, 30m, 6h or 1d"_s,
            [=](Options &options, const QString &text) {
                static const QRegularExpression form(u"\\A[0-9]+[smhd]?\\z"_s);
                const auto given = parseDuration(text.toStdString() + (readDigits(text) ? "s" : ""));
                if (!form.match(text).hasMatch() || !given || *given < std::chrono::seconds(1)
                    || *given > std::chrono::days(365))
                    return false;
                options.*seconds = given->count() / 1000;
                return true;
            },
            [=](const Options &options) {
                return QString::fromStdString(formatDuration(std::chrono::seconds(options.*seconds)));
            }};
}

template <typename Enum, typename Owner>
Setting::Value choice(Enum Owner::*member, const std::vector<std::pair<QString, Enum>> &choices)
{
    QStringList names;
    for (const auto &[name, value] : choices)
        names << name;
    const QString last = names.takeLast();
    return {names.join(", "_L1) + " or "_L1 + last,
            [=](Options &options, const QString &text) {
                const auto found = std::find_if(choices.begin(), choices.end(),
                                                [&](const auto &candidate) { return candidate.first == text; });
                if (found == choices.end())
                    return false;
                of(member)(options) = found->second;
                return true;
            },
            [=](const Options &options) {
                return std::find_if(choices.begin(), choices.end(),
                                    [&](const auto &candidate) { return candidate.second == of(member)(options); })
                    ->first;
            }};
}

Setting::Value listeningAddress()
{
    return {u"an IP address to listen on, such as 127.0.0.1, 0.0.0.0 or ::1"_s,
            [](Options &options, const QString &text) {
                options.address = parseAddress(text);
                return !options.address.isNull() && !options.address.isMulticast() && !options.address.isBroadcast();
            }};
}

Setting::Value seedAddress()
{
    return {u"another node's HOST:PORT, such as node2.example:6553, 10.0.0.2:6553 or [fd00::2]:6553"_s,
            [](Options &options, const QString &text) {
                options.seeds << text;
                return isSeed(text);
            }};
}

Setting::Value advertisedAddress()
{
    return {u"this node's ADDRESS or ADDRESS:PORT as the others reach it, such as 10.0.0.1 or [fd00::1]:6553"_s,
            [](Options &options, const QString &text) {
                options.advertise = parseEndpointOrAddress(text);
                return options.advertise.has_value();
            }};
}

Setting::Value clusterName()
{
    return {u"a name of 1 to 64 letters (a-z, A-Z), digits, dots, underscores or hyphens"_s,
            [](Options &options, const QString &text) {
                static const QRegularExpression name(u"\\A[0-9A-Za-z._-]{1,64}\\z"_s);
                options.cluster = text.toLatin1();
                return name.match(text).hasMatch();
            },
            [](const Options &options) { return QString::fromLatin1(options.cluster); }};
}

/// The name of a DNS domain.
Setting::Value domain()
{
    return {u"a domain such as nesoi.internal"_s,
            [](Options &options, const QString &text) {
                static const QRegularExpression form(u"\\A[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63})*\\z"_s);
                options.dnsDomain = text.toLower().toLatin1();
                return text.size() <= 100 && form.match(text.toLower()).hasMatch();
            },
            [](const Options &options) { return QString::fromLatin1(options.dnsDomain); }};
}

Setting::Value network(QList<Network> Options::*member)
{
    return {u"an address or a network, such as 10.0.0.9 or 10.0.0.0/8"_s,
            [member](Options &options, const QString &text) {
                const std::optional<Network> network = parseNetwork(text);
                if (network)
                    (options.*member) << *network;
                return network.has_value();
            }};
}

/// Returns whether a path can be appended to this URL.
bool isBaseUrl(const QByteArray &text)
{
    const auto isVisible = [](char c) { return c > ' ' && c < '\x7F'; };
    const QUrl url = QUrl::fromEncoded(text, QUrl::StrictMode);
    const bool isHttp = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    return std::ranges::all_of(text, isVisible) && url.isValid() && isHttp && !url.host().isEmpty() && url.port() != 0
        && url.userInfo().isNull() && !url.hasQuery() && !url.hasFragment();
}

Setting::Value publicUrl()
{
    return {u"an http or https URL without a query, such as https://nesoi.example or http://10.0.0.1:6553"_s,
            [](Options &options, const QString &text) {
                options.publicUrl = text.toUtf8();
                const bool isFine = isBaseUrl(options.publicUrl);
                while (options.publicUrl.endsWith('/'))
                    options.publicUrl.chop(1);
                return isFine;
            }};
}

Setting::Value pageIssuer()
{
    return {u"the https URL of an OpenID provider, such as https://id.example.org"_s,
            [](Options &options, const QString &text) {
                options.webPage.issuer = text.toUtf8();
                return text.startsWith("https://"_L1) && isBaseUrl(options.webPage.issuer);
            }};
}

/// pattern: matches all of an allowed text.
Setting::Value pageText(QByteArray WebPageSettings::*member, const QString &allowed, const QString &pattern)
{
    return {allowed,
            [member, form = QRegularExpression(QRegularExpression::anchoredPattern(pattern))](Options &options,
                                                                                              const QString &text) {
                options.webPage.*member = text.toUtf8();
                return form.match(text).hasMatch();
            },
            [member](const Options &options) { return QString::fromUtf8(options.webPage.*member); }};
}

Setting::Value prometheusUrl()
{
    const auto read = [](Options &options, const QString &text) {
        const QUrl url = QUrl::fromEncoded(text.toUtf8(), QUrl::StrictMode).adjusted(QUrl::StripTrailingSlash);
        options.prometheus.url = url.toEncoded();
        if (options.prometheus.url.endsWith('/')) // QUrl keeps the slash of the root.
            options.prometheus.url.chop(1);
        // A slash in a password would turn its rest into the path.
        return url.isValid() && isBaseUrl(url.toEncoded(QUrl::RemoveUserInfo)) && !url.path().contains(u'@');
    };
    return {.allowed = u"an http or https URL without a query, such as http://10.0.0.5:9090; write special characters "
                       "of a password like %2F"_s,
            .read = read,
            .isSecret = true};
}

/// store: puts the URL into the Options.
Setting::Value httpProxy(void (*store)(Options &options, const QByteArray &url))
{
    const auto read = [store](Options &options, const QString &text) {
        store(options, text.toUtf8());
        const QUrl url = QUrl::fromEncoded(text.toUtf8(), QUrl::StrictMode);
        return url.isValid() && isBaseUrl(url.toEncoded(QUrl::RemoveUserInfo)) && url.scheme() == "http"_L1
            && url.path().size() <= 1;
    };
    return {.allowed = u"an http URL without a path, such as http://proxy.example:3128; write special characters of a "
                       "password like %2F"_s,
            .read = read,
            .isSecret = true};
}

Setting::Value proxiedName()
{
    return {u"the whole name of a receiver, without a port or wildcards, such as hooks.slack.com"_s,
            [](Options &options, const QString &text) {
                const QString name = HookProxy::normalizeName(text);
                options.hookProxy.names << name;
                return !name.isEmpty();
            }};
}

/// The format that browsers send: in lower case, with a port only if it is not the default of the scheme.
QByteArray originOf(const QByteArray &text)
{
    const QUrl url = QUrl::fromEncoded(text, QUrl::StrictMode);
    const int ownPort = url.scheme() == "https"_L1 ? 443 : 80;
    const QByteArray port = url.port(ownPort) == ownPort ? QByteArray() : ':' + QByteArray::number(url.port());
    const bool isBare = url.path().isEmpty() && !text.endsWith('/');
    if (!isBaseUrl(text) || !isBare)
        return {};
    return url.toEncoded(QUrl::RemovePort | QUrl::RemovePath) + port;
}

Setting::Value origin()
{
    return {u"a web site's origin, such as https://console.example or http://10.0.0.1:8080, or *"_s,
            [](Options &options, const QString &text) {
                const QByteArray origin = text == "*"_L1 ? QByteArray("*") : originOf(text.toUtf8());
                options.corsOrigins << origin;
                return !origin.isEmpty();
            }};
}

bool isFilePath(const QString &text)
{
    return !text.isEmpty() && !text.endsWith(u'/');
}

template <typename Owner>
Setting::Value filePath(QString Owner::*member)
{
    return {u"the path of a file"_s, [access = of(member)](Options &options, const QString &text) {
                access(options) = text;
                return isFilePath(text);
            }};
}

Setting::Value issuerTokenFile()
{
    return {u"the https URL of an issuer, = and the path of a file, such as https://id.example.org=/run/token"_s,
            [](Options &options, const QString &text) {
                const QString file = text.section(u'=', 1);
                options.issuerTokenFiles[text.section(u'=', 0, 0)] = file;
                return text.startsWith("https://"_L1) && isFilePath(file);
            }};
}

Setting::Value folderPath(QString Options::*member)
{
    return {u"the path of a folder"_s, [member](Options &options, const QString &text) {
                options.*member = text;
                return !text.isEmpty();
            }};
}

/// parse() reads the file of --config itself. It is not a part of Options.
Setting::Value settingsFilePath()
{
    return {u"the path of a file"_s, [](Options &, const QString &text) { return isFilePath(text); }};
}

Setting::Value actionWithFile(Options::Action action, QString Options::*file)
{
    return {u"the path of a file"_s, [action, file](Options &options, const QString &text) {
                options.action = action;
                options.*file = text;
                return isFilePath(text);
            }};
}

Setting::Value firstNodes()
{
    return {allowedNodeLists.toString(), [](Options &options, const QString &text) {
                options.action = Options::Action::SetUp;
                options.firstNodes = parseNodeList(text).value_or(NodeList());
                return !options.firstNodes.isEmpty();
            }};
}

Setting::Value plainSwitch(bool Options::*member)
{
    return {{}, [member](Options &options, const QString &) {
                options.*member = true;
                return true;
            }};
}

Setting::Value setupFolder()
{
    return {u"the path of a folder"_s, [](Options &options, const QString &text) {
                options.setupFolder = text;
                return !text.isEmpty();
            }};
}

/// Compat(preview): A setting of that release. It accepts the same numbers as then, and causes a warning.
Setting withoutEffect(QLatin1StringView name, QLatin1StringView valueName, int maximum, const QString &reason)
{
    const auto read = [=](Options &options, const QString &text) {
        options.warnings << u"The setting %1 has no effect any more: %2. Remove it."_s.arg(name, reason);
        const qint64 given = readDigits(text).value_or(0);
        return given >= 1 && given <= maximum;
    };
    return {"Deprecated"_L1, name, valueName, u"Has no effect: %1."_s.arg(reason),
            Setting::Value{u"a whole number from 1 to %1"_s.arg(maximum), read}};
}

Setting::Value actionSwitch(Options::Action action)
{
    return {{}, [action](Options &options, const QString &) {
                options.action = action;
                return true;
            }};
}

} // namespace

const std::vector<Setting> &settings()
{
    using Scope = Setting::Scope;
    using Action = Options::Action;
    using Level = LogLevel;
    using enum Setting::Occurrence;
    static const std::vector<Setting> table{
        {"A first cluster"_L1, "address"_L1, "IP"_L1,
         u"Listen on this address (0.0.0.0 for all IPv4 addresses of this host, :: for all IPv6 ones)."_s,
         listeningAddress(), Required},
        {"A first cluster"_L1, "port"_L1, "PORT"_L1,
         u"Listen on this port, usually 6553. With 0 the system chooses a free one, which is logged."_s,
         number(0, 65535, of(&Options::port)), Required},
        {"A first cluster"_L1, "data-file"_L1, "FILE"_L1,
         u"Store all data in this file. It is created if it does not exist."_s, filePath(&Options::dataFile), Required},
        {"A first cluster"_L1, "seed"_L1, "HOST:PORT"_L1,
         u"A node through which this one finds the cluster. May be given several times. Most clusters need nothing"
         " but this."_s,
         seedAddress(), Repeatable},

        {"Setup"_L1, "init"_L1, "ADDRESS,..."_L1,
         u"Set up the first node of a production cluster with these nodes: keys, certificate and settings. Writes "
         "nesoi.join for the other nodes, and admin.context for the client."_s,
         firstNodes(), Optional, Scope::CommandLine},
        {"Setup"_L1, "join"_L1, "FILE"_L1,
         u"Set up another node with the file nesoi.join, or issue a new certificate for one."_s,
         actionWithFile(Action::SetUp, &Options::joinFile), Optional, Scope::CommandLine},
        {"Setup"_L1, "dir"_L1, "FOLDER"_L1,
         u"With --init or --join, write only below this folder. Otherwise they set up and restart the node of the "
         "Debian package."_s,
         setupFolder(), Optional, Scope::CommandLine},
        {"Setup"_L1, "short-certificate"_L1, ""_L1,
         u"With --init or --join, issue a certificate for 27 months instead of ten years, as macOS and iOS require."_s,
         plainSwitch(&Options::hasShortCertificate), Optional, Scope::CommandLine},

        {"Cluster"_L1, "begin-alone"_L1, "WHEN"_L1,
         u"Whether a node without the cluster's data may bootstrap a cluster if it finds no other node with data: "
         "never, if-empty, or always (even with only a part of the data)."_s,
         choice(&Options::beginAlone,
                {{u"never"_s, BeginAlone::Never},
                 {u"if-empty"_s, BeginAlone::IfEmpty},
                 {u"always"_s, BeginAlone::Always}})},
        {"Cluster"_L1, "advertise"_L1, "ADDRESS"_L1,
         u"Address (or ADDRESS:PORT) at which other nodes reach this one, if it is not where it listens."_s,
         advertisedAddress()},
        {"Cluster"_L1, "cluster"_L1, "NAME"_L1, u"Only nodes with the same name talk to each other."_s, clusterName()},
        {"Cluster"_L1, "cluster-key-file"_L1, "FILE"_L1,
         u"Encrypt messages between nodes with the keys in this file, and refuse nodes that do not have them."_s,
         filePath(&Options::clusterKeyFile)},
        {"Cluster"_L1, "secrets-key-file"_L1, "FILE"_L1,
         u"Encrypt and decrypt secrets with the keys in this file. It needs a cluster key."_s,
         filePath(&Options::secretsKeyFile)},
        {"Cluster"_L1, "open"_L1, ""_L1,
         u"Run without a cluster key, although the node with this data file had one. Needed only once."_s,
         plainSwitch(&Options::isOpen), Optional, Scope::CommandLine},
        {"Cluster"_L1, "priority"_L1, "N"_L1,
         u"The live node with the highest priority becomes the leader. A node with -1000 never does."_s,
         number(-1000, 1000, of(&Options::priority))},
        {"Cluster"_L1, "copies"_L1, "N"_L1,
         u"Number of nodes, or majority, that must have a write on disk unless the request has ?copies. Does not "
         "apply to heartbeats of instances."_s,
         copiesValue()},
        {"Cluster"_L1, "keep-alives"_L1, "MODE"_L1,
         u"on, or off to make instances send each heartbeat as a PUT, which is written to disk."_s,
         choice(&Options::acceptsKeepAlives, {{u"on"_s, true}, {u"off"_s, false}})},
        {"Cluster"_L1, "gossip-interval"_L1, "MS"_L1, u"Milliseconds between two rounds of gossip."_s,
         number(50, 60'000, of(&Options::gossipIntervalMs))},
        {"Cluster"_L1, "gossip-mtu"_L1, "BYTES"_L1, u"Maximum size of a gossip datagram."_s,
         number(512, 65'000, of(&Options::gossipMtu))},
        {"Cluster"_L1, "cut-off-hold"_L1, "SECONDS"_L1,
         u"How long a node that sees no majority keeps hosts from expiring; with 0, they expire as usual."_s,
         number(0, 86'400, of(&Options::cutOffHoldSeconds))},
        {"Cluster"_L1, "leave-from"_L1, "NETWORK"_L1,
         u"Accept POST /cluster/leave from this network, besides loopback. May be given several times."_s,
         network(&Options::leaveFrom), Repeatable},

        {"Web-hooks"_L1, "hook-timeout"_L1, "SECONDS"_L1, u"Maximum time for delivering one notification."_s,
         decimalSeconds(0.1, 60, of(&Options::hookTimeoutMs))},
        {"Web-hooks"_L1, "hook-connect-timeout"_L1, "SECONDS"_L1,
         u"Maximum part of that time for looking up the receiver's name and connecting."_s,
         decimalSeconds(0.1, 60, of(&Options::hookConnectTimeoutMs))},
        {"Web-hooks"_L1, "hook-allow"_L1, "NETWORK"_L1,
         u"Deliver only to receivers in this network. By default, all addresses are allowed except link-local ones and"
         " those of cloud metadata. May be given several times."_s,
         network(&Options::hookAllow), Repeatable},
        {"Web-hooks"_L1, "hook-deny"_L1, "NETWORK"_L1,
         u"Never deliver to receivers in this network. May be given several times."_s, network(&Options::hookDeny),
         Repeatable},
        {"Web-hooks"_L1, "hook-proxy"_L1, "URL"_L1,
         u"Reach the receivers of --hook-proxy-for through this HTTP proxy. The URL may have USER:PASSWORD@ before the "
         "host."_s,
         httpProxy([](Options &options, const QByteArray &url) { options.hookProxy.url = QUrl::fromEncoded(url); })},
        {"Web-hooks"_L1, "hook-proxy-for"_L1, "NAME"_L1,
         u"Use that proxy for the https receivers with exactly this host name. May be given several times."_s,
         proxiedName(), Repeatable},

        {"Clients"_L1, "tls-cert"_L1, "FILE"_L1,
         u"Serve HTTPS with this certificate and its chain, in PEM format. Needs --tls-key and --cluster-key-file."_s,
         filePath(&Options::tlsCertificate)},
        {"Clients"_L1, "tls-key"_L1, "FILE"_L1, u"Private key of the certificate, in PEM format, without a password."_s,
         filePath(&Options::tlsKey)},
        {"Clients"_L1, "issuer-token-file"_L1, "URL=FILE"_L1,
         u"Send the bearer token in this file to the issuer of JWTs with this URL, if it wants one for its keys. May be"
         " given several times."_s,
         issuerTokenFile(), Repeatable},
        {"Clients"_L1, "public-url"_L1, "URL"_L1,
         u"Address of the cluster as clients and receivers of web-hooks see it, such as that of a proxy. All links in"
         " responses and notifications begin with it."_s,
         publicUrl()},
        {"Clients"_L1, "cors-origin"_L1, "ORIGIN"_L1,
         u"Let web pages of this origin read here, such as https://console.example; * is any. By default, browsers let"
         " no page do so. May be given several times."_s,
         origin(), Repeatable},

        {"Web page"_L1, "ui"_L1, "MODE"_L1, u"on, or off to serve no web page and to let no browser write."_s,
         choice(&WebPageSettings::isEnabled, {{u"on"_s, true}, {u"off"_s, false}})},
        {"Web page"_L1, "ui-issuer"_L1, "URL"_L1,
         u"Let people sign in to the page at this OpenID provider. A token must trust the same issuer."_s,
         pageIssuer()},
        {"Web page"_L1, "ui-client-id"_L1, "ID"_L1, u"The ID of the page at that provider, as a public client."_s,
         pageText(&WebPageSettings::clientId, u"up to 255 ASCII characters without spaces"_s, u"[!-~]{1,255}"_s)},
        {"Web page"_L1, "ui-scope"_L1, "SCOPES"_L1, u"The scopes that the page asks that provider for."_s,
         pageText(&WebPageSettings::scope, u"scopes that include openid, with spaces between them"_s,
                  u"([!-~]+ )*openid( [!-~]+)*"_s)},

        {"Rollouts"_L1, "prometheus-url"_L1, "URL"_L1,
         u"Ask this Prometheus for the metrics of rollouts, such as http://10.0.0.5:9090. The URL may have a path, and "
         "USER:PASSWORD@ before the host. Set it on all nodes."_s,
         prometheusUrl()},
        {"Rollouts"_L1, "prometheus-headers-file"_L1, "FILE"_L1,
         u"Send the headers in this file to Prometheus, such as a bearer token or a tenant."_s,
         filePath(&PrometheusServer::headersFile)},
        {"Rollouts"_L1, "prometheus-ca"_L1, "FILE"_L1, u"Trust only the CAs in this PEM file for Prometheus."_s,
         filePath(&PrometheusServer::caFile)},
        {"Rollouts"_L1, "prometheus-proxy"_L1, "URL"_L1,
         u"Reach Prometheus through this HTTP proxy. The URL may have USER:PASSWORD@ before the host."_s,
         httpProxy([](Options &options, const QByteArray &url) { options.prometheus.proxyUrl = url; })},

        {"Discovery"_L1, "dns-port"_L1, "PORT"_L1,
         u"Answer DNS queries about services on this port, over UDP and TCP; 0 turns DNS off. DNS needs no token: "
         "anyone who can reach the port can look up the names, addresses and ports of live hosts."_s,
         number(0, 65535, of(&Options::dnsPort))},
        {"Discovery"_L1, "dns-domain"_L1, "NAME"_L1, u"Domain of all services."_s, domain()},

        {"Storage"_L1, "max-storage"_L1, "SIZE"_L1,
         u"Maximum size of the stored data; further writes are refused. 0 is half of the memory."_s,
         size(0, 1024 * gibi, of(&Options::maxStorage))},
        {"Storage"_L1, "history-size"_L1, "SIZE"_L1, u"How much overwritten and deleted data to keep."_s,
         size(0, 1024 * gibi, of(&Options::historyBytes))},

        {"Backups"_L1, "backup-dir"_L1, "FOLDER"_L1,
         u"Write verified copies of the data file to this folder. Several nodes can share it. By default, the node "
         "makes no backups."_s,
         folderPath(&Options::backupDir)},
        {"Backups"_L1, "backup-every"_L1, "TIME"_L1, u"Time between two backups, such as 90s, 30m, 6h or 1d."_s,
         duration(&Options::backupEverySeconds)},
        {"Backups"_L1, "backup-keep"_L1, "N"_L1, u"Number of its own backups that the node keeps."_s,
         number(1, 100'000, of(&Options::backupKeep))},

        {"Limits"_L1, "threads"_L1, "N"_L1, u"Number of HTTP worker threads; 0 is one per processor core."_s,
         number(0, 1024, of(&Options::threads))},
        {"Limits"_L1, "max-head"_L1, "SIZE"_L1, u"Maximum size of the request line and the headers together."_s,
         size(256, mebi, of(&HttpLimits::maxHead))},
        {"Limits"_L1, "max-body"_L1, "SIZE"_L1,
         u"Maximum size of a configuration file, or of the compact JSON of a document without one."_s,
         size(1, gibi, of(&HttpLimits::maxBody))},
        {"Limits"_L1, "max-depth"_L1, "N"_L1, u"Maximum nesting depth of a request's JSON."_s,
         number(1, 1000, of(&HttpLimits::maxDepth))},
        {"Limits"_L1, "request-timeout"_L1, "SECONDS"_L1,
         u"Maximum time to send a request, and to read a response without progress."_s,
         seconds(1, 3600, of(&HttpLimits::requestTimeoutMs))},
        {"Limits"_L1, "idle-timeout"_L1, "SECONDS"_L1, u"Close a connection after this time without a request."_s,
         seconds(1, 86'400, of(&HttpLimits::idleTimeoutMs))},
        {"Limits"_L1, "max-connections"_L1, "N"_L1, u"Maximum number of connections; 0 chooses it by the memory."_s,
         number(0, 1'000'000, of(&HttpLimits::maxConnections))},
        {"Limits"_L1, "max-input-buffered"_L1, "SIZE"_L1,
         u"Maximum memory for unfinished requests of all connections."_s,
         size(64 * kibi, 1024 * gibi, of(&HttpLimits::maxInputBuffered))},
        {"Limits"_L1, "max-output-buffered"_L1, "SIZE"_L1,
         u"Maximum memory for responses that clients have not read yet."_s,
         size(64 * kibi, 1024 * gibi, of(&HttpLimits::maxOutputBuffered))},

        {"Logging"_L1, "log-format"_L1, "FORMAT"_L1, u"text or json; one line per event, on standard error."_s,
         choice(&Options::logFormat, {{u"text"_s, LogFormat::Text}, {u"json"_s, LogFormat::Json}})},
        {"Logging"_L1, "audit-log"_L1, "FILE"_L1,
         u"Append a JSON line for each write, refusal and bulk read to this file; - is standard error. By default, "
         "there is no audit log."_s,
         filePath(&Options::auditLog)},
        {"Logging"_L1, "log-level"_L1, "LEVEL"_L1, u"Minimum severity to log: debug, info, warning or error."_s,
         choice(&Options::logLevel,
                {{u"debug"_s, Level::Debug},
                 {u"info"_s, Level::Info},
                 {u"warning"_s, Level::Warning},
                 {u"error"_s, Level::Error}})},

        {"Other"_L1, "dev"_L1, ""_L1,
         u"Run a throwaway node for development and tests, on 127.0.0.1:6553 or another --port. It needs no token, has "
         "secrets, and keeps its data only in memory."_s,
         plainSwitch(&Options::isDev), Optional, Scope::CommandLine},
        {"Other"_L1, "config"_L1, "FILE"_L1, u"Read settings from this INI file."_s, settingsFilePath(), Optional,
         Scope::NotInFile},
        {"Other"_L1, "check"_L1, ""_L1,
         u"Check the settings, keys, certificate, data file and backup folder. Changes nothing; the node may be "
         "running."_s,
         actionSwitch(Action::Check), Optional, Scope::CommandLine},
        {"Other"_L1, "restore"_L1, "BACKUP"_L1,
         u"Create the data file from a backup after the loss of all disks, and exit. An existing data file is never "
         "overwritten."_s,
         actionWithFile(Action::Restore, &Options::backupToRestore), Optional, Scope::CommandLine},
        {"Other"_L1, "new-cluster-key"_L1, "FILE"_L1,
         u"Create a file with a new cluster key. An existing file is never overwritten."_s,
         actionWithFile(Action::CreateClusterKey, &Options::newKeyFile), Optional, Scope::CommandLine},
        {"Other"_L1, "new-secrets-key"_L1, "FILE"_L1,
         u"Create a file with a new secrets key. An existing file is never overwritten."_s,
         actionWithFile(Action::CreateSecretsKey, &Options::newKeyFile), Optional, Scope::CommandLine},
        {"Other"_L1, "admin-token"_L1, ""_L1,
         u"Print the administrator's token, which is derived from the first key of --cluster-key-file."_s,
         actionSwitch(Action::ShowAdminToken), Optional, Scope::CommandLine},
        {"Other"_L1, "help"_L1, ""_L1, u"Print this help."_s, actionSwitch(Action::ShowHelp), Optional,
         Scope::CommandLine},
        {"Other"_L1, "version"_L1, ""_L1, u"Print the version."_s, actionSwitch(Action::ShowVersion), Optional,
         Scope::CommandLine},

        // Compat(preview): These three settings are still accepted.
        withoutEffect("fanout"_L1, "N"_L1, 100, u"each write is pushed to up to three nodes, which pass it on"_s),
        withoutEffect("max-clock-skew"_L1, "SECONDS"_L1, 86'400,
                      u"nodes agree on a time, and refuse no write for it"_s),
        withoutEffect("tombstone-grace"_L1, "HOURS"_L1, 87'600, u"all nodes remember deletions for 30 days"_s),
    };
    return table;
}

QString Setting::optionName() const
{
    return "--"_L1 + name;
}

QString Setting::variableName() const
{
    return "NESOI_"_L1 + QString(name).toUpper().replace(u'-', u'_');
}

} // namespace nesoi
