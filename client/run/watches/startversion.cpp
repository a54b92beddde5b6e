// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/startversion.h"

#include "net/historypages.h"

#include <chrono>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds startVersionPatience{10};
constexpr std::chrono::seconds startVersionPause{1};

} // namespace

StartVersionReader::StartVersionReader(EventLoop &loop, Nodes &nodes, std::string application, std::string placeTarget)
    : m_application(std::move(application))
    , m_placeTarget(std::move(placeTarget))
    , m_request(loop, nodes)
    , m_pause(loop, [this] { readPlace(); })
{
}

void StartVersionReader::read(Done done)
{
    m_done = std::move(done);
    if (!m_end)
        m_end = Clock::now() + startVersionPatience;
    else if (Clock::now() >= m_end) // The last attempt must be able to end.
        return;
    m_pause.stop();
    readPlace();
}

void StartVersionReader::readPlace()
{
    get(m_placeTarget, [this](const HttpResponse &response) {
        TurnPlace place = TurnPlace::parse(parseResponse(response.body));
        if (place.version.empty())
            return fail("The response is not a place in a queue.");
        m_place = std::move(place);
        readHistory();
    });
}

void StartVersionReader::readHistory()
{
    const std::string target = historyTargetAt(m_application, m_place.startVersion);
    if (target.empty())
        return finish();
    get(target, [this](const HttpResponse &history) { readDocument(history); });
}

void StartVersionReader::readDocument(const HttpResponse &history)
{
    if (parseResponse(history.body).type != ConfigValue::Type::Array)
        return fail("The response is not a history.");
    const std::string target = versionTargetIn(history, m_application, m_place.startVersion);
    if (target.empty())
        return fail("The history lacks version " + m_place.startVersion + '.', !history.lacksHistory);
    get(target, [this](const HttpResponse &version) {
        if (stringMember(parseResponse(version.body), "updated_at") != m_place.startVersion)
            return fail("The response is not version " + m_place.startVersion + '.');
        finish(version.body);
    });
}

/// next: gets only a response with the status 200.
void StartVersionReader::get(const std::string &target, HttpTransfer::Done next)
{
    HttpRequest request;
    request.url = target;
    request.timeout = TurnPlace::gatheringTime;
    m_request.send(std::move(request), [this, next = std::move(next)](HttpResponse response) {
        if (response.status == 200)
            return next(std::move(response));
        fail(problemOf(response), isProblemOfNode(response) && (response.status == 403 || response.status == 404));
    });
}

void StartVersionReader::fail(std::string problem, bool isFinal)
{
    if (isFinal || Clock::now() >= m_end)
        return finish({}, std::move(problem));
    m_pause.start(startVersionPause);
}

void StartVersionReader::finish(std::string document, std::string problem)
{
    m_end.reset();
    std::exchange(m_done, {})({std::exchange(m_place, {}), std::move(document), std::move(problem)});
}

} // namespace nesoi::client
