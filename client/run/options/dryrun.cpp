// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/options/dryrun.h"
#include "base/output.h"
#include "net/offline.h"
#include "run/files/deliveredfile.h"
#include "run/files/writetarget.h"
#include "run/options/localchecks.h"
#include "run/watches/secretresolver.h"
#include "template/templatesource.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <memory>
#include <set>
#include <sstream>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Tries each permission with a request that changes nothing. So the node decides, whatever kind of token it is.
class DryRun
{
public:
    DryRun(Nodes &nodes, const RunOptions &options)
        : m_nodes(nodes)
        , m_options(options)
    {
    }

    int exec();

private:
    std::optional<HttpResponse> send(const char *method, const std::string &path);
    void checkReadPermission(const std::string &path, const std::string &refusal);
    void checkApplication(const RunOptions::Application &application);
    SharedOffer fetch(const RunOptions::Application &application);
    void checkTemplate(const RunOptions::Rendering &rendering);
    std::optional<std::string> render(const Template &source);
    void checkFile(const std::string &path, const std::string *bytes, const std::string &source, bool hasSecrets);
    void checkFolder(const RunOptions::Application &application, const SharedOffer &offer);
    void checkVerifyCommand(const RunOptions::Application &output);
    void checkCommand(const std::string &role, const std::vector<std::string> &words, const std::string &effect);
    void checkHost(const HostOptions &host);
    void printStopOptions() const;
    [[nodiscard]] const char *reloadEffect() const;
    void fail(const std::string &problem, ExitCode exitCode = Failure);

    Nodes &m_nodes;
    const RunOptions &m_options;
    EventLoop m_loop;
    Offers m_offers;
    std::set<std::string> m_problems;
    ExitCode m_exitCode = Success;
    bool m_asksNodes = true; ///< False after a failure that all further requests would have, too
    bool m_needsReload = false;
    bool m_knowsAllFiles = true;
};

int DryRun::exec()
{
    for (const RunOptions::Application &application : m_options.applications)
        checkApplication(application);
    for (const RunOptions::Rendering &rendering : m_options.renderings)
        checkTemplate(rendering);
    checkCommand(m_options.reloadOption(), m_options.reloadCommand, reloadEffect());
    checkCommand("Program", m_options.command, "would be started");
    printStopOptions();
    if (m_options.host)
        checkHost(*m_options.host);
    const std::size_t count = m_problems.size();
    printLines({"The dry run found " + (count == 0 ? "no" : std::to_string(count))
                + (count == 1 ? " problem" : " problems") + ". Nothing was changed."});
    return m_exitCode;
}

/// Returns nothing if no node responds, or if the token is not valid. This is logged once.
std::optional<HttpResponse> DryRun::send(const char *method, const std::string &path)
{
    if (!m_asksNodes)
        return std::nullopt;
    HttpRequest request = commandRequest(method, path);
    request.isRepeatable = true;
    HttpResponse response = sendAndWait(m_loop, m_nodes, std::move(request));
    if (response.status != 401 && failureOfSource(response) != NoNode)
        return response;
    m_asksNodes = false;
    fail("Permissions and contents cannot be checked: " + problemOf(response), failureOfSource(response));
    return std::nullopt;
}

/// The resource need not exist.
void DryRun::checkReadPermission(const std::string &path, const std::string &refusal)
{
    const std::optional<HttpResponse> response = send("GET", path);
    if (response && response->status == 403)
        fail(refusal + ". Add it with `nesoi token set`.");
    else if (response && response->status != 200 && response->status != 404)
        fail(path + ": " + problemOf(*response));
}

void DryRun::checkApplication(const RunOptions::Application &application)
{
    const std::string path = "/app/" + application.name;
    const SharedOffer offer = fetch(application);
    if (offer)
        m_offers[application.name] = offer;
    const bool isFolder = offer && offer->configuration.format == ConfigFormat::Folder;
    if (!application.file.empty() && (isFolder || namesFolder(application.file)))
        checkFolder(application, offer);
    else if (!application.file.empty() && offer)
        checkFile(application.file, &offer->configuration.bytes, path + ", version " + offer->version(),
                  !offer->configuration.pins.empty());
    else if (!application.file.empty())
        checkFile(application.file, nullptr, path, false);
    else if (offer)
        printLines({path + " would be used in version " + offer->version() + '.'});
    checkVerifyCommand(application);
}

