// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "options.h"

#include "shell/connection/connection.h"

#include <QCoreApplication>

namespace nesoi
{

using namespace Qt::StringLiterals;

void Options::addTo(QCommandLineParser &parser)
{
    parser.setApplicationDescription(
        QCoreApplication::translate("main", "Console of Nesoi, the configuration and service discovery server."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addOption(
        {u"connect"_s,
         //: Help text of the option --connect.
         QCoreApplication::translate("main", "Connects to the cluster that these nodes belong to; one is enough."),
         //: Placeholder for the value of the option --connect.
         QCoreApplication::translate("main", "ADDRESS[,ADDRESS…]")});
    QCommandLineOption mirrored(u"rtl"_s);
    mirrored.setFlags(QCommandLineOption::HiddenFromHelp);
    parser.addOption(mirrored);
}

Result<Options, QString> Options::parse(const QCommandLineParser &parser)
{
    Options options;
    options.rightToLeft = parser.isSet(u"rtl"_s);
    if (!parser.positionalArguments().isEmpty()) {
        //: %1 is an unexpected argument on the command line.
        return QCoreApplication::translate("main", "Unexpected argument “%1”. See --help.")
            .arg(parser.positionalArguments().constFirst());
    }
    if (parser.isSet(u"connect"_s)) {
        const Result<QStringList, AddressError> addresses = parseAddresses(parser.values(u"connect"_s).join(u','));
        if (!addresses)
            return u"--connect: "_s + addresses.error().text;
        options.addresses = *addresses;
    }
    return options;
}

} // namespace nesoi
