// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/comparisonjob.h"

#include "client/jobs/background.h"
#include "client/jobs/exportparser.h"
#include "client/jobs/partialexport.h"
#include "client/jobs/resourcetexts.h"

#include <set>
#include <utility>

namespace nesoi
{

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
        m_files.at(i) = {side.file};
        m_missing += side.client ? 1 : 0;
        if (side.application || side.pattern)
            readPart(i);
        else if (side.client)
            readExport(i);
    }
}

void ComparisonJob::readExport(size_t side)
{
    const Side &source = m_sides.at(side);
    const auto processResponse = [this, side, isAll = source.request == Side().request](const ApiResponse &response) {
        if (response.ok())
            receive(side, {response.body});
        else if (isAll && (response.status == 401 || response.status == 403))
            readPart(side);
        else
            fail(side, response.reason(), response.error && response.error->kind != NetworkError::Kind::TooLarge);
    };
    if (source.node)
        source.client->sendTo(*source.node, source.request, m_run.get(), processResponse, exportLimits).detach();
    else
        source.client->send(source.request, m_run.get(), processResponse, exportLimits).detach();
}

void ComparisonJob::readPart(size_t side)
{
    const Side &source = m_sides.at(side);
    auto *part = new PartialExport(*source.client, {source.application, source.pattern, source.node}, m_run.get());
    const auto finish = [this, side, part] {
        if (const QString failure = part->failure(); !failure.isEmpty())
            fail(side, failure);
        else
            receive(side, {part->document().print(), part->rules()});
    };
    connect(part, &PartialExport::finished, part, finish, Qt::QueuedConnection); // A failure deletes the sender.
}

void ComparisonJob::fail(size_t side, const QString &reason, bool isUnreachable)
{
    stop();
    Q_EMIT failed(side, reason, isUnreachable);
}

void ComparisonJob::receive(size_t side, File file)
{
    m_files.at(side) = std::move(file);
    if (--m_missing > 0)
        return;
    const auto report = [this](Result result) {
        m_result = std::move(result);
        if (m_result.error.isEmpty())
            Q_EMIT finished();
        else
            Q_EMIT failed(m_result.invalidSide, m_result.error, false);
    };
    runInBackground(
        *m_run, [sides = m_sides, files = std::exchange(m_files, {})] { return compare(sides, files); }, report);
}

ComparisonJob::Result ComparisonJob::compare(const Sides &sides, const Files &files)
{
    Result result;
    Texts texts;
    for (size_t i = 0; i < files.size(); ++i) {
        const auto document = parseExportFile(files.at(i).text);
        if (!document)
            return {document.error(), i};
        result.hasGaps = result.hasGaps || document->hasGaps;
        for (const auto &[path, text] : document->resources)
            texts[path].at(i) = text;
    }
    if (sides[0].pattern && sides[1].pattern)
        return comparePatterns(sides, files, texts);
    if (sides[0].application && sides[1].application) {
        result.differences << differenceBetween(texts, sides[0].application->text(), sides[1].application->text());
        result.differences.last().pair = {sides[0].application, sides[1].application};
        return result;
    }
    for (const auto &[path, both] : texts) {
        const std::optional<AccessRules> &rules = files.at(both[0].isNull() ? 0 : 1).rules;
        if (both[0] == both[1])
            ++result.equalCount;
        else if (rules && !rules->allows(Right::Read, path))
            result.hidden << path;
        else
            result.differences << differenceBetween(texts, path, path);
    }
    return result;
}

ComparisonJob::Result ComparisonJob::comparePatterns(const Sides &sides, const Files &files, const Texts &texts)
{
    std::set<QByteArray> stems;
    for (const auto &[text, both] : texts) {
        const auto path = ResourcePath::fromKnownRecordText(text);
        if (!path || path->kind() != ResourceKind::Application)
            continue;
        // A name that matches both patterns, such as "*" and "staging-*", belongs to the one that says more about it.
        const auto left = sides[0].pattern->stemOf(path->name());
        const auto right = sides[1].pattern->stemOf(path->name());
        if (left || right)
            stems.insert(left && (!right || left->size() <= right->size()) ? *left : *right);
    }
    Result result;
    for (const QByteArray &stem : stems) {
        const std::array pair{sides[0].pattern->pathWith(stem), sides[1].pattern->pathWith(stem)};
        const auto pathAt = [&pair](size_t side) { return pair.at(side) ? pair.at(side)->text() : QByteArray(); };
        Difference difference = differenceBetween(texts, pathAt(0), pathAt(1));
        difference.path = stem;
        difference.pair = pair;
        const size_t missing = difference.texts[0].isNull() ? 0 : 1;
        const std::optional<AccessRules> &rules = files.at(missing).rules;
        const bool bothExist = !difference.texts.at(missing).isNull();
        if (bothExist && renamedText(*pair[1], difference.texts[0]) == difference.texts[1])
            ++result.equalCount;
        else if (!bothExist && pair.at(missing) && rules && !rules->allows(Right::Read, pathAt(missing)))
            result.hidden << pathAt(1 - missing);
        else
            result.differences << difference;
    }
    return result;
}

ComparisonJob::Difference ComparisonJob::differenceBetween(const Texts &texts, const QByteArray &left,
                                                           const QByteArray &right)
{
    const auto textAt = [&texts](const QByteArray &path, size_t side) {
        const auto found = texts.find(path);
        return found == texts.end() ? QByteArray() : found->second.at(side);
    };
    Difference difference{left, {textAt(left, 0), textAt(right, 1)}};
    QByteArrayList schemas{textAt(left + "/schema", 0), textAt(right + "/schema", 1)};
    schemas.removeAll(QByteArray());
    if (!schemas.isEmpty() && (left.startsWith("/app/") || right.startsWith("/app/")))
        difference.schemas = '[' + schemas.join(',') + ']';
    return difference;
}

} // namespace nesoi
