// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/comparisonjob.h"

#include "client/jobs/exportparser.h"
#include "client/jobs/resourcetexts.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr RequestLimits limits{.timeout = 60s, .maxResponseBytes = 512 << 20};

/// Returns the text without members that nodes add. A file that was edited may have them.
QByteArray comparableText(const std::pair<const QByteArray, QByteArray> &resource)
{
    const auto path = ResourcePath::fromKnownRecordText(resource.first);
    const auto text = path ? storedText(path->kind(), resource.second) : std::nullopt;
    return text.value_or(resource.second);
}

} // namespace

ComparisonJob::ComparisonJob(Sides sides, QObject *parent)
    : QObject(parent)
    , m_sides(std::move(sides))
{
}

ComparisonJob::~ComparisonJob()
{
    if (m_thread)
        m_thread->wait();
}

void ComparisonJob::start()
{
    for (size_t i = 0; i < m_sides.size(); ++i) {
        const Side &side = m_sides.at(i);
        m_files.at(i) = side.file;
        if (!side.client)
            continue;
        const auto processResponse = [this, i](const ApiResponse &response) {
            if (!response.ok()) {
                m_requests = {};
                Q_EMIT failed(response.reason());
                return;
            }
            m_files.at(i) = response.body;
            compareIfComplete();
        };
        m_requests.at(i) = side.client->send(side.request, this, processResponse, limits);
    }
}

void ComparisonJob::compareIfComplete()
{
    if (std::ranges::any_of(m_requests, &RequestHandle::isActive))
        return;
    if (m_thread)
        m_thread->wait();
    const auto result = std::make_shared<Result>();
    m_thread.reset(QThread::create([result, files = std::exchange(m_files, {})] { *result = compare(files); }));
    connect(m_thread.get(), &QThread::finished, this, [this, result] {
        m_result = std::move(*result);
        if (m_result.error.isEmpty())
            Q_EMIT finished();
        else
            Q_EMIT failed(m_result.error);
    });
    m_thread->start();
}

ComparisonJob::Result ComparisonJob::compare(const Files &files)
{
    std::array<std::map<QByteArray, QByteArray>, 2> resources;
    for (size_t i = 0; i < files.size(); ++i) {
        auto document = parseExportFile(files.at(i));
        if (!document)
            return {document.error()};
        resources.at(i) = std::move(document->resources);
    }
    // Both are sorted by path.
    Result result;
    auto left = resources[0].cbegin();
    auto right = resources[1].cbegin();
    while (left != resources[0].cend() || right != resources[1].cend()) {
        const bool isLeft
            = right == resources[1].cend() || (left != resources[0].cend() && left->first <= right->first);
        const bool isRight
            = left == resources[0].cend() || (right != resources[1].cend() && right->first <= left->first);
        Difference difference{
            isLeft ? left->first : right->first,
            {isLeft ? comparableText(*left) : QByteArray(), isRight ? comparableText(*right) : QByteArray()}};
        if (difference.texts[0] == difference.texts[1])
            ++result.equalCount;
        else
            result.differences.append(std::move(difference));
        std::advance(left, isLeft ? 1 : 0);
        std::advance(right, isRight ? 1 : 0);
    }
    return result;
}

} // namespace nesoi
