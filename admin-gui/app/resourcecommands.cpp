// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/resourcecommands.h"

#include "client/catalog/catalog.h"
#include "editing/places.h"
#include "models/hookmodel.h"
#include "shell/look/symbol.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringBuilder>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Prefix of the command ids of members. Ids of resources are their paths, which begin with "/".
constexpr auto memberPrefix = "member/"_L1;

Place placeOfCommand(const QString &id)
{
    if (id.startsWith(memberPrefix))
        return placeOfMember(id.sliced(memberPrefix.size()).toLatin1());
    const auto path = ResourcePath::parse(id.toLatin1());
    return path ? placeOf(*path) : Place{};
}

} // namespace

/// Commands for one kind of resource. The list is cached until such a resource is added or removed, or the language
/// changes.
class ResourceCommands : public CommandSource
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ResourceCommands)

public:
    using Open = std::function<void(const Place &)>;
    using Make = std::function<QList<Command>()>;

    ResourceCommands(Make make, Open open)
        : m_make(std::move(make))
        , m_open(std::move(open))
    {
    }

    void invalidateOn(const auto &sender, auto signal)
    {
        QObject::connect(&sender, signal, &m_receiver, [this] {
            m_isFresh = false;
            m_list.clear();
        });
    }
    [[nodiscard]] QList<Command> commands() const override
    {
        if (const QLocale language; std::exchange(m_language, language) != language || !m_isFresh)
            m_list = m_make();
        m_isFresh = true;
        return m_list;
    }
    void run(const QString &id) override { m_open(placeOfCommand(id)); }

private:
    QObject m_receiver;
    Make m_make;
    Open m_open;
    mutable QList<Command> m_list;
    mutable QLocale m_language; ///< Language of m_list.
    mutable bool m_isFresh = false;
};

std::optional<Place> placeOfUnlistedPath(const QString &text)
{
    if (text.startsWith("/cluster/members/"_L1))
        return placeOfMember(text.section(u'/', 3).toLatin1());
    const Place place = text.startsWith(u'/') ? placeOfCommand(text) : Place{};
    const bool isUnlisted
        = place.page == pageId::tokens || place.page == pageId::policies || place.page == pageId::secrets;
    return isUnlisted ? std::optional(place) : std::nullopt;
}

std::vector<std::unique_ptr<CommandSource>> makeResourceCommands(const Catalog &catalog, const ClusterClient &client,
                                                                 const std::function<void(const Place &)> &open)
{
    std::vector<std::unique_ptr<CommandSource>> sources;
    const auto add = [&](const TableSignals &table, const ResourceCommands::Make &make) {
        auto source = std::make_unique<ResourceCommands>(make, open);
        source->invalidateOn(table, &TableSignals::inserted);
        source->invalidateOn(table, &TableSignals::removed);
        sources.push_back(std::move(source));
    };
    const auto text = [](QByteArrayView name) { return QString::fromLatin1(name); };
    add(catalog.applications(), [&catalog, text] {
        const QIcon icon = symbol(pageId::applications);
        const QString kind = ResourceCommands::tr("Application");
        QList<Command> list;
        list.reserve(catalog.applications().size());
        for (const ApplicationRow &row : catalog.applications().rows())
            list << Command{"/app/"_L1 % QLatin1StringView(row.name), text(row.name), kind, icon};
        return list;
    });
    add(catalog.services(), [&catalog, text] {
        const QIcon icon = symbol(pageId::services);
        const QString kind = ResourceCommands::tr("Service");
        QList<Command> list;
        list.reserve(catalog.services().size());
        for (const ServiceRow &row : catalog.services().rows())
            list << Command{"/srv/"_L1 % QLatin1StringView(row.name), text(row.name), kind, icon};
        return list;
    });
    add(catalog.hosts(), [&catalog, text] {
        const QIcon icon = symbol(pageId::services);
        QList<Command> list;
        list.reserve(catalog.hosts().size());
        QByteArrayView service;
        QString prefix;
        QString kind; // All hosts of a service share this text. They are consecutive rows.
        for (const HostRow &row : catalog.hosts().rows()) {
            if (row.service != service || kind.isNull()) {
                service = row.service;
                prefix = u"/srv/%1/"_s.arg(text(service));
                //: %1 is the name of a service.
                kind = ResourceCommands::tr("Host of %1").arg(text(service));
            }
            list << Command{prefix % QLatin1StringView(row.name), text(row.name), kind, icon};
        }
        return list;
    });
    add(catalog.hooks(), [&catalog, text] {
        const QIcon icon = symbol(pageId::webHooks);
        QList<Command> list;
        list.reserve(catalog.hooks().size());
        for (const HookRow &row : catalog.hooks().rows()) {
            const ResourcePath path = row.resourcePath();
            //: %1 is the name of an application or a service.
            list << Command{text(row.path), text(path.name()),
                            ResourceCommands::tr("Web-hook of %1").arg(HookModel::subjectText(row).section(u'/', 2)),
                            icon};
        }
        return list;
    });

    auto members = std::make_unique<ResourceCommands>(
        [&client] {
            const QIcon icon = symbol(pageId::members);
            QList<Command> list;
            for (const MemberStatus &member : client.status().members)
                list << Command{memberPrefix + QString::fromLatin1(member.id), member.address,
                                ResourceCommands::tr("Node"), icon};
            return list;
        },
        open);
    members->invalidateOn(client, &ClusterClient::statusRead);
    members->invalidateOn(client, &ClusterClient::stateChanged);
    sources.push_back(std::move(members));
    return sources;
}

} // namespace nesoi
