// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Fuzzes the calls, answers and detours for conditions and copies.

#include "fuzzing.h"
#include "writes/writecodec.h"

#include <array>

using namespace nesoi;

namespace
{

constexpr quint64 cluster = 7;

template <typename Item>
void requireStable(const QByteArray &head, QByteArrayView input, std::vector<Item> WriteMessage::*items)
{
    const WriteMessage message = decodeWriteMessage(head + input.toByteArray(), cluster).value_or(WriteMessage());
    for (const Item &item : message.*items) {
        const WriteMessage again = decodeWriteMessage(head + encode(item), cluster).value_or(WriteMessage());
        require((again.*items).size() == 1 && encode((again.*items).front()) == encode(item),
                "what is decoded can be encoded and decoded again");
    }
}

void parseCalls(QByteArrayView input)
{
    requireStable(headOfCalls(cluster, {.id = {1}}), input, &WriteMessage::calls);
}

void parseAnswers(QByteArrayView input)
{
    requireStable(headOfAnswers(cluster), input, &WriteMessage::answers);
}

void parseDetours(QByteArrayView input)
{
    for (const auto kind : {DetourMessage::Kind::Carry, DetourMessage::Kind::Seek, DetourMessage::Kind::Found}) {
        const QByteArray head = encode(DetourMessage{.kind = kind}, cluster).first(headOfAnswers(cluster).size());
        const QByteArray bytes = head + input.toByteArray();
        if (const auto message = decodeDetourMessage(bytes, cluster))
            require(bytes.startsWith(encode(*message, cluster)), "a detour is passed on unchanged");
    }
}

void parseCallsAndDetours(QByteArrayView input)
{
    parseCalls(input);
    parseDetours(input);
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{&parseCallsAndDetours, &parseAnswers}, data, size);
}
