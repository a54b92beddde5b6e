// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "fuzzing.h"
#include "hooks/hookpeers.h"
#include "hooks/hooksender.h"
#include "resource/hookregistration.h"

#include <QJsonDocument>

using namespace nesoi;

namespace
{

/// Parses the Retry-After of a receiver.
void parseWait(QByteArrayView input)
{
    const qint64 waitMs = parseRetryAfter(input.toByteArray(), 1'800'000'000'000);
    require(waitMs >= 0 && waitMs <= 86'400'000, "a wait is bounded");
}

/// Parses the JSON of another member.
void readMembersText(QByteArrayView input)
{
    const QJsonObject json = QJsonDocument::fromJson(input.toByteArray()).object();
    if (const auto one = parseCheckpoint(json))
        require(parseCheckpoint(toJson(*one)) == one, "a checkpoint that is read is written as it was");
    const ShownHookStates states = parseStates(json);
    require(parseStates(toJson(states)) == states, "states that are read are written as they were");
    if (const auto attempt = parseAttempt(json))
        require(attempt->response.excerpt.size() <= HookResponse::maxExcerpt, "an excerpt is bounded");
}

/// Parses the endpoint and the document of a client.
void parseEndpoint(QByteArrayView input)
{
    const QByteArray text = input.toByteArray();
    if (const auto target = parseTarget(text)) {
        for (const QByteArray &part :
             {target->rawHeader("Host"), target->url().toEncoded(), target->rawHeader("Authorization")})
            require(!part.contains('\n') && !part.contains('\r'), "no endpoint breaks out of its line");
        require(target->url().isValid() && target->url().userInfo().isEmpty() && target->url().port() != 0,
                "a target is one");
    }
    std::ignore = receiverOf(text);
    if (const auto key = signingKey(text))
        require(key->size() >= 16 && key->size() <= 256, "a key is bounded");
    std::ignore = parseHook(text);
    std::ignore = shownHook(text);
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{parseWait, readMembersText, parseEndpoint}, data, size);
}
