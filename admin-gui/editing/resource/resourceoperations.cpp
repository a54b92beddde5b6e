// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceoperations.h"

#include "editing/plan/plan.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/drafts.h"
#include "editing/resource/renamedialog.h"
#include "shell/language/keeptranslated.h"

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxNameSize = 128;

QString nameOf(const ResourcePath &path)
{
    return QString::fromLatin1(path.name());
}

QString createTitle(ResourcePath::Kind kind, bool isCopy)
{
    switch (kind) {
    case ResourcePath::Kind::Application:
        return isCopy ? ResourceOperations::tr("Duplicate Application") : ResourceOperations::tr("New Application");
    case ResourcePath::Kind::Service:
        return ResourceOperations::tr("New Service");
    case ResourcePath::Kind::Host:
        return isCopy ? ResourceOperations::tr("Duplicate Host") : ResourceOperations::tr("New Host");
    case ResourcePath::Kind::Token:
        return ResourceOperations::tr("New Token");
    case ResourcePath::Kind::Policy:
        return ResourceOperations::tr("New Policy");
    default:
        return isCopy ? ResourceOperations::tr("Duplicate Web-hook") : ResourceOperations::tr("New Web-hook");
    }
}

/// Asks for the name of a new service. A service exists only while it has hosts, so the same dialog asks for its first
/// host.
void addServiceField(CreateDialog &dialog)
{
    auto *field = new NameField(
        ResourcePath::services(), [](const ResourcePath &) { return false; }, &dialog);
    field->setObjectName(u"service"_s);
    keepTranslated(*field, [field] { field->setLabel(ResourceOperations::tr("Name of the &service")); });
    dialog.addAbove(field);
    dialog.setCollection(std::nullopt);
    QObject::connect(field, &CheckedField::edited, &dialog, [field, &dialog] { dialog.setCollection(field->path()); });
    field->setFocus();
}

} // namespace

ResourceOperations::ResourceOperations(PageContext &context, NameField::Taken taken, QWidget &widget)
    : QObject(&widget)
    , m_context(context)
    , m_taken(std::move(taken))
    , m_widget(widget)
{
}

CreateDialog &ResourceOperations::create(const ResourcePath &collection, const QByteArray &content)
{
    return openCreateDialog(collection, false, content, {});
}

void ResourceOperations::duplicate(const ResourcePath &path, const QByteArray &content, const QByteArray &schema)
{
    openCreateDialog(path.collection(), true, content, unusedName(path)).setSchema(schema);
}

QString ResourceOperations::unusedName(const ResourcePath &path) const
{
    for (int number = 2;; ++number) {
        const QString suffix = u"-%1"_s.arg(number);
        QString name = nameOf(path).left(maxNameSize - suffix.size()) + suffix;
        if (!m_taken(*path.collection().member(name.toLatin1())))
            return name;
    }
}

CreateDialog &ResourceOperations::openCreateDialog(const ResourcePath &collection, bool isCopy,
                                                   const QByteArray &content, const QString &name)
{
    const ResourcePath::Kind kind = collection.member("name")->kind();
    const bool isOfNewService = kind == ResourcePath::Kind::Service;
    const ResourcePath members = isOfNewService ? *collection.member("name") : collection;
    const CreateDialog::Texts texts{
        .title = [kind, isCopy] { return createTitle(kind, isCopy); },
        //: Label of a field, in a dialog that also asks for the name of the service.
        .name = [isOfNewService] { return isOfNewService ? tr("Its first &host") : tr("&Name"); },
    };
    auto *dialog = new CreateDialog(m_context, members, content, texts, m_taken, &m_widget);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (m_makeForm)
        dialog->setForm(m_makeForm);
    dialog->name().setText(name);
    dialog->name().selectAll();
    if (isOfNewService)
        addServiceField(*dialog);
    connect(dialog, &CreateDialog::created, this, [this](const ResourcePath &path, const SendOutcome &outcome) {
        const Plan undo = undoPlan({{.path = path, .existed = false, .text = outcome.now.text}});
        reportWarnings(PlanTarget::of(m_context), outcome.warnings);
        //: %1: path of a resource.
        offerUndo(PlanTarget::of(m_context), tr("%1 was created").arg(QString::fromLatin1(path.text())), undo,
                  outcome.risk);
        Q_EMIT created(path);
    });
    dialog->open();
    return *dialog;
}

void ResourceOperations::rename(const ResourcePath &path)
{
    auto *dialog = new RenameDialog(path, m_taken, &m_widget);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog, path] {
        Plan plan = renamePlan(path, *dialog->newPath());
        plan.finished = [this, path, to = *dialog->newPath()](const PlanResult &items) {
            if (std::ranges::find(items, path, &PlanItem::path)->isDone())
                Q_EMIT renamed(path, to);
        };
        review(PlanTarget::of(m_context), plan, m_widget);
    });
    dialog->open();
}

void ResourceOperations::remove(const QList<ResourcePath> &paths)
{
    if (paths.isEmpty())
        return;
    Plan plan = deletePlan(paths, m_context.catalog);
    if (std::ranges::any_of(paths, [this](const ResourcePath &path) { return m_context.drafts.contains(path); }))
        plan.notes << tr("Your unsent changes are deleted as well. Undo cannot restore them.");
    plan.sending = [this, paths] { Q_EMIT deleting(paths); };
    plan.finished = [this](const PlanResult &items) {
        QList<ResourcePath> gone;
        for (const PlanItem &item : items) {
            if (item.isDone()) {
                m_context.drafts.remove(item.path);
                gone << item.path;
            }
        }
        if (!gone.isEmpty())
            Q_EMIT deleted(gone);
    };
    review(PlanTarget::of(m_context), plan, m_widget);
}

} // namespace nesoi
