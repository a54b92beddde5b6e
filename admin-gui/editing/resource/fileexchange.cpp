// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/fileexchange.h"

#include "client/jobs/background.h"
#include "client/jobs/exportjob.h"
#include "client/jobs/exportparser.h"
#include "client/transport/clusterclient.h"
#include "common/api/signin/contextfile.h"
#include "editing/resource/importplan.h"
#include "shell/banner/bannerstack.h"

#include <QDate>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QLocale>
#include <QMetaMethod>
#include <QSaveFile>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr qint64 maxUncheckedBytes = 512LL << 20; // A larger file is only read if it begins like an export.
constexpr qint64 exportHeadBytes = 4096;
constexpr qint64 maxConfigurationBytes = 16 << 20;
constexpr qsizetype exportProgressStep = 200; // A new banner for each resource would cost more than the export.

/// What a file to import has turned out to be.
struct ImportedFile {
    std::optional<Plan> plan{};
    QString error{}; ///< Why there is no plan.
    QByteArray configuration{}; ///< The content, unless it is an export, a damaged one or a backup.
};

ImportedFile readImportedFile(const QString &file)
{
    const Result<QByteArray, QString> content = readFile(file);
    if (!content)
        return {.error = content.error()};
    const auto document = parseExportFile(*content);
    if (document)
        return {.plan = ImportPlan::of(*document)};
    const bool isConfiguration = content->size() <= maxConfigurationBytes && !content->startsWith("SQLite format 3")
        && !QByteArray(*content).replace('\0', "").contains("\"nesoi_export\""); // UTF-16 has the zeros.
    return {.error = document.error(), .configuration = isConfiguration ? *content : QByteArray()};
}

} // namespace

Result<QByteArray, QString> readFile(const QString &file)
{
    if (QFileInfo(file).isDir())
        return FileExchange::tr(
            "This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.");
    QFile read(file);
    if (!read.open(QIODevice::ReadOnly))
        return read.errorString();
    if (read.size() > maxUncheckedBytes && !read.peek(exportHeadBytes).contains("\"nesoi_export\""))
        return FileExchange::tr("The file is too large to be a Nesoi export.");
    QByteArray content = read.readAll();
    if (asStd(content).size() <= ContextFile::maxBytes && ContextFile::parse(asStd(content))) // It may have a token.
        return FileExchange::tr("This is a context file. Choose “Import a Context File” in the File menu.");
    return content;
}

std::optional<QString> writePrivateFile(const QString &file, const QByteArray &content)
{
    QSaveFile saved(file);
    if (!saved.open(QIODevice::WriteOnly))
        return saved.errorString();
    saved.setPermissions(QFile::ReadOwner | QFile::WriteOwner); // Some file systems have none.
    return saved.write(content) == content.size() && saved.commit() ? std::nullopt : std::optional(saved.errorString());
}

FileExchange::FileExchange(PageContext &context, QWidget &widget)
    : QObject(&widget)
    , m_context(context)
    , m_widget(widget)
{
}

void FileExchange::askToExport(const QList<ResourcePath> &paths)
{
    if (paths.isEmpty())
        return;
    auto *dialog = new QFileDialog(&m_widget, tr("Export"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    //: Kind of file.
    dialog->setNameFilters({tr("JSON (*.json)")});
    dialog->setDefaultSuffix(u"json"_s);
    const QString name = paths.size() == 1 ? QString::fromLatin1(paths.first().name())
                                           : u"nesoi-"_s + QDate::currentDate().toString(Qt::ISODate);
    dialog->selectFile(name + u".json"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this, paths](const QString &file) { exportTo(file, paths); });
    dialog->open();
}

void FileExchange::askToImport()
{
    auto *dialog = new QFileDialog(&m_widget, tr("Import"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    //: Kinds of files.
    dialog->setNameFilters({tr("All files (*)"), tr("JSON (*.json)")});
    connect(dialog, &QFileDialog::fileSelected, this, &FileExchange::importFrom);
    dialog->open();
}

void FileExchange::exportTo(const QString &file, const QList<ResourcePath> &paths)
{
    auto *job = new ExportJob(m_context.client, paths, this);
    connect(job, &ExportJob::progressed, this, [this, job, total = paths.size()](qsizetype done) {
        if (done % exportProgressStep != 1)
            return;
        const QLocale locale;
        //: Progress: how many of how many resources.
        const QString progress = tr("%1 of %2", "Progress").arg(locale.toString(done), locale.toString(total));
        m_context.banners.post({.text = tr("Exporting…"),
                                .reason = progress,
                                .actions = {{tr("Cancel"), [job] { delete job; }}},
                                .key = u"export"_s,
                                .dismissible = false});
    });
    connect(job, &ExportJob::finished, this, [this, job, file] {
        job->deleteLater();
        m_context.banners.remove(u"export"_s);
        save(file, *job);
    });
}

void FileExchange::save(const QString &file, const ExportJob &job)
{
    if (!job.failure().isEmpty())
        return fail(tr("Nothing was exported"), job.failure());
    if (const auto error = writePrivateFile(file, job.document().print()))
        //: %1: name of a file.
        return fail(tr("%1 could not be written").arg(file), *error);
    const int count = static_cast<int>(job.document().resources.size());
    Banner banner = Banner::done(tr("%Ln resource(s) were exported", nullptr, count), {}, 8s);
    banner.reason = file;
    if (!job.leftOut().isEmpty()) {
        banner.severity = Banner::Severity::Warning;
        banner.lifetime = {};
        //: %1: name of a file. %2: a list of paths.
        banner.reason = tr("%1 omits resources that were deleted during the export, or that your token does not have "
                           "permission to read: %2")
                            .arg(file, ImportPlan::shortList(job.leftOut()));
    }
    m_context.banners.post(banner);
}

void FileExchange::importFrom(const QString &file)
{
    //: %1: name of a file.
    m_context.banners.post({.text = tr("Reading %1…").arg(file), .key = u"import"_s, .dismissible = false});
    const auto show = [this, file](ImportedFile imported) {
        m_context.banners.remove(u"import"_s);
        const QString name = QFileInfo(file).fileName();
        if (imported.plan) {
            //: %1: name of a file.
            imported.plan->title = tr("Import %1").arg(name);
            //: %1: name of a file.
            imported.plan->doneText
                = [name](int n) { return tr("%Ln resource(s) imported from %1", nullptr, n).arg(name); };
            review(PlanTarget::of(m_context), *std::move(imported.plan), m_widget);
        } else if (!imported.configuration.isEmpty()
                   && isSignalConnected(QMetaMethod::fromSignal(&FileExchange::configurationChosen))) {
            Q_EMIT configurationChosen(name, imported.configuration);
        } else {
            //: %1: name of a file.
            fail(tr("%1 could not be read").arg(file), imported.error);
        }
    };
    runInBackground(
        *this, [file] { return readImportedFile(file); }, show);
}

void FileExchange::fail(const QString &text, const QString &reason)
{
    m_context.banners.post(Banner::failed(text, reason));
}

} // namespace nesoi
