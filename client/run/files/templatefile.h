// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rules/controller.h"
#include "run/files/deliveredfile.h"
#include "run/missinginput.h"
#include "run/run.h"
#include "template/templatesource.h"

#include <memory>
#include <optional>
#include <string>

namespace nesoi::client
{

using SharedHosts = std::shared_ptr<const TemplateValues>; ///< The lists of hosts of one template

/// Keeps the file of one --template up to date. It has the chosen versions of its applications, and the last hosts that
/// were accepted.
class TemplateFile
{
public:
    TemplateFile(EventLoop &loop, TemplateSources &sources, const RunOptions::Rendering &rendering,
                 const RunOptions &options);

    void start();
    /// Reads the hosts from the sources again.
    void updateHosts();

    /// Returns the latest hosts unless they are accepted or unknown.
    [[nodiscard]] SharedHosts unaccepted() const { return m_latestHosts != m_hosts ? m_latestHosts : nullptr; }
    /// Returns null until a rendering has been accepted.
    [[nodiscard]] const SharedHosts &hosts() const { return m_hosts; }
    /// Returns whether the template has hosts, and a version of each application.
    [[nodiscard]] bool canRender(const Offers &offers, const SharedHosts &hosts) const;
    [[nodiscard]] Result<std::string, Error> render(const Offers &offers, const TemplateValues &hosts) const;
    void accept(SharedHosts hosts);
    /// Logs why the file is not replaced, unless this is known.
    void logFailure(const std::string &message);
    /// Returns whether the file cannot follow its hosts. A version that it cannot have is refused instead.
    [[nodiscard]] bool isFailing() const;

    /// Renders what apply() writes, if an input has changed. good: the versions to which candidates return.
    void choose(const Offers &chosen, const Offers &good);
    /// Lets the program use the existing file if no rendering is accepted.
    void useLastFile(const Offers &chosen);
    std::optional<Error> apply(bool isStart);

    /// Lets hasAsked() return true even if no node has responded.
    void stopAwaitingNodes() { m_awaitsNodes = false; }
    /// Returns nothing if there is a file for the program, if one may still come, or if only an application is missing.
    [[nodiscard]] std::optional<MissingInput> findMissing() const;

    void confirmLoad() { m_mayHoldBack = true; }
    /// The reload has failed although no version is new. Chooses the old file until release(), or until the rendering
    /// changes. Returns false if this file cannot be the cause.
    bool holdBack(const RefusedVersion &failure);
    void release();
    /// The reload has failed with the old file, too. Returns false unless this file was held back.
    bool withdrawSuspicion();

    [[nodiscard]] const RunOptions::Rendering &rendering() const { return m_rendering; }
    [[nodiscard]] DeliveredFile &file() { return m_file; }
    [[nodiscard]] bool hasAsked() const
    {
        return m_latestHosts || !m_awaitsNodes || m_sources.failureOf(m_rendering.source) != Success;
    }
    [[nodiscard]] Controller::Files state() const;
    [[nodiscard]] bool isOriginal() const { return m_chosen && needsOriginal(m_chosen->offers); }
    [[nodiscard]] bool isChosen(const std::string &bytes) const { return m_chosen && m_chosen->bytes == bytes; }
    [[nodiscard]] bool hasChosenPlaced() const { return m_chosen && m_file.hasPlaced(m_chosen->bytes); }
    [[nodiscard]] bool hasChanged() const { return !m_current || !isChosen(m_current->bytes); }
    /// Return whether the file has this version, and whether it should have it but has not.
    [[nodiscard]] bool has(const SharedOffer &offer) const { return contains(m_current, offer); }
    [[nodiscard]] bool lacks(const SharedOffer &offer) const { return contains(m_chosen, offer) && !has(offer); }
    /// Corrects the attribute `using` if this file has older versions.
    void limitVersions(Versions &versions) const;

private:
    struct Content {
        std::string bytes;
        Offers offers{};
        SharedHosts hosts{}; ///< Null if the bytes are from the last run
        std::optional<std::string> goodBytes{}; ///< Set if one of the offers is a candidate
        Controller::Files change = Controller::Files::Changed; ///< What it is if the file has other bytes
    };

    [[nodiscard]] static bool contains(const std::optional<Content> &content, const SharedOffer &offer);
    [[nodiscard]] Controller::Files changeTo(const Offers &chosen) const;
    [[nodiscard]] bool hasOnlyNewHosts(const Offers &chosen) const;
    void recallHosts(const Offers &chosen);
    void keepHosts() const;
    [[nodiscard]] SideFile hostsFile() const { return {m_file.path(), "hosts"}; }
    [[nodiscard]] bool isReturning() const;
    [[nodiscard]] Offers ownOf(const Offers &offers) const;
    [[nodiscard]] bool needsOriginal(const Offers &offers) const;

    TemplateSources &m_sources;
    const RunOptions::Rendering &m_rendering;
    const RunOptions &m_options;
    DeliveredFile m_file;
    SharedHosts m_latestHosts;
    SharedHosts m_hosts;
    std::optional<Content> m_chosen;
    std::optional<Content> m_current;
    std::optional<std::string> m_heldBytes; ///< The rendering, while m_chosen has the old file instead
    bool m_awaitsNodes = true;
    bool m_mayHoldBack = false; ///< The old file has the current versions, and has not failed itself.
    bool m_hasRefusedHosts = false; ///< Hosts that are newer than m_hosts have failed.
    std::string m_message; ///< The last failure that was logged
};

} // namespace nesoi::client
