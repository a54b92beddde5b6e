// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/applicationlist.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "editing/resource/statusdelegate.h"
#include "models/applicationmodel.h"
#include "shell/look/symbol.h"

#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

ApplicationList::ApplicationList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : ResourceList(client, catalog, *new ApplicationModel(catalog.applications(), &StatusWatch::of(client).report()),
                   symbol(u"applications"_s), u"application"_s, parent)
    , m_model(static_cast<ApplicationModel &>(model()))
{
    view().setItemDelegate(new StatusDelegate(drafts, StatusWatch::of(client), view()));
    setWidths(ApplicationModel::Name, {ApplicationModel::Updated});
    retranslate();
}

int ApplicationList::sourceRowOf(const ResourcePath &path) const
{
    return m_model.rowOf(path.name().toByteArray());
}

ResourceList::Texts ApplicationList::texts() const
{
    return {
        .name = tr("Applications"),
        .filter = tr("Filter by name"),
        .create = tr("New Application…"),
        .count = tr("%Ln application(s)", nullptr, m_model.rowCount()),
        .nothing = {tr("No applications yet"),
                    tr("An application has a name, and a configuration that its programs read and watch.")},
        .searched = tr("The filter searches only names. A name must contain all the words."),
        .reading = tr("Reading applications…"),
        .offline = tr("Applications appear as soon as a node can be reached."),
        .scope = "/app",
    };
}

} // namespace nesoi
