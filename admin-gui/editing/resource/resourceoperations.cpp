// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceoperations.h"

#include "client/catalog/catalog.h"
#include "client/jobs/copyjob.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/deletedialog.h"
#include "editing/resource/drafts.h"
#include "editing/resource/renamedialog.h"
#include "editing/resource/resourcewriter.h"
#include "shell/banner/bannerstack.h"

#include <QEvent>
#include <QLocale>
#include <QMap>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr auto resultLifetime = 4s;
constexpr qsizetype maxNameSize = 128;

QString nameOf(const ResourcePath &path)
{
    return QString::fromLatin1(path.name());
}

Banner done(const QString &text)
{
    return Banner::done(text, u"done"_s, resultLifetime);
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
    default:
        return isCopy ? ResourceOperations::tr("Duplicate Web-hook") : ResourceOperations::tr("New Web-hook");
    }
}

/// Asks for the name of a new service. A service exists only while it has hosts, so the same dialog asks for its first
/// host.
class ServiceField : public NameField
{
public:
    explicit ServiceField(CreateDialog &dialog)
        : NameField(
            ResourcePath::services(), [](const ResourcePath &) { return false; }, &dialog)
    {
        setObjectName(u"service"_s);
        retranslate();
        dialog.addAbove(this);
        dialog.setCollection(std::nullopt);
        connect(this, &CheckedField::edited, &dialog, [this, &dialog] { dialog.setCollection(path()); });
        setFocus();
    }

protected:
    void changeEvent(QEvent *event) override
    {
        NameField::changeEvent(event);
        if (event->type() == QEvent::LanguageChange)
            retranslate();
    }

private:
    void retranslate() { setLabel(ResourceOperations::tr("Name of the &service")); }
};

} // namespace

ResourceOperations::ResourceOperations(PageContext &context, NameField::Taken taken, QWidget &widget)
    : QObject(&widget)
    , m_context(context)
    , m_taken(std::move(taken))
    , m_widget(widget)
{
}

// ---- Creating and renaming

CreateDialog &ResourceOperations::create(const ResourcePath &collection, const QByteArray &content)
{
    return openCreateDialog(collection, false, content, {});
}

void ResourceOperations::duplicate(const ResourcePath &path, const QByteArray &content)
{
    openCreateDialog(path.collection(), true, content, unusedName(path));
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
    auto *dialog = new CreateDialog(m_context.client, members, content, texts, m_taken, &m_widget);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (m_makeForm)
        dialog->setForm(m_makeForm);
    dialog->name().setText(name);
    dialog->name().selectAll();
    if (isOfNewService)
        new ServiceField(*dialog);
    connect(dialog, &CreateDialog::created, this, [this](const ResourcePath &path) {
        //: %1: name of a resource.
        m_context.banners.post(done(tr("%1 was created").arg(nameOf(path))));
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
        const QByteArray name = dialog->newPath()->name().toByteArray();
        auto *job = new CopyJob(m_context.client, CopyJob::Kind::Rename, path, name, this);
        connect(job, &CopyJob::finished, this, [this, job] {
            job->deleteLater();
            copyFinished(*job);
        });
        job->start();
    });
    dialog->open();
}

void ResourceOperations::copyFinished(const CopyJob &job)
{
    using Outcome = CopyJob::Outcome;
    const QString from = nameOf(job.from());
    if (job.outcome() == Outcome::Done) {
        //: %1: the old name of a resource, %2: the new one.
        m_context.banners.post(done(tr("%1 is now called %2").arg(from, nameOf(*job.to()))));
        Q_EMIT renamed(job.from(), *job.to());
    } else if (job.outcome() == Outcome::BothExist) {
        //: %1: the new name of a resource, %2: the old one.
        m_context.banners.post(
            Banner::failed(tr("%1 was created, but %2 is there as well").arg(nameOf(*job.to()), from), job.reason()));
    } else {
        m_context.banners.post(Banner::failed(tr("%1 was not renamed").arg(from), job.reason()));
    }
}

// ---- Deleting

qsizetype ResourceOperations::hooksOf(const QList<ResourcePath> &paths) const
{
    if (paths.first().kind() != ResourcePath::Kind::Application)
        return 0; // Web-hooks watch applications and services, not hosts.
    const SortedTable<HookRow> &hooks = m_context.catalog.hooks();
    qsizetype count = 0;
    for (const ResourcePath &path : paths) {
        const QByteArray prefix = path.hooks().text() + '/';
        for (qsizetype row = hooks.lowerBound({prefix}); row < hooks.size() && hooks.at(row).path.startsWith(prefix);
             ++row)
            ++count;
    }
    return count;
}

QStringList ResourceOperations::servicesEmptiedBy(const QList<ResourcePath> &paths) const
{
    QMap<QByteArray, qsizetype> hosts;
    for (const ResourcePath &path : paths) {
        if (path.kind() == ResourcePath::Kind::Host)
            ++hosts[path.collection().name().toByteArray()];
    }
    const SortedTable<ServiceRow> &services = m_context.catalog.services();
    QStringList names;
    for (auto service = hosts.cbegin(); service != hosts.cend(); ++service) {
        const qsizetype row = services.find(service.key());
        if (row >= 0 && services.at(row).hosts == service.value())
            names << QString::fromLatin1(service.key());
    }
    return names;
}

