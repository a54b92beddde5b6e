// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/collection/documentspage.h"

#include "client/catalog/collectionparser.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/clusterclient.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"

namespace nesoi
{

using namespace Qt::StringLiterals;

DocumentsPage::DocumentsPage(const PageContext &context, const ResourcePath &collection, const QString &prefix,
                             const ResourceForm::Maker &makeForm)
    : ListPage(context, collection, prefix)
    , m_delete(addListAction(prefix + u".delete"_s, u"remove"_s, WindowMenus::Menu::Edit))
    , m_editor(new ResourceEditor(m_context, this))
    , m_operations(new ResourceOperations(
          m_context, [this](const ResourcePath &path) { return has(path); }, *this))
{
    m_editor->views().setForm(makeForm);
    m_operations->setForm(makeForm);
    m_delete->setShortcut(QKeySequence::Delete);
    m_delete->setShortcutContext(Qt::WidgetShortcut); // In the text, Del deletes characters.
    using Menu = WindowMenus::Menu;
    using Edit = ResourceEditor::Action;
    m_entries += QList<PageEntry>{{Menu::File, m_editor->action(Edit::Save)},
                                  {Menu::Edit, m_editor->action(Edit::Discard)},
                                  {Menu::Edit, m_editor->action(Edit::Merge)},
                                  {Menu::View, m_editor->action(Edit::Reload)},
                                  {Menu::View, m_editor->action(Edit::ShowHistory)}};
    connect(&m_context.client, &ClusterClient::clusterLeft, m_editor, &ResourceEditor::close);
    connect(&m_context.client, &ClusterClient::changed, this, [this](const ChangeEvent &event) {
        if (event.path.kind() == m_collection.traits().member)
            read();
    });
    connect(m_delete, &QAction::triggered, this, [this] { m_operations->remove({*current()}); });
    connect(m_operations, &ResourceOperations::created, this,
            [this](const ResourcePath &path) { select(QString::fromLatin1(path.text())); });
    connect(m_operations, &ResourceOperations::deleted, this, [this] {
        m_editor->close();
        read();
    });
}

bool DocumentsPage::addRows(QTreeWidget &list, const QByteArray &collection)
{
    const auto members = parseCollection(collection);
    for (const CollectionMember &member : members.value_or(QList<CollectionMember>()))
        addRow(list, withoutIndent(member.text));
    return members.has_value();
}

std::optional<ResourcePath> DocumentsPage::showCurrent()
{
    const std::optional<ResourcePath> path = current();
    if (path)
        m_editor->open(*path);
    m_delete->setText(tr("De&lete…"));
    m_delete->setEnabled(path && m_context.client.mayWrite(*path));
    return m_editor->path();
}

} // namespace nesoi
