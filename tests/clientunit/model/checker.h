// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "model/world.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client::model
{

/// Checks the promises of the manual for one application, and throws a Violation. It sees what a user could see: the
/// files, the program and the host's attributes, but no state of the ledger.
class Checker
{
public:
    Checker(World &world, const Application &application);

    /// last: what this run of `nesoi` had received before.
    void received(const Version &version, const Version &last);
    /// The program gets this version now, or a command tries to load it. isTogether: another application is on trial,
    /// too, so a refused version may be tried once more.
    void offered(const SharedOffer &offer, bool isTogether);
    /// Call it before Application::given changes.
    void loaded(const SharedOffer &offer, bool isStart);
    void checked(bool isHealthy);
    void failed(HostCause::Kind cause);
    void candidateFailed(const SharedOffer &offer) { m_failedTexts.insert(textOf(offer)); }
    void stopped() { m_loadedAt.reset(); }
    void runEnded();
    /// The instance has stored its memory, and has this refusal for its host.
    void remembered(const std::optional<RefusedVersion> &refusal);
    void reported(const std::string &usedVersion) const;

    /// Returns whether the proven version works, and the options promise a return to it if the stored one does not.
    [[nodiscard]] bool canRecover() const;
    /// Faults and writes have stopped long ago.
    void checkOutcome(const std::string &usedVersion) const;

    /// Returns the offer, and counts it for as long as anything keeps it.
    SharedOffer track(SharedOffer offer);

private:
    struct Refusal {
        std::string text;
        bool hasEarlierWorked = false;
        bool mayBeWithdrawn = false;
    };

    void followProbation();
    [[nodiscard]] bool wasStored(const std::string &name) const;
    [[nodiscard]] bool isOfRollout(const SharedOffer &offer) const;
    [[nodiscard]] bool isKept(const std::string &text) const;
    void require(bool condition, const char *violation) const;

    World &m_world;
    const Application &m_application;
    std::map<std::string, std::string> m_texts; ///< By the names of versions
    std::vector<std::weak_ptr<const Offer>> m_offers;
    std::string m_received;

    std::string m_reported; ///< The version in the attribute `refused`
    std::map<std::string, Refusal> m_refusals; ///< By the names of versions
    std::map<std::string, Refusal> m_inherited; ///< They count when the instance has had the chance to store them.
    std::set<std::string> m_everRefused; ///< Names
    std::set<std::string> m_failedTexts;
    std::set<std::string> m_textsInOutage; ///< They have failed since the last check that has passed.
    std::set<std::string> m_excusableTexts; ///< A check has passed with them, or has failed with another version, too.
    std::string m_candidate; ///< The text of the last one that was replaced in the running program
    Time m_replacedAt;

    std::string m_proven; ///< Its text
    std::string m_rememberedProven; ///< The same, when the instance last had the chance to store it
    std::string m_mayBeProven; ///< A text that the instance may, but need not, regard as proven
    std::string m_undo; ///< The name of the last version with the proven text that the program has got
    std::string m_receivedUndo; ///< The name of the last version whose text the instance already had
    std::string m_loadedName; ///< At the start of the probation; empty for a late version or a local copy
    int m_storedLoads = 0;
    std::optional<Time> m_loadedAt;
    bool m_isHealthy = false; ///< With the loaded version
    bool m_isStarting = false; ///< No health check has passed since the last start.
    bool m_hasExited = false; ///< Since the last health check
    bool m_isFailing = false; ///< The last health check has failed, maybe with an earlier version.
};

} // namespace nesoi::client::model
