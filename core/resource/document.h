// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutstate.h"
#include "resource/canonicaljson.h"
#include "resource/hookregistration.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"

#include <QByteArray>

#include <functional>
#include <limits>
#include <memory>
#include <optional>

namespace nesoi
{

struct ParsedFile;

/// A validated and canonically printed resource. Its `updated_at` is set when it is written.
struct Document {
    ResourcePath path;
    /// The text to store, with 26 placeholder bytes for updated_at. GET returns it unchanged, except for a hook
    /// and a token (KindTraits::show).
    QByteArray text;
    qsizetype updatedAtOffset = -1; ///< Position of the placeholder in text; −1 for a hook, which has no updated_at.
    QByteArray newSecret{}; ///< Of a Token: its secret if this creates it. The text contains only the hash.
    quint64 ticks = 0; ///< If not 0, the time of its record, unless the replaced one is as late. See Rollout.
    std::shared_ptr<const ParsedFile> parsedFile{}; ///< Of an application, if one was parsed. See takeWarnings().

    /// Sets updated_at to a time of exactly 26 bytes ("YYYY-MM-DD HH:MM:SS.ffffff").
    void stamp(QByteArrayView updatedAt);
};

/// Decides whether there is memory for some work.
class MemoryGrant
{
public:
    virtual ~MemoryGrant() = default;
    /// Runs the work as soon as these bytes are free, or returns why there is no room for it.
    [[nodiscard]] virtual std::optional<Problem> runWith(qint64 bytes, const std::function<void()> &work) = 0;
};

struct DocumentLimits {
    int maxDepth = 64; ///< Of a request's JSON.
    qint64 maxFileBytes = std::numeric_limits<qint64>::max(); ///< Of an application's file.
    qint64 maxJsonBytes = std::numeric_limits<qint64>::max(); ///< Of a document as compact JSON, without a file.
    /// Stores `config` and `config_file` unchecked if there are both.
    /// Compat(0.1.0): This restores pairs that disagree, which such a node may have stored.
    bool acceptsMismatch = false;
    MemoryGrant *memory = nullptr; ///< For parsing a file; may be null.
};

inline constexpr int maxStoredDepth = 1000; ///< The highest value of --max-depth.
/// Admits all that a node can have stored, whatever its release and settings.
inline constexpr DocumentLimits storedLimits{.maxDepth = maxStoredDepth, .acceptsMismatch = true};

/// Parts of a document that do not come from its client.
struct DocumentContext {
    QByteArray currentSecret{}; ///< Secret of the hook that is replaced; `"secret": true` keeps it.
    quint64 seen = 0; ///< HookRegistration::seen.
    std::function<quint64()> seenByChat{}; ///< Computes the same for a chat web-hook. If it is null, that is 0.
    QByteArray newSecret{}; ///< For a token, in case that it does not exist yet. Without one, a token is refused.
    /// Of the hook that is replaced; empty if it has none. Nothing: the caller is no node, and cannot know it.
    std::optional<HookAuthorization> currentAuthorization{};
};

/// Parses the body of a PUT to a record of any kind. Its `name` must equal the path's name.
[[nodiscard]] Result<Document, Problem> parseDocument(const ResourcePath &path, QByteArrayView body,
                                                      const DocumentLimits &limits,
                                                      const DocumentContext &context = {});
/// Checks `endpoints`, an object of strings; if present `master`, true or false, and `ttl` and `reap`, numbers above 0.
KindTraits::Parse parseHostDocument;
/// Checks `endpoint`, an absolute http or https URI with a host; if present `refreshes`, true or false, and `secret`: a
/// text that signingKey() accepts, true (keeps the current secret) or false (no secret). See also ChatAddress.
/// `nesoi_authorization` is a text, true (keeps the current one if the endpoint stays the same) or false.
KindTraits::Parse parseHookDocument;
/// Checks `reason`, if present a string, and sets `host`. An empty body counts as an empty object.
KindTraits::Parse parseMaintenanceDocument;

/// Parses the body of a POST to Hooks. The path of the new Hook comes from `name`.
[[nodiscard]] Result<Document, Problem> parseNewHook(const ResourcePath &hooks, QByteArrayView body,
                                                     const DocumentLimits &limits, const DocumentContext &context = {});

/// Returns what is wrong with the member `name`, which must equal the path's name.
[[nodiscard]] std::optional<Problem> checkName(const CanonicalObject &object, const ResourcePath &path);

/// Returns the Problem of a member that is not what it must be, such as "a string".
[[nodiscard]] Problem wrongType(QByteArrayView key, QByteArrayView what);
/// Prints a checked object, with a placeholder for updated_at.
[[nodiscard]] Document printDocument(const ResourcePath &path, CanonicalObject &&object);

/// Returns whether a text is UTF-8 without line breaks and control characters. Tabs are allowed.
[[nodiscard]] bool isOneLineOfUtf8(QByteArrayView text);

/// Returns whether the host with this canonical text has `"master": true`.
[[nodiscard]] bool isMaster(QByteArrayView hostText);

/// Returns the state in the text of a rollout without parsing all of it, or nothing if it is unknown.
[[nodiscard]] std::optional<RolloutState> rolloutStateOf(QByteArrayView text);

} // namespace nesoi
