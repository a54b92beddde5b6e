// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/comparisonjob.h"

#include "client/jobs/background.h"
#include "client/jobs/exportparser.h"

#include <map>
#include <utility>

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr RequestLimits limits{.timeout = 60s, .maxResponseBytes = 512 << 20};

} // namespace

ComparisonJob::ComparisonJob(Sides sides, QObject *parent)
    : QObject(parent)
    , m_sides(std::move(sides))
{
}

void ComparisonJob::start()
{
    m_run = std::make_unique<QObject>();
    m_missing = 0;
    for (size_t i = 0; i < m_sides.size(); ++i) {
        const Side &side = m_sides.at(i);
        m_files.at(i) = side.file;
        if (!side.client)
            continue;
        const auto processResponse = [this, i](const ApiResponse &response) {
            if (!response.ok()) {
                stop();
                Q_EMIT failed(i, response.reason());
                return;
            }
            m_files.at(i) = response.body;
            compareIfComplete();
        };
        ++m_missing;
        side.client->send(side.request, m_run.get(), processResponse, limits).detach();
    }
}

void ComparisonJob::compareIfComplete()
{
    if (--m_missing > 0)
        return;
    const auto report = [this](Result result) {
        m_result = std::move(result);
        if (m_result.error.isEmpty())
            Q_EMIT finished();
        else
            Q_EMIT failed(m_result.invalidSide, m_result.error);
    };
    runInBackground(
        *m_run, [files = std::exchange(m_files, {})] { return compare(files); }, report);
}

ComparisonJob::Result ComparisonJob::compare(const Files &files)
{
    Result result;
    std::map<QByteArray, std::array<QByteArray, 2>> texts;
    for (size_t i = 0; i < files.size(); ++i) {
        const auto document = parseExportFile(files.at(i));
        if (!document)
            return {document.error(), i};
        result.hasGaps = result.hasGaps || document->hasGaps;
        for (const auto &[path, text] : document->resources)
            texts[path].at(i) = text;
    }
    for (const auto &[path, both] : texts) {
        if (both[0] == both[1]) {
            ++result.equalCount;
            continue;
        }
        Difference &difference = result.differences.emplace_back(Difference{path, both});
        if (const auto found = texts.find(path + "/schema"); found != texts.end() && path.startsWith("/app/")) {
            QByteArrayList schemas(found->second.begin(), found->second.end());
            schemas.removeAll(QByteArray());
            difference.schemas = '[' + schemas.join(',') + ']';
        }
    }
    return result;
}

} // namespace nesoi
