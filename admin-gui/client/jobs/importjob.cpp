// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/importjob.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/exportparser.h"
#include "client/jobs/resourcetexts.h"
#include "resource/document.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns why nodes would refuse the resource, as a sentence for the user. Empty: they would accept it.
QString refusalReason(const ResourcePath &path, const QByteArray &text)
{
    const auto checked = parseDocument(path, text, storedLimits, {.currentSecret = "?"});
    return checked ? QString() : QString::fromUtf8(checked.error().detail);
}

} // namespace

ImportJob::ImportJob(ClusterClient &client, QByteArray file, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_file(std::move(file))
    , m_reader(client)
{
    connect(&m_reader, &RecordsReader::recordRead, this, &ImportJob::compare);
    connect(&m_reader, &RecordsReader::finished, this, &ImportJob::planned);
    connect(&m_reader, &RecordsReader::failed, this, &ImportJob::failed);
}

ImportJob::~ImportJob()
{
    if (m_thread)
        m_thread->wait();
}

void ImportJob::plan()
{
    if (m_thread)
        m_thread->wait();
    m_thread.reset(QThread::create([this] { m_content = parse(m_file); }));
    connect(m_thread.get(), &QThread::finished, this, &ImportJob::fileParsed);
    m_thread->start();
}

ImportJob::Content ImportJob::parse(const QByteArray &file)
{
    const auto document = parseExportFile(file);
    if (!document)
        return {document.error()};
    Content content;
    for (const auto &[path, written] : document->resources) {
        Item item{path};
        Detail detail{ResourcePath::fromKnownRecordText(path), written};
        item.reason = detail.path ? refusalReason(*detail.path, written)
                                  : tr("This is the path of no application, host or web-hook.");
        if (!item.reason.isEmpty())
            detail.path.reset();
        else if (auto text = storedText(detail.path->kind(), written))
            detail.text = *std::move(text);
        content.items.append(std::move(item));
        content.details.append(std::move(detail));
    }
    return content;
}

void ImportJob::fileParsed()
{
    if (!m_content.error.isEmpty()) {
        Q_EMIT failed(m_content.error);
        return;
    }
    m_items = std::exchange(m_content.items, {});
    m_details = std::exchange(m_content.details, {});
    QList<ResourcePath> paths;
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        m_byPath.insert(m_items.at(i).path, i);
        if (m_details.at(i).path)
            paths.append(*m_details.at(i).path);
    }
    m_reader.start(paths);
}

void ImportJob::compare(const ResourcePath &path, const QByteArray &current)
{
    const qsizetype index = m_byPath.value(path.text(), -1);
    Item &item = m_items[index];
    Detail &detail = m_details[index];
    const auto stored = current.isNull() ? std::nullopt : storedText(path.kind(), current);
    const bool needsSecret = path.kind() == ResourcePath::Kind::Hook && hasHiddenSecret(detail.text);
    if (needsSecret && !(stored && hasHiddenSecret(*stored)))
        item.reason
            = tr("Nodes do not show the secret of this web-hook. Write it in the file instead of “true”, or create the "
                 "web-hook yourself.");
    else if (stored && *stored == detail.text)
        item.action = Action::Unchanged;
    else
        item.action = stored ? Action::Replace : Action::Create;
    if (item.action == Action::Replace)
        detail.replaced = *stored;
    Q_EMIT progressed(m_reader.done(), m_reader.total());
}

void ImportJob::apply()
{
    m_current = -1;
    m_applied = 0;
    m_toApply = std::ranges::count_if(m_items, [this](const Item &item) { return isPending(item); });
    QMetaObject::invokeMethod(this, &ImportJob::next, Qt::QueuedConnection);
}

void ImportJob::cancel()
{
    m_reader.cancel();
    if (m_thread)
        m_thread->disconnect(this);
    if (!m_request.isActive())
        return;
    m_request.cancel();
    m_items[m_current].result = Result::Failed;
    m_items[m_current].reason = tr("It was cancelled; it may have been written or not.");
    Q_EMIT itemChanged(m_current);
    QMetaObject::invokeMethod(this, &ImportJob::finished, Qt::QueuedConnection);
}

qsizetype ImportJob::count(Action action) const
{
    return std::ranges::count(m_items, action, &Item::action);
}

qsizetype ImportJob::count(Result result) const
{
    return std::ranges::count_if(m_items, [=](const Item &item) {
        return item.result == result && (item.action == Action::Create || item.action == Action::Replace);
    });
}

bool ImportJob::isPending(const Item &item) const
{
    return item.result != Result::Done && (item.action == Action::Create || item.action == Action::Replace);
}

void ImportJob::next()
{
    do
        ++m_current;
    while (m_current < m_items.size() && !isPending(m_items.at(m_current)));
    if (m_current == m_items.size()) {
        Q_EMIT finished();
        return;
    }
    if (m_items.at(m_current).action == Action::Create) {
        create();
        return;
    }
    m_request = m_client.send(ApiRequest::get(*m_details.at(m_current).path), this,
                              [this](const ApiResponse &response) { replace(response); });
}

void ImportJob::create()
{
    const Detail &detail = m_details.at(m_current);
    m_request = m_client.send(makeWriteRequest(*detail.path, detail.text, {}), this,
                              [this](const ApiResponse &response) { written(response); });
}

void ImportJob::replace(const ApiResponse &read)
{
    const Detail &detail = m_details.at(m_current);
    const auto stored = read.ok() ? storedText(detail.path->kind(), read.body) : std::nullopt;
    if (!stored && !read.error)
        endItem(Result::Failed, tr("It has been deleted since the dry run."));
    else if (!stored)
        written(read);
    else if (*stored != detail.replaced)
        endItem(Result::Failed, tr("It has been changed since the dry run."));
    else
        m_request = m_client.send(makeWriteRequest(*detail.path, detail.text, read.etag), this,
                                  [this](const ApiResponse &response) { written(response); });
}

void ImportJob::written(const ApiResponse &response)
{
    if (response.ok()) {
        endItem(Result::Done);
    } else if (response.status == 412) {
        endItem(Result::Failed, tr("It has been changed since the dry run."));
    } else if (response.error) { // The connection is lost: the user can call apply() again for the rest.
        m_items[m_current].result = Result::Failed;
        m_items[m_current].reason = response.reason();
        Q_EMIT itemChanged(m_current);
        Q_EMIT finished();
    } else {
        endItem(Result::Failed, response.reason());
    }
}

void ImportJob::endItem(Result result, const QString &reason)
{
    m_items[m_current].result = result;
    m_items[m_current].reason = reason;
    Q_EMIT itemChanged(m_current);
    Q_EMIT progressed(++m_applied, m_toApply);
    next();
}

} // namespace nesoi
