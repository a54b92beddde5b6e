// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/missinginput.h"
#include "run/verify/admission.h"

#include <functional>
#include <list>
#include <string>
#include <vector>

namespace nesoi::client
{

/// All applications and templates of a program, and their files.
class ApplicationSet
{
public:
    /// changed: called if the controller may have another plan.
    ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options, Controller &controller,
                   std::function<void()> changed);

    void start();
    /// Does ApplicationWatch::follow(), and renders the templates. Returns the state of their files.
    Controller::Files follow();
    /// Carries out Action::Prepare or Action::Write.
    void write(const Controller::Plan &plan);
    /// `nesoi run` is about to exit. Leaves nothing in the files that is not known to be good. Returns whether one of
    /// them had a candidate.
    bool finish();
    /// See DeliveredFile::start(). Returns whether there was any.
    bool dropLeftovers();
    /// The ledgers may have other versions to verify or to write.
    void reconsider() { m_admission.update(); }
    void collectVerification() { m_admission.collectVerification(); }
    /// The program is about to read its files, so none may have bytes that are placed for a verification.
    void prepareReload() { m_admission.pause(); }
    /// Also does prepareReload(). Call it before each start or reload that this process causes.
    void restoreEditedFiles();

    void confirmLoad();
    /// The reload command has failed, and no version is to blame. Returns true if a template has another file for it.
    bool blameRenderings(const RefusedVersion &failure);
    void releaseRenderings() { std::ranges::for_each(m_templates, &TemplateFile::release); }
    [[nodiscard]] bool owesReload() const { return std::ranges::any_of(m_files, &DeliveredFile::owesReload); }
    [[nodiscard]] bool isOutOfSpace() const { return std::ranges::any_of(m_files, &DeliveredFile::isOutOfSpace); }
    /// Returns whether a folder has files of two versions, because neither a write nor its undoing has worked.
    [[nodiscard]] bool isMixed() const { return std::ranges::any_of(m_files, &DeliveredFile::isMixed); }
    /// Returns whether all files exist, whatever they contain.
    [[nodiscard]] bool hasFiles() const { return std::ranges::all_of(m_files, &DeliveredFile::exists); }

    /// Returns the environment variables of the written versions.
    [[nodiscard]] std::vector<std::string> variables() const;
    /// Return the attributes `using` and `refused` of the host.
    [[nodiscard]] Versions versions() const;
    [[nodiscard]] Refusals refusals() const;
    [[nodiscard]] HostNotes notes() const;
    /// Returns why the program needs a restart or a reload. Call it before the program gets the wanted versions.
    [[nodiscard]] std::optional<LastAction> nextAction(bool isRestart) const;
    /// Returns a sentence that says why the program cannot start yet.
    [[nodiscard]] std::string waitReason() const;
    /// Treats each node that has not responded yet as unreachable, so that the files of the last run are used.
    void stopAwaitingNodes();
    /// Returns what keeps the program from starting. Returns nothing while the start only needs more time.
    [[nodiscard]] std::vector<MissingInput> missingInputs() const;
    /// Returns a text of each application that has one.
    [[nodiscard]] Versions collect(std::string (ApplicationWatch::*textOf)() const) const;

private:
    void pollOthers(const std::string &name);
    void chooseRenderings();
    [[nodiscard]] bool writeTemplates(bool isStart);

    const RunOptions &m_options;
    Controller &m_controller;
    std::list<ApplicationWatch> m_watches;
    TemplateSources m_sources;
    std::list<TemplateFile> m_templates;
    std::vector<DeliveredFile *> m_files; ///< Of both lists
    Admission m_admission;
};

} // namespace nesoi::client
