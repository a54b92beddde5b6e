// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/restoredsecrets.h"

#include "secrets/pins.h"
#include "secrets/secretversion.h"

namespace nesoi
{

namespace
{

constexpr char ignoreLostSecrets[] = "--ignore-lost-secrets (with curl, ?ignore_lost_secrets=true)";

std::optional<ResourcePath> pathOfPin(std::string_view name, std::string_view id)
{
    return ResourcePath::fromKnownRecordText("/secrets/" + toByteArray(name) + '/' + toByteArray(id));
}

/// Changes a pin in the canonical text of an application. All ids have the same size.
void replacePin(QByteArray &text, std::string_view name, std::string_view id)
{
    const QByteArray key = '"' + toByteArray(name) + "\": \"";
    const qsizetype found = text.indexOf(key, text.lastIndexOf("\n  \"" + toByteArray(secretPinsMember) + "\": {"));
    if (found >= 0)
        text.replace(found + key.size(), qsizetype(id.size()), QByteArrayView(id));
}

} // namespace

RestoredSecrets::RestoredSecrets(const NodeContext &node, bool ignoresLost)
    : m_node(node)
    , m_ignoresLost(ignoresLost)
{
}

std::optional<Problem> RestoredSecrets::begin(Pass &pass)
{
    m_pins.clear();
    m_repinned = {};
    const auto problem = merge(pass);
    return problem ? problem : pass.flush();
}

Result<RecordPointer, Problem> RestoredSecrets::visitApplication(const RecordPointer &record,
                                                                 const RecordPointer &current)
{
    const SecretPins pins = secretPinsIn(record->body());
    if (pins.empty())
        return record;
    const QByteArray application = record->pathText().toByteArray();
    SecretPins present = secretPinsIn(current ? current->body() : QByteArrayView());
    QByteArray text = record->body().toByteArray();
    for (const auto &[name, id] : pins) {
        auto version = pathOfPin(name, id);
        if (version && present[name] != id && isDestroyedInCluster(*version)) {
            if (const auto kept = pathOfPin(name, present[name]); kept && m_node.store.holds(*kept)) {
                replacePin(text, name, present[name]);
                m_repinned.add(version->text() + " in " + application);
                version = kept;
            } else if (!m_ignoresLost) {
                return Problem{409, "secret-destroyed",
                               application + " of the backup uses " + version->text()
                                   + ", which was destroyed, and the cluster has no other pin for it. Nothing was "
                                     "changed. Restore other paths, or add "
                                   + ignoreLostSecrets + ", and then run nesoi secret rotate " + toByteArray(name)
                                   + '.'};
            }
        }
        if (version)
            m_pins.emplace(*version, application);
    }
    return text == record->body() ? record : RecordPointer(record->copy(text));
}

void RestoredSecrets::visitVersion(const RecordPointer &record, bool isSelected, const Pass &pass)
{
    if (pass.phase() != Pass::Phase::Checking || record->pathText() == m_lastPath)
        return;
    m_lastPath = record->pathText().toByteArray();
    auto entry = isSelected || m_pins.contains(record->path()) ? decide(record) : std::nullopt;
    if (!entry)
        return;
    const auto keys = m_node.secretKeys.get();
    if (entry->record && !record->isTombstone() && !decryptSecret(*keys, record)) {
        m_missingKeys.insert(printableKeyId(SecretVersion::of(record).key));
        entry = Entry{"unreadable"};
    }
    m_bytesOfEntries += entry->record ? storedSizeOf(*record) : 0;
    m_entries.emplace(record->path(), *std::move(entry));
}

/// Returns nothing if the cluster has this version already.
std::optional<RestoredSecrets::Entry> RestoredSecrets::decide(const RecordPointer &record) const
{
    const RecordPointer current = m_node.store.findIncludingTombstone(record->path());
    if (current && current->isTombstone())
        return record->isTombstone() ? std::nullopt : std::optional(Entry{"destroyed"});
    if (record->isTombstone())
        return Entry{current ? "deleted" : "", record};
    return current ? std::nullopt : std::optional(Entry{"created", record}); // All its records have the same value.
}

std::optional<Problem> RestoredSecrets::end(Pass &pass)
{
    if (auto problem = checkKeys())
        return problem;
    if (auto problem = pass.isWriting() ? std::nullopt : merge(pass))
        return problem;
    for (const auto &[path, entry] : m_entries) {
        if (auto problem = entry.change.isEmpty() ? std::nullopt : pass.list(path.text(), entry.change))
            return problem;
    }
    if (!m_repinned.isEmpty())
        pass.warn("kept-pin",
                  "The cluster's present pins stay in place of these destroyed versions: " + m_repinned.toText() + '.');
    SomePaths broken;
    for (const auto &[version, application] : m_pins) {
        if (!existsAfterwards(version))
            broken.add(version.text() + " in " + application);
    }
    if (!broken.isEmpty())
        pass.warn("missing-secrets",
                  "Instances cannot get these versions of secrets: " + broken.toText()
                      + ". nesoi secret list shows all. Store a new value for each with nesoi secret put, and then run "
                        "nesoi secret rotate NAME --to latest.");
    return std::nullopt;
}

qint64 RestoredSecrets::keptBytes() const
{
    constexpr qint64 bytesOfMapEntry = 200;
    return m_bytesOfEntries + (std::ssize(m_entries) + std::ssize(m_pins)) * bytesOfMapEntry;
}

std::optional<Problem> RestoredSecrets::checkKeys() const
{
    if (m_missingKeys.empty() || m_ignoresLost)
        return std::nullopt;
    const QByteArrayList keys(m_missingKeys.begin(), m_missingKeys.end());
    return Problem{409, "no-secrets-key",
                   "This node cannot decrypt the secrets of the backup that need these keys: " + keys.join(", ")
                       + ". Nothing was changed. Add the keys at the end of each node's --secrets-key-file. If they "
                         "are lost, leave out those secrets with "
                       + ignoreLostSecrets + '.'};
}

std::optional<Problem> RestoredSecrets::merge(Pass &pass) const
{
    for (const auto &[path, entry] : m_entries) {
        if (auto problem = entry.record ? pass.merge(entry.record) : std::nullopt)
            return problem;
    }
    return std::nullopt;
}

/// The tombstones that the last pass has brought do not count, so that all passes decide alike.
bool RestoredSecrets::isDestroyedInCluster(const ResourcePath &version) const
{
    const RecordPointer current = m_node.store.findIncludingTombstone(version);
    const auto entry = m_entries.find(version);
    return current && current->isTombstone() && (entry == m_entries.end() || !entry->second.record);
}

bool RestoredSecrets::existsAfterwards(const ResourcePath &version) const
{
    const auto entry = m_entries.find(version);
    const bool isWritten = entry != m_entries.end() && entry->second.record;
    return isWritten ? !entry->second.record->isTombstone() : m_node.store.holds(version);
}

} // namespace nesoi