DeletionJob::ExpiredHosts ResourceOperations::expiredOf(const QList<ResourcePath> &paths) const
{
    const SortedTable<HostRow> &hosts = m_context.catalog.hosts();
    DeletionJob::ExpiredHosts expired;
    for (const ResourcePath &path : paths) {
        const bool isHost = path.kind() == ResourcePath::Kind::Host;
        const qsizetype row = isHost ? hosts.find({path.collection().name(), path.name()}) : -1;
        if (row >= 0 && !hosts.at(row).isAlive)
            expired.insert(path.text(), hosts.at(row).updatedAt);
    }
    return expired;
}

void ResourceOperations::remove(const QList<ResourcePath> &paths, const std::optional<ResourceSnapshot> &seen)
{
    if (paths.isEmpty())
        return;
    const DeletionJob::ExpiredHosts expired = expiredOf(paths);
    const DeleteDialog::Effects effects{
        .hooks = hooksOf(paths), .emptied = servicesEmptiedBy(paths), .keepsRevived = expired.size() == paths.size()};
    auto *dialog = new DeleteDialog(paths, effects, &m_widget);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, paths, seen, expired] {
        Q_EMIT deleting(paths);
        if (paths.size() == 1 && seen && expired.isEmpty())
            removeIfUnchanged(paths.first(), *seen);
        else
            removeAll(paths, expired);
    });
    dialog->open();
}

void ResourceOperations::removeIfUnchanged(const ResourcePath &path, const ResourceSnapshot &seen)
{
    auto *writer = new ResourceWriter(m_context.client, path, {}, seen, this);
    connect(writer, &ResourceWriter::finished, this, [this, writer](const WriteOutcome &outcome) {
        writer->deleteLater();
        if (outcome.kind == WriteOutcome::Kind::Written)
            removed({writer->path()});
        else if (outcome.kind == WriteOutcome::Kind::Conflict)
            showDeletionFailure(tr("It was changed elsewhere just now. Look at it again."), {});
        else
            showDeletionFailure(outcome.reason, {writer->path()});
    });
    writer->start();
}

void ResourceOperations::removeAll(const QList<ResourcePath> &paths, const DeletionJob::ExpiredHosts &expired)
{
    auto *job = new DeletionJob(m_context.client, paths, expired, this);
    connect(job, &DeletionJob::progressed, this, [this, job] { showProgress(*job); });
    connect(job, &DeletionJob::finished, this, [this, job, expired] {
        job->deleteLater();
        deletionFinished(*job, expired);
    });
    job->start();
}

void ResourceOperations::showProgress(DeletionJob &job)
{
    constexpr qsizetype minForProgress = 20; // Deleted too quickly to show the progress.
    if (job.total() <= minForProgress || job.done() == job.total())
        return;
    const QLocale locale;
    Banner banner;
    //: Shown while resources are being deleted.
    banner.text = tr("Deleting…");
    //: Progress: how many of how many resources.
    banner.reason = tr("%1 of %2", "Progress").arg(locale.toString(job.done()), locale.toString(job.total()));
    //: Button: stops deleting. Resources that were not deleted yet are kept.
    banner.actions = {{tr("Stop"), [&job] { job.cancel(); }, false}};
    banner.key = u"deletion"_s;
    banner.dismissible = false;
    m_context.banners.post(banner);
}

void ResourceOperations::deletionFinished(const DeletionJob &job, const DeletionJob::ExpiredHosts &expired)
{
    m_context.banners.remove(u"deletion"_s);
    if (!job.deleted().isEmpty())
        removed(job.deleted());
    QList<ResourcePath> left;
    for (const DeletionJob::Failure &failure : job.failures())
        left << failure.path;
    if (!left.isEmpty())
        showDeletionFailure(job.failures().first().reason, left, expired);
    if (job.revived() > 0)
        m_context.banners.post(Banner::done(
            tr("%Ln host(s) came back and were kept", nullptr, static_cast<int>(job.revived())), u"kept"_s, 8s));
}

void ResourceOperations::removed(const QList<ResourcePath> &paths)
{
    const int count = static_cast<int>(paths.size());
    //: %1: name of a resource.
    m_context.banners.post(done(count == 1 ? tr("%1 was deleted").arg(nameOf(paths.first()))
                                           //: Number of applications, hosts or web-hooks.
                                           : tr("%Ln resource(s) deleted", nullptr, count)));
    for (const ResourcePath &path : paths)
        m_context.drafts.remove(path);
    Q_EMIT deleted(paths);
}

void ResourceOperations::showDeletionFailure(const QString &reason, const QList<ResourcePath> &left,
                                             const DeletionJob::ExpiredHosts &expired)
{
    if (m_context.client.status().self.isEmpty())
        return; // The client has left the cluster. A retry would delete resources of the next one.
    const int count = std::max(1, static_cast<int>(left.size()));
    //: Number of applications, hosts or web-hooks.
    Banner banner = Banner::failed(tr("%Ln could not be deleted", nullptr, count), reason);
    if (!left.isEmpty())
        banner.actions = {{tr("Retry"), [this, left, expired] { removeAll(left, expired); }}};
    m_context.banners.post(banner);
}

} // namespace nesoi
