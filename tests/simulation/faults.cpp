// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "faults.h"

#include "random.h"

#include <QByteArrayList>

#include <algorithm>
#include <bit>

namespace nesoi::simulation
{

const std::array<FaultName, 24> faultNames{{
    {"loss", Fault::Loss},       {"duplicate", Fault::Duplicate}, {"reorder", Fault::Reorder},
    {"delay", Fault::Delay},     {"partition", Fault::Partition}, {"oneway", Fault::OneWay},
    {"crash", Fault::Crash},     {"restart", Fault::Restart},     {"backup", Fault::Backup},
    {"absence", Fault::Absence}, {"skew", Fault::Skew},           {"jump", Fault::Jump},
    {"join", Fault::Join},       {"leave", Fault::Leave},         {"wrongclock", Fault::WrongClock},
    {"disk", Fault::Disk},       {"replace", Fault::Replace},     {"blackout", Fault::Blackout},
    {"copy", Fault::Copy},       {"remove", Fault::Remove},       {"turnover", Fault::Turnover},
    {"tcp", Fault::BlockedTcp},  {"slowdisk", Fault::SlowDisk},   {"link", Fault::Link},
}};

std::optional<Faults> faultsFromText(QByteArrayView text)
{
    Faults faults;
    if (text == "none")
        return faults;
    for (const QByteArray &name : text.toByteArray().split(',')) {
        const auto found = std::ranges::find(faultNames, name, &FaultName::name);
        if (found != faultNames.end())
            faults |= found->fault;
        else if (name == "all")
            std::ranges::for_each(faultNames, [&faults](const FaultName &each) { faults |= each.fault; });
        else
            return {};
    }
    return faults;
}

QByteArray toText(Faults faults)
{
    QByteArrayList names;
    for (const FaultName &each : faultNames) {
        if (faults.testFlag(each.fault))
            names.append(each.name.toByteArray());
    }
    if (names.isEmpty())
        return "none";
    return names.size() == qsizetype(faultNames.size()) ? QByteArray("all") : names.join(',');
}

Faults chooseSwarm(quint64 seed)
{
    Random random(seed ^ 0x737761726d);
    Faults faults;
    for (const qint64 count = random.between(2, 4); std::popcount(faults.toInt()) < count;)
        faults |= faultNames.at(random.below(faultNames.size())).fault;
    return faults;
}

} // namespace nesoi::simulation
