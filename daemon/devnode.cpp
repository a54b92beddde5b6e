// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "devnode.h"

#include "inmemory.h"

#include <QStringList>

namespace nesoi
{

using namespace Qt::StringLiterals;

Options defaultsOfDevNode()
{
    Options options;
    options.address = QHostAddress::LocalHost;
    options.port = 6553;
    options.dataFile = inMemoryFile;
    options.maxStorage = maxInMemoryBytes / 4; // The rest is for the history and SQLite's overhead.
    return options;
}

bool suitsDevNode(const Setting &setting)
{
    static const QStringList groups{u"Web-hooks"_s, u"Rollouts"_s, u"Discovery"_s, u"Limits"_s};
    static const QStringList names{u"dev"_s, u"address"_s, u"port"_s, u"log-format"_s, u"log-level"_s, u"ui"_s};
    return groups.contains(setting.group) || names.contains(setting.name);
}

ClusterKeys makeThrowawayKey()
{
    return *ClusterKeys::parse(ClusterKeys::newLine());
}

/// Each command has --node, because the user's context or NESOI_NODE may lead to production.
QString describeFirstSteps(const Endpoint &node, bool hasWebPage)
{
    const QString url = "http://"_L1 + node.toString();
    const QString quoted = url.contains(u'[') ? u"'%1'"_s.arg(url) : url; // For a shell, brackets are a pattern.
    return uR"(
A development node is ready at %1.
It needs no token, and loses all data when it stops. Try this in another terminal:

  echo hunter2 | nesoi --node %2 secret put demo
  echo 'password: nesoi-secret(demo)' | nesoi --node %2 put /app/demo/config --format yaml
  nesoi --node %2 run --app demo --env DEMO_ -- printenv DEMO_PASSWORD
  nesoi --node %2 status

)"_s.arg(url, quoted)
        + (hasWebPage ? u"Or open its web page: %1/ui/\n\n"_s.arg(url) : QString());
}

} // namespace nesoi
