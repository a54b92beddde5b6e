// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/rolloutparthandler.h"

#include "rest/handlers/readhandler.h"
#include "rest/nodecontext.h"
#include "rollout/rolloutservice.h"
#include "status/statusservice.h"
#include "store/hash128.h"
#include "store/recordfields.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr QByteArrayView rolloutTagHeader = "Nesoi-Rollout-Tag";

/// Returns the same tag on all nodes, without quotes.
QByteArray tagOfText(const std::string &text)
{
    Hash128 hash;
    hash.absorb(toByteArray(text));
    return QByteArray::number(hash.low, 16).rightJustified(16, '0');
}

Response getRolloutPart(const RolloutParts &parts, const Read &read)
{
    const auto found = parts.find(read.path, read.rolloutHost);
    if (!found)
        return notFound(read.path);
    const QByteArray tag = '"' + tagOfText(found->part.meaning()) + '"';
    std::optional<Response> answer = answerConditions(read.conditions, tag);
    Response response
        = answer ? *std::move(answer) : Response{.body = toByteArray(found->part.print(*found->candidate))};
    if (response.status != 412)
        response.entityTag = "W/" + tag; // It is weak, because the text also shows the progress of other hosts.
    return response;
}

Response responseOf(const TurnPlace &place)
{
    const std::string text = place.print();
    Response response{.body = toByteArray(text)}; // Never 304, because nothing would end a long poll.
    response.entityTag = '"' + tagOfText(text) + '"';
    return response;
}

Response getLatePlace(const RolloutService &rollouts, const Read &read)
{
    const ResourcePath application = read.path.subject();
    const auto place = rollouts.latePlaceOf(application, ResourcePath::restore(ResourceKind::Host, read.rolloutHost),
                                            read.isInService);
    return place ? responseOf(*place) : notFound(application);
}

/// A hold outlasts its budget. The status is asked first, because the queue reads the whole service.
bool isStillHeld(const NodeContext &node, const ResourcePath &application, const ResourcePath &host)
{
    return node.status && node.status->board().isHeld(application)
        && node.rollouts.latePlaceOf(application, host, true).value_or(TurnPlace()).isHeld;
}

} // namespace

std::optional<Problem> parseRolloutQuery(const Target &target, Read &read)
{
    if (read.path.kind() == ResourceKind::Host && target.value("turn") == "hosts")
        read.rolloutHost = read.path.text();
    const bool isOfRollout = read.path.kind() == ResourceKind::Rollout || read.path.kind() == ResourceKind::Turns;
    if (target.query.empty() || (!isOfRollout && read.path.kind() != ResourceKind::Application))
        return std::nullopt;
    const char *name = isOfRollout ? "for" : "rollout_for";
    const std::optional<QByteArray> value = target.value(name);
    if (!value)
        return std::nullopt;
    const auto host = ResourcePath::parse(*value);
    if (!host || host->kind() != ResourceKind::Host)
        return badParameter(name, "the path of a host, such as /srv/shop/web1");
    read.rolloutHost = host->text();
    read.isInService = target.value("in") == "service";
    read.rolloutTag = target.value("rollout_tag");
    return std::nullopt;
}

Response getForRolloutHost(const NodeContext &node, const Read &read)
{
    if (read.path.kind() == ResourceKind::Rollout)
        return getRolloutPart(node.rollouts.parts(), read);
    if (read.path.kind() == ResourceKind::Turns)
        return getLatePlace(node.rollouts, read);
    if (read.path.kind() == ResourceKind::Host)
        return responseOf(node.rollouts.placeForHosts(read.path).value_or(TurnPlace()));
    Response response = getRecord(node.store, read);
    if (const ResourcePath rollout = read.path.part(ResourceKind::Rollout); mayRead(read.access, rollout.text())) {
        const auto found = node.rollouts.parts().find(rollout, read.rolloutHost);
        response.addField(rolloutTagHeader, found ? tagOfText(found->part.meaning()) : QByteArrayLiteral("none"));
        const RecordPointer record = response.status == 200 ? node.store.find(read.path) : RecordPointer();
        if (!record || !mayRead(read.access, rollout.part(ResourceKind::Turns).text()))
            return response;
        if (hasLatecomerRules(*record))
            response.addField("Nesoi-Take-Turns", "true");
        const auto host = ResourcePath::restore(ResourceKind::Host, read.rolloutHost);
        if (takesTurnsInService(node.store, *record, host.collection()) || isStillHeld(node, read.path, host))
            response.addField("Nesoi-Restart-Budget", "true");
    }
    return response;
}

bool hasOtherRolloutTag(const Read &read, const Response &response)
{
    return read.rolloutTag && std::ranges::any_of(response.fields, [&read](const auto &field) {
               return field.first == rolloutTagHeader && field.second != read.rolloutTag;
           });
}

} // namespace nesoi
