// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "runninginstance.h"

#include "../patience.h"

#include <QFile>

namespace nesoi
{

using namespace Qt::StringLiterals;

void RunningInstance::prepare()
{
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, qEnvironmentVariable("PATH"));
    for (const QString &name : {u"HOME"_s, u"XDG_CACHE_HOME"_s, u"XDG_CONFIG_HOME"_s})
        environment.insert(name, m_folder.path());
    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(m_folder.path());
}

RunningInstance::RunningInstance(const QString &command)
{
    prepare();
    m_process.start(u"sh"_s, {u"-c"_s, uR"(exec "$0" )"_s + command.section(u' ', 1), QStringLiteral(NESOI_CLIENT)});
}

RunningInstance::RunningInstance(quint16 port, const QString &host, const QStringList &options)
{
    prepare();
    const QString command = QStringLiteral("run --node http://127.0.0.1:%1 --app shop=shop.conf --on-change restart "
                                           "--srv shop/%2 --endpoint http=http://127.0.0.1:8080/");
    const QStringList ttl = options.contains(u"--ttl"_s) ? QStringList() : QStringList{u"--ttl"_s, u"300"_s};
    const QStringList program{u"--"_s, u"sh"_s, u"-c"_s, u"grep -q 2000 shop.conf && exit 3; exec sleep 900"_s};
    m_process.start(QStringLiteral(NESOI_CLIENT), command.arg(port).arg(host).split(u' ') + ttl + options + program);
}

RunningInstance::~RunningInstance()
{
    m_process.kill(); // This also ends its program.
    m_process.waitForFinished(testPatienceMs);
}

QByteArray RunningInstance::file() const
{
    QFile file(m_folder.filePath(u"shop.conf"_s));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace nesoi
