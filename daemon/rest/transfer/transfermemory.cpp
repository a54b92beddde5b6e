// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/transfermemory.h"

#include "resource/application.h"
#include "resource/jsonshape.h"
#include "secrets/pins.h"
#include "store/store.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the memory for the largest of the stored texts with which an application or a schema may be compared.
qint64 bytesOfCounterparts(const Store &store, const ResourcePath &path)
{
    using enum ResourceKind;
    const ResourcePath application = path.subject();
    qint64 bytes = 0;
    for (const ResourcePath &other :
         {application, application.part(Schema), application.part(Rollout), application.part(Proposal)}) {
        if (const RecordPointer record = store.find(other))
            bytes = std::max(bytes, JsonShape::of(record->body()).treeBytes());
    }
    return bytes;
}

} // namespace

TransferMemory::TransferMemory(WorkingMemory &memory, const Store &store)
    : m_store(store)
    , m_reservation(memory)
{
}

std::optional<Problem> TransferMemory::keep(qint64 bytes)
{
    m_keptBytes += bytes;
    return prepare(0);
}

std::optional<Problem> TransferMemory::prepare(qint64 bytes)
{
    m_stepBytes = std::max(m_stepBytes, bytes);
    return m_isWriting ? std::nullopt : m_reservation.growTo(m_keptBytes + m_stepBytes);
}

std::optional<Problem> TransferMemory::prepare(const ResourcePath &path, QByteArrayView text, bool hasSchema)
{
    if (m_isWriting)
        return std::nullopt;
    const JsonShape shape = JsonShape::of(text);
    qint64 bytes = 6 * shape.canonicalBytes + 130 * shape.members;
    const bool isApplication = path.kind() == ResourceKind::Application;
    const bool mayHideWords = isApplication && text.contains("\\u00");
    const bool hasFile = isApplication && (mayHideWords || mayHaveFileMark(text));
    const bool needsValues = hasFile || path.kind() == ResourceKind::Schema
        || (isApplication && (hasSchema || mentionsSecrets(text) || m_store.holds(path.part(ResourceKind::Schema))));
    if (needsValues)
        bytes += shape.treeBytes() + (hasFile ? shape.fileBytes() : 0) + bytesOfCounterparts(m_store, path);
    return prepare(bytes);
}

std::optional<Problem> TransferMemory::beginWriting(qint64 bytes)
{
    constexpr qint64 maxBatchBytes = 2 << 20;
    constexpr qint64 copiesOfBatch = 3;
    auto problem = keep(copiesOfBatch * std::min(bytes, maxBatchBytes));
    m_isWriting = true;
    return problem;
}

} // namespace nesoi
