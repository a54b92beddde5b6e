// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/secretversion.h"

#include "common/text/encoding.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr quint64 roomForReencryptions = 65'536; ///< In ticks.

void setCiphertext(CanonicalObject &object, const SecretKeys &keys, QByteArrayView value, QByteArrayView path)
{
    setString(object, "ciphertext", keys.encrypt(value, path).toBase64());
    setString(object, "key", keys.ids().first());
}

Problem unreadableSecret(const Record &record)
{
    return {503, "secret-unreadable",
            "This node cannot decrypt " + record.pathText().toByteArray()
                + ", although it has the key: ask another node, or store the value again."};
}

} // namespace

SecretVersion SecretVersion::of(const RecordPointer &record)
{
    return {record, plainStringIn(record->body(), "created_at"), plainStringIn(record->body(), "key")};
}

std::vector<SecretVersion> secretVersionsOf(const Store &store, std::string_view name)
{
    std::vector<SecretVersion> versions;
    if (const auto secret = ResourcePath::secrets().member(QByteArrayView(name)))
        std::ranges::transform(store.members(*secret, {}).records, std::back_inserter(versions), SecretVersion::of);
    std::ranges::stable_sort(versions, std::greater(), [](const SecretVersion &one) { return asStd(one.createdAt); });
    return versions;
}

std::string latestSecretVersion(const Store &store, std::string_view name)
{
    const RecordPointer latest = store.latestVersionOf(name);
    return std::string(latest ? asStd(latest->name()) : "");
}

Problem noSecret(std::string_view name)
{
    return {404, "no-secret",
            "The secret " + toByteArray(name) + " does not exist: correct the name, or store it with nesoi secret put "
                + toByteArray(name) + '.'};
}

Result<RecordPointer, Problem> findSecretVersion(const Store &store, std::string_view name, std::string_view id)
{
    const auto secret = ResourcePath::secrets().member(QByteArrayView(name));
    const auto path = secret ? secret->member(QByteArrayView(id)) : secret;
    if (!path)
        return path.error();
    RecordPointer record = store.findIncludingTombstone(*path);
    if (record && !record->isTombstone())
        return record;
    const QByteArray version = "The version " + toByteArray(id) + " of the secret " + toByteArray(name);
    if (record)
        return Problem{410, "secret-destroyed",
                       version + " was destroyed: roll out another one with nesoi secret rotate " + toByteArray(name)
                           + '.'};
    return Problem{404, "no-secret",
                   version + " does not exist on this node: see nesoi secret list " + toByteArray(name)
                       + ". If it is lost, store a new value with nesoi secret put."};
}

Result<Document, Problem> newSecretVersion(const Store &store, const SecretKeys &keys, const ResourcePath &secret,
                                           QByteArrayView value, quint64 id, qint64 now)
{
    if (keys.isEmpty())
        return Problem{503, "no-secrets-key",
                       "This node has no secrets key: ask another node, or make a key with nesoid --new-secrets-key "
                       "FILE, and start all nodes with --secrets-key-file FILE."};
    if (value.size() > SecretVersion::maxValueBytes)
        return Problem{413, "body-too-large", "The value of a secret may have at most 65536 bytes: send less."};
    if (value.isEmpty() || value.contains('\0') || !isUtf8(asStd(value)))
        return Problem{400, "bad-secret",
                       "The value of a secret must be UTF-8 without NUL characters, and not empty. Encode binary "
                       "data, for example with base64, and refer to it as nesoi-secret(NAME|base64-decode)."};
    const ResourcePath path = *secret.member(NodeId{id}.toHex());
    // It must become the latest one, even if the clock of another node was ahead.
    if (const RecordPointer latest = store.latestVersionOf(asStd(secret.name())))
        now = std::max(now, parseMoment(SecretVersion::of(latest).createdAt.toByteArray()).value_or(0) + 1);
    CanonicalObject object;
    setString(object, "created_at", momentText(now));
    setString(object, "name", secret.name());
    setString(object, "version", path.name());
    setCiphertext(object, keys, value, path.text());
    return printDocument(path, std::move(object));
}

Result<QByteArray, Problem> decryptSecret(const SecretKeys &keys, const RecordPointer &record)
{
    const QByteArrayView key = plainStringIn(record->body(), "key");
    if (!keys.ids().contains(key))
        return Problem{503, "no-secrets-key",
                       "This node lacks the secrets key " + printableKeyId(key) + " for "
                           + record->pathText().toByteArray()
                           + ": ask another node, or add the key to the --secrets-key-file of this one."};
    const QByteArray encrypted = QByteArray::fromBase64(plainStringIn(record->body(), "ciphertext").toByteArray());
    if (auto value = keys.decrypt(key, encrypted, record->pathText()))
        return *std::move(value);
    return unreadableSecret(*record);
}

Result<RecordPointer, Problem> reencryptSecret(const SecretKeys &keys, const RecordPointer &record, NodeId author)
{
    const auto value = decryptSecret(keys, record);
    auto object = parseCanonicalObject(record->body(), maxStoredDepth);
    if (!value || !object)
        return value ? unreadableSecret(*record) : value.error();
    setCiphertext(*object, keys, *value, record->pathText());
    return RecordPointer(Record::create(record->path(), {record->time.ticks + 1}, author, Record::Kind::Value,
                                        object->print(), {}, record->client(), record->changedAt, record->fields()));
}

Document destroySecret(const Record &record, qint64 now)
{
    return {.path = record.path(),
            .text = {},
            .ticks = std::max(HybridTime::fromMicroseconds(now).ticks, record.time.ticks + roomForReencryptions)};
}

} // namespace nesoi
