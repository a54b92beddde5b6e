// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/savedconnections.h"

#include <QSettings>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView key{"connections"};

/// Values in the settings, in the order of Connection::Colour.
constexpr QLatin1StringView colourNames[]
    = {QLatin1StringView(""), QLatin1StringView("red"), QLatin1StringView("orange"), QLatin1StringView("green"),
       QLatin1StringView("blue")};

Connection::Colour colourNamed(const QString &name)
{
    const auto *const found = std::find(std::begin(colourNames), std::end(colourNames), name);
    return found == std::end(colourNames) ? Connection::Colour::None
                                          : static_cast<Connection::Colour>(found - std::begin(colourNames));
}

QList<Connection>::const_iterator find(const QList<Connection> &saved, const Connection &connection)
{
    const auto isSame = [&connection](const Connection &one) {
        return one.addresses == connection.addresses && (!connection.isMarked() || one.name == connection.name);
    };
    const auto hasAddresses = [&connection](const Connection &one) {
        return !connection.isMarked() && std::ranges::all_of(connection.addresses, [&one](const QString &address) {
            return one.addresses.contains(address);
        });
    };
    const auto same = std::ranges::find_if(saved, isSame);
    return same == saved.end() ? std::ranges::find_if(saved, hasAddresses) : same;
}

bool overlap(const QStringList &some, const QStringList &others)
{
    return std::ranges::any_of(some, [&others](const QString &one) { return others.contains(one); });
}

} // namespace

QList<Connection> savedConnections(QSettings &settings)
{
    QList<Connection> connections;
    const int count = settings.beginReadArray(key);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        const Connection connection{settings.value("name"_L1).toString(),
                                    settings.value("addresses"_L1).toStringList(),
                                    settings.value("lastUsed"_L1).toDateTime().toUTC(),
                                    colourNamed(settings.value("colour"_L1).toString()),
                                    settings.value("readOnly"_L1).toBool(),
                                    settings.value("members"_L1).toStringList(),
                                    settings.value("memberIds"_L1).toStringList(),
                                    settings.value("ca"_L1).toByteArray()};
        if (!connection.addresses.isEmpty()) // The file may have been edited by hand.
            connections << connection;
    }
    settings.endArray();
    std::stable_sort(connections.begin(), connections.end(),
                     [](const Connection &one, const Connection &other) { return one.lastUsed > other.lastUsed; });
    return connections;
}

void saveConnections(QSettings &settings, const QList<Connection> &connections)
{
    settings.remove(key); // Otherwise, the rest of a longer array would remain in the settings.
    settings.beginWriteArray(key, static_cast<int>(connections.size()));
    for (int i = 0; i < connections.size(); ++i) {
        settings.setArrayIndex(i);
        settings.setValue("name"_L1, connections[i].name);
        settings.setValue("addresses"_L1, connections[i].addresses);
        if (connections[i].lastUsed.isValid())
            settings.setValue("lastUsed"_L1, connections[i].lastUsed);
        if (connections[i].colour != Connection::Colour::None)
            settings.setValue("colour"_L1, colourNames[static_cast<size_t>(connections[i].colour)]);
        if (connections[i].isReadOnly)
            settings.setValue("readOnly"_L1, true);
        if (!connections[i].members.isEmpty())
            settings.setValue("members"_L1, connections[i].members);
        if (!connections[i].memberIds.isEmpty())
            settings.setValue("memberIds"_L1, connections[i].memberIds);
        if (!connections[i].ca.isEmpty())
            settings.setValue("ca"_L1, connections[i].ca);
    }
    settings.endArray();
}

Connection findSaved(const QList<Connection> &saved, const Connection &connection)
{
    const auto found = find(saved, connection);
    return found == saved.end() ? connection : *found;
}

std::optional<Connection> recognise(const QList<Connection> &saved, const Connection &chosen,
                                    const QStringList &members, const QStringList &memberIds)
{
    if (chosen.isMarked() && (chosen.memberIds.isEmpty() || overlap(chosen.memberIds, memberIds)))
        return std::nullopt;
    std::optional<Connection> found;
    for (const Connection &one : saved) {
        const bool isSame
            = one.memberIds.isEmpty() ? overlap(one.addresses, members) : overlap(one.memberIds, memberIds);
        if (isSame && one.isMarked() && (!found || (one.isReadOnly && !found->isReadOnly)))
            found = one;
    }
    return found;
}

void replaceConnection(QSettings &settings, const Connection &connection, const std::optional<Connection> &replacement)
{
    QList<Connection> saved = savedConnections(settings);
    const auto found = std::ranges::find_if(saved, [&connection](const Connection &one) {
        return one.addresses == connection.addresses && one.name == connection.name;
    });
    if (found == saved.end() || *found == replacement)
        return;
    if (replacement)
        *found = *replacement;
    else
        saved.erase(found);
    saveConnections(settings, saved);
}

Connection recordUse(QSettings &settings, const Connection &connection, const QDateTime &now)
{
    QList<Connection> connections = savedConnections(settings);
    Connection used = connection;
    if (const auto found = find(connections, connection); found != connections.cend()) {
        used = *found;
        connections.erase(found);
    }
    used.lastUsed = now;
    connections.prepend(used);
    saveConnections(settings, connections);
    return used;
}

} // namespace nesoi
