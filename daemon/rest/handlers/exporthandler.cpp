// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"
#include "history/slicedexport.h"
#include "resource/pathfilter.h"
#include "rest/handlers/handlers.h"
#include "rest/streams/eventfilter.h"
#include "store/exportdocument.h"

#include <algorithm>

namespace nesoi
{

namespace
{

class ExportSource : public BodySource
{
public:
    ExportSource(ExportRecords records, SlicedExport printer)
        : m_records(std::move(records))
        , m_printer(std::move(printer))
    {
    }

    State read(QByteArray &part) override
    {
        constexpr int maxSteps = 2000; // Also limits the time for records that are not selected.
        for (int step = 0; step < maxSteps && part.size() < partSize; ++step) {
            if (m_printer.hasSlices()) {
                m_printer.addSlice(part);
                continue;
            }
            if (m_records.isEmpty()) {
                m_printer.finish(part);
                return State::Complete;
            }
            if (const RecordPointer record = m_records.takeFirst())
                m_printer.add(part, record);
        }
        return State::More;
    }

private:
    ExportRecords m_records;
    SlicedExport m_printer;
};

/// An export cannot have the web-hooks for prefixes, because released programs would refuse their paths.
ApiWarnings warnOfPrefixHooks(const Store &store, const std::vector<QByteArray> &paths)
{
    const auto wouldSelectThem = [](const QByteArray &path) {
        return path == "/" || path == "/app/" || path == "/web-hooks" || path.startsWith("/prefix-hooks");
    };
    if (!store.holds(ResourcePath::allPrefixHooks()) || std::ranges::none_of(paths, wouldSelectThem))
        return {};
    return {warningOf("prefix-hooks",
                      "An export does not contain the web-hooks for prefixes, which nesoi hook list shows. Only a "
                      "backup keeps them.")};
}

} // namespace

std::optional<Response> getExport(const ApiCall &call)
{
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    const SlicedExport printer(call.node.gossip.view()->cluster,
                               HybridTime::fromMicroseconds(call.node.liveness.now()).toUpdatedAt());
    const std::vector<QByteArray> paths = withAllBelow(std::move(filter->paths));
    const ExportRecords records(call.node.store, paths);
    Response response{.source = [records, printer] { return std::make_unique<ExportSource>(records, printer); }};
    response.addWarnings(warnOfPrefixHooks(call.node.store, paths));
    return response;
}

} // namespace nesoi