/// Returns the stored version with its secrets, or null after a problem. Also tries to read its rollout.
SharedOffer DryRun::fetch(const RunOptions::Application &application)
{
    const std::string path = "/app/" + application.name;
    const std::optional<HttpResponse> response = send("GET", path);
    if (!response)
        return nullptr;
    if (response->status != 403 && m_options.host && m_options.triesCandidates(application))
        checkReadPermission(path + "/rollout", "Rollouts need read permission on " + path + "/rollout");
    const Error problem{response->status == 404 ? "It does not exist. Store it with nesoi put." : problemOf(*response)};
    const Result<Configuration, Error> configuration
        = response->status == 200 ? configurationFor(m_options.instance, response->body) : problem;
    if (!configuration) {
        fail(path + ": " + configuration.error().text);
        return nullptr;
    }
    if (!configuration->warning.empty())
        log(path + ": " + configuration->warning);
    SecretResolver secrets(m_loop, m_nodes, path, !application.file.empty(), [] {});
    secrets.resolve(std::make_shared<const Offer>(Offer{.configuration = *configuration, .document = response->body}),
                    {}, secrets);
    while (secrets.isWaiting())
        m_loop.processEvents();
    if (secrets.result()->failure.empty())
        return secrets.result();
    fail(path + ": " + secrets.result()->failure);
    return nullptr;
}

void DryRun::checkTemplate(const RunOptions::Rendering &rendering)
{
    const std::optional<std::string> bytes = render(rendering.source);
    const bool hasSecrets = std::ranges::any_of(m_offers, [&](const auto &offer) {
        return rendering.source.applications.contains(offer.first) && !offer.second->configuration.pins.empty();
    });
    checkFile(rendering.output.file, bytes ? &*bytes : nullptr, "the template " + rendering.source.path, hasSecrets);
    checkVerifyCommand(rendering.output);
}

std::optional<std::string> DryRun::render(const Template &source)
{
    const std::size_t problems = m_problems.size();
    for (const auto &[name, selection] : source.selections) // The wait below ends with the first failure.
        checkReadPermission("/srv/" + selection.service + permissionProbe,
                            source.path + " needs read permission on all of /srv/" + selection.service);
    if (!m_asksNodes || m_problems.size() > problems)
        return std::nullopt;
    TemplateSources services(m_loop, m_nodes, [] {});
    if (const ExitCode failure = services.await(source); failure != Success) {
        fail(source.path + " cannot be rendered without its services.", failure);
        return std::nullopt;
    }
    TemplateValues values = services.hostsFor(source);
    for (const std::string &name : source.applications) {
        if (!m_offers.contains(name))
            return std::nullopt;
        values["app/" + name] = templateValueOf(m_offers.at(name)->configuration);
    }
    Result<std::string, Error> bytes = renderTemplate(source, values);
    if (bytes)
        return *std::move(bytes);
    fail(bytes.error().text);
    return std::nullopt;
}

/// bytes: null if a problem has left them unknown.
void DryRun::checkFile(const std::string &path, const std::string *bytes, const std::string &source, bool hasSecrets)
{
    using enum WritableFile::Kind;
    Result<WritableFile, Error> file = checkWritable(path);
    const bool exists = file && file->kind != Created;
    if (exists && file->kind != Stream && m_options.overwrite == Overwrite::Always && eaccess(path.c_str(), W_OK) != 0)
        file = writeProblem(path, errno);
    if (const auto last = WatchedFile::recordedPermissions(path); file && !exists && last)
        file = WritableFile{(last->mode & S_IROTH) != 0 ? Public : Restricted, "with its last owner and mode"};
    if (!file)
        fail(file.error().text);
    if (!file || bytes == nullptr) {
        m_knowsAllFiles = false;
        return;
    }
    const bool differs = file->kind == Stream || readRegularFile(path, bytes->size()) != *bytes;
    const bool keepsEdit = differs && m_options.keepsEdits && wouldKeepEdit(path, *bytes);
    const bool changes = differs && !keepsEdit;
    m_needsReload = m_needsReload || changes || reloadMarkOf(path).read();
    const char *effect = !exists ? " would be created: " : changes ? " would be changed: " : " is unchanged: ";
    if (keepsEdit)
        effect = " would keep its edit: ";
    printLines({file->kind == Stream ? path + " would be written: " + source + '.'
                                     : path + effect + source + ", " + file->permissions + '.'});
    if (hasSecrets && file->kind == Public)
        warnOfPublicSecret(path);
}

