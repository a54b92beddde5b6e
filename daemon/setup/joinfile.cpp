// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/joinfile.h"

#include "access/clusterkeys.h"
#include "common/api/signin/contextfile.h"
#include "http/textfile.h"
#include "settingsfile.h"

#include <QMap>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// The error is a phrase.
Result<JoinFile, QString> parseJoinFile(const QByteArray &text)
{
    QString settings; // Its lines keep their numbers.
    QByteArray pem;
    bool isInBlock = false;
    const QStringList lines = QString::fromUtf8(text).split(u'\n');
    for (const QString &untrimmed : lines) {
        const QString line = untrimmed.trimmed();
        isInBlock = isInBlock || line.startsWith("-----BEGIN "_L1);
        if (!isInBlock)
            settings += line.section(u'#', 0, 0);
        else if (!line.isEmpty())
            pem += line.toUtf8() + '\n';
        settings += u'\n';
        isInBlock = isInBlock && !line.startsWith("-----END "_L1);
    }

    const QString wrongLine = u"line %1 must set nodes, cluster-key or secrets-key"_s;
    const auto entries = parseSettingsFile(settings);
    if (!entries)
        return wrongLine.arg(entries.error());
    QMap<QString, QStringList> values{{u"nodes"_s, {}}, {u"cluster-key"_s, {}}, {u"secrets-key"_s, {}}};
    for (const SettingsEntry &entry : *entries) {
        if (!values.contains(entry.key))
            return wrongLine.arg(entry.line);
        values[entry.key] << entry.values;
    }
    const auto nodes = parseNodeList(values[u"nodes"_s].join(u','));
    if (!nodes)
        return u"nodes must be %1"_s.arg(allowedNodeLists);
    const auto keyText = [&values](const QString &key) { return values[key].join(u'\n').toUtf8().append('\n'); };
    for (const QString &key : {u"cluster-key"_s, u"secrets-key"_s}) {
        if (!ClusterKeys::parse(keyText(key)))
            return u"%1 is missing or damaged"_s.arg(key);
    }
    if (pem.count("-----BEGIN ") > 2)
        return u"it must have only one CA"_s;
    const auto authority = Authority::parse(pem);
    if (!authority)
        return authority.error();
    return JoinFile{*nodes, keyText(u"cluster-key"_s), keyText(u"secrets-key"_s), *authority};
}

} // namespace

Result<JoinFile, QString> JoinFile::create(const NodeList &nodes)
{
    const auto created = Authority::create();
    if (!created)
        return u"The CA cannot be created: %1."_s.arg(created.error());
    return JoinFile{nodes, ClusterKeys::newLine(), ClusterKeys::newLine(), *created};
}

Result<JoinFile, QString> JoinFile::read(const QString &path)
{
    const auto text = readTextFile(path);
    auto file = text ? parseJoinFile(*text) : text.error();
    if (!file)
        return u"%1 cannot be used: %2. --join needs the file nesoi.join that --init has written."_s.arg(path,
                                                                                                         file.error());
    return file;
}

QByteArray JoinFile::print() const
{
    return "# This file holds all keys of a Nesoi cluster. Store it apart from the backups, and delete its copies.\n"
           "# To add a node, run: sudo nesoid --join FILE\n"
           "# After the rotation of a key, update its line here.\n\nnodes = "
        + printNodeList(nodes).toLatin1() + "\ncluster-key = " + clusterKeys.trimmed().replace('\n', ", ")
        + "\nsecrets-key = " + secretsKeys.trimmed().replace('\n', ", ") + "\n\n# The certificate authority\n"
        + authority.certificate + authority.key;
}

QByteArray JoinFile::printContext() const
{
    ContextFile context{.certificates = authority.certificate.toStdString()};
    if (const auto keys = ClusterKeys::parse(clusterKeys))
        context.token = keys->adminTokens().constFirst().toStdString();
    for (const ListedNode &node : nodes)
        context.nodes.push_back("https://" + node.toString().toStdString());
    return QByteArray::fromStdString(context.print());
}

} // namespace nesoi