/// offer: null after a problem.
void DryRun::checkFolder(const RunOptions::Application &application, const SharedOffer &offer)
{
    const bool isFolder = !offer || offer->configuration.format == ConfigFormat::Folder;
    const std::optional<FolderContent> content
        = offer ? FolderContent::parse(offer->configuration.bytes) : std::nullopt;
    std::optional<Error> problem = checkKind(application, isFolder, m_options);
    FolderWriter folder(application, m_options);
    if (!problem && content && !folder.check(*content))
        problem = folder.problem();
    const bool exists = eaccess(application.file.c_str(), F_OK) == 0;
    const std::string writable
        = exists ? application.file : WriteTarget::of(withoutEndSlash(application.file)).path.parent_path().string();
    if (!problem && eaccess(writable.c_str(), W_OK | X_OK) != 0)
        problem = writeProblem(application.file, errno);
    if (problem)
        fail(problem->text);
    if (problem || !content) {
        m_knowsAllFiles = false;
        return;
    }
    const bool changes = !folder.has(*content);
    m_needsReload = m_needsReload || changes || reloadMarkOf(anchorOfFolder(application)).read();
    const char *effect = !exists ? " would be created as a folder: "
        : changes                ? " would be changed: "
                                 : " is unchanged: ";
    printLines({application.file + effect + "/app/" + application.name + ", version " + offer->version() + '.'});
}

void DryRun::checkVerifyCommand(const RunOptions::Application &output)
{
    checkCommand(output.verifiesInPlace ? "--verify-in-place" : "--verify", output.verifyCommand,
                 "would verify " + (output.file.empty() ? "/app/" + output.name : output.file));
}

/// Prints no arguments, because they may have a password.
void DryRun::checkCommand(const std::string &role, const std::vector<std::string> &words, const std::string &effect)
{
    if (words.empty())
        return;
    if (const Result<std::string, Error> file = findExecutable(words.front()))
        printLines({role + ": " + *file + ' ' + effect + '.'});
    else
        fail(role + ": " + file.error().text);
}

void DryRun::checkHost(const HostOptions &host)
{
    checkCommand("--check-command", host.check.command, "would be the health check");
    // A node checks the write permission first, and then refuses a keep-alive without If-Match.
    if (const std::optional<HttpResponse> response = send("POST", host.path() + "/keep-alive")) {
        if (isUnknownRoute(*response)) // Compat(0.2.0): These nodes have no keep-alives.
            log("Warning: The write permission on " + host.path() + " cannot be checked, because the node is too old.");
        if (isUnknownRoute(*response) || (response->status == 400 && isProblemOfNode(*response)))
            printLines(
                {host.path() + " would be registered"
                 + (m_options.hasHealthCheck() ? " while its health check passes." : " without a health check.")});
        else
            fail(host.path() + " cannot be registered: " + problemOf(*response));
    }
    if (m_options.elects)
        checkReadPermission("/srv/" + host.service + permissionProbe,
                            "--elect needs read permission on all of /srv/" + host.service);
    if (const std::string role = "standby\n"; !m_options.roleFile.empty())
        checkFile(m_options.roleFile, &role, "the role", false);
}

void DryRun::printStopOptions() const
{
    const auto &[signal, timeout] = m_options.stop;
    if (signal.number == SIGTERM && timeout <= 0)
        return;
    std::ostringstream line;
    line << "The program would be stopped with SIG" << signal.name;
    if (timeout > 0)
        line << ", and killed if it still runs " << timeout << " s later";
    printLines({line.str() + '.'});
}

const char *DryRun::reloadEffect() const
{
    if (m_options.hasProgram() || !m_knowsAllFiles)
        return "would run after each change";
    return m_needsReload ? "would run now" : "would not run now, because no file changes";
}

void DryRun::fail(const std::string &problem, ExitCode exitCode)
{
    if (m_problems.insert(problem).second)
        log(problem);
    m_exitCode = std::max(m_exitCode, exitCode);
}

} // namespace

int dryRun(Nodes &nodes, const RunOptions &options)
{
    return DryRun(nodes, options).exec();
}

} // namespace nesoi::client
