// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/draft.h"
#include "common/files/formats/configfile.h"
#include "common/text/names.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/filelimits.h"
#include "net/nodes.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "process/program.h"
#include "rollout/rolloutstart.h"

#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <memory>

namespace nesoi::client
{

namespace
{

struct EditOptions : ChangeOptions {
    std::string path;
    std::string format; ///< Empty: the present one
    std::string keptFile; ///< The text of an earlier attempt; may be empty
    std::string application; ///< Follows from the path
    bool isSchema = false; ///< The schema of the application is edited, not its configuration.
    std::optional<FolderFilePath> inFolder; ///< Follows from the path
};

std::optional<Error> checkEdit(EditOptions &options)
{
    const std::string &path = options.path;
    options.inFolder = FolderFilePath::parse(path);
    if ((!options.inFolder && !matchesPath(path, {"/app/*", "/app/*/config", "/app/*/schema"}))
        || !isName(nameInPath(path)) || path.contains('?'))
        return wrongValue("edit needs an application, such as /app/shop", path);
    options.application = nameInPath(path);
    options.isSchema = isSchemaPath(path);
    if (options.isSchema && !options.format.empty())
        return wrongValue("--format needs a path such as /app/shop/config", path);
    if (options.isSchema && options.rollsOut)
        return wrongValue("--rollout changes only a configuration, so it needs a path such as /app/shop", path);
    return std::nullopt;
}

/// Returns the command of a shell that opens its arguments in the user's editor.
std::string editorScript()
{
    std::string editor = access("/usr/bin/editor", X_OK) == 0 ? "/usr/bin/editor" : "vi";
    for (const char *name : {"EDITOR", "VISUAL"}) {
        if (const char *value = std::getenv(name); value != nullptr && *value != '\0')
            editor = value;
    }
    // A simple command replaces the shell, so that signals reach it. Otherwise, the shell must survive Ctrl-C.
    const bool isSimple = editor.find_first_of(";&|\n") == std::string::npos;
    return (isSimple ? "exec env " : "trap : INT QUIT; ") + editor + " \"$@\"";
}

std::string quotedForShell(const std::string &word)
{
    std::string quoted = "'";
    for (const char c : word)
        quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + '\'';
}

/// Opens the configuration of an application in the user's editor, and stores it unless the application has changed
/// meanwhile. An edited text that is not stored stays on disk. Functions that return an int return an exit code.
class EditCommand
{
public:
    EditCommand(CommonOptions &common, const EditOptions &options)
        : m_common(common)
        , m_options(options)
        , m_path("/app/" + options.application + (options.isSchema ? "/schema" : ""))
        , m_draftName(options.application
                      + (options.inFolder       ? '/' + options.inFolder->name
                             : options.isSchema ? ".schema"
                                                : ""))
    {
    }

    int run();

private:
    [[nodiscard]] std::string resumeCommand() const;
    void receiveSignal(const signalfd_siginfo &info);
    HttpResponse send(HttpRequest request);
    [[nodiscard]] int fail(const HttpResponse &response) const;
    int fetch();
    std::optional<Error> prepareDraft();
    int runEditor();
    [[nodiscard]] HttpRequest writeRequest(const std::string &text, const ConfigValue *config) const;
    [[nodiscard]] bool hasText(const ConfigValue &version, const std::string &text, const ConfigValue *config) const;
    int store(const std::string &text);
    int rollOut(const std::string &text);
    int submit(const std::string &text);
    void explainConflict();
    [[nodiscard]] std::string shownPath() const { return m_options.inFolder ? m_options.path : m_path; }
    [[nodiscard]] bool hasFile() const { return m_current.source != EffectiveFile::Source::Config; }

    EventLoop m_loop;
    CommonOptions &m_common;
    EditOptions m_options;
    std::string m_path;
    std::string m_draftName; ///< Name of the edited file without its extension
    ConfigValue m_document;
    EffectiveFile m_current; ///< Of m_document
    std::string m_etag; ///< Of m_document; empty if the application does not exist
    Draft m_draft;
    std::optional<Candidate> m_folder; ///< With the edited text, if that is one of its files
    pid_t m_editor = 0; ///< 0 if it does not run
    int m_signal = 0; ///< The signal that ends this process; 0 if there was none
};

int EditCommand::run()
{
    std::signal(SIGCHLD, SIG_DFL); // If it was inherited as ignored, there would be no exit code.
    m_loop.handleSignals(signalSet({SIGCHLD, SIGINT, SIGQUIT, SIGTERM, SIGHUP}),
                         [this](const signalfd_siginfo &info) { receiveSignal(info); });
    if (const int code = fetch(); code != Success)
        return code;
    if (m_options.rollsOut && m_etag.empty())
        return refuseNewApplication(m_path, "To create it, leave out --rollout.");
    if (const std::optional<Error> problem = prepareDraft())
        return logError(problem->text, m_options.keptFile.empty() ? Failure : WrongUsage);
    int code = runEditor();
    const Result<std::string, Error> text = readFile(m_draft.file, maxBodyBytes);
    const bool isEdited = !text || *text != m_current.file.bytes();
    const bool hasNewFormat
        = !m_etag.empty() && (m_draft.format != m_current.file.format || (m_draft.isFile && !hasFile()));
    if (!text) {
        log(text.error().text);
        code = std::max<int>(code, Failure);
    } else if (code == Success && (isEdited || hasNewFormat)) {
        code = submit(*text);
    } else if (code == Success) {
        log("Nothing has changed. If your editor is still open, make it wait, as in EDITOR=\"code --wait\".");
    }

    // An editor that was killed may have left unsaved text in the folder.
    if (code == Success || (!isEdited && !m_draft.hasEditorFiles()))
        m_draft.remove();
    else
        log("Your text is kept. To continue: " + resumeCommand());
    return code;
}

std::string EditCommand::resumeCommand() const
{
    const Nodes &nodes = m_common.nodes;
    return "nesoi edit " + shownPath() + (m_options.rollsOut ? " --rollout" : "")
        + (m_options.returnsAtOnce ? " --no-wait" : "")
        + (m_options.isUrgent ? " --urgent --reason " + quotedForShell(nodes.reason) : "")
        + (nodes.isEmergency ? " --emergency --reason " + quotedForShell(nodes.reason) : "") + " --resume "
        + quotedForShell(m_draft.file);
}

void EditCommand::receiveSignal(const signalfd_siginfo &info)
{
    const int signal = static_cast<int>(info.ssi_signo);
    // The terminal sends these to the editor, too, and the editor decides what they mean.
    const bool isForEditor = m_editor != 0 && (signal == SIGINT || signal == SIGQUIT);
    if (signal == SIGCHLD || isForEditor)
        return;
    if (m_editor != 0)
        kill(m_editor, m_signal != 0 ? SIGKILL : signal);
    m_signal = signal;
}

/// Sends a request and waits for the response or a signal.
HttpResponse EditCommand::send(HttpRequest request)
{
    request.timeout = commandTimeout;
    request.maxResponse = maxBodyBytes;
    return sendAndWait(m_loop, m_common.nodes, std::move(request), m_signal);
}

int EditCommand::fail(const HttpResponse &response) const
{
    if (m_common.printsJson)
        printBody(response.body);
    const int code = logRefusal(response);
    return m_signal != 0 ? 128 + m_signal : code;
}

/// Reads the current version of the application.
int EditCommand::fetch()
{
    HttpRequest request;
    request.url = m_path;
    request.needsCurrentData = true;
    const HttpResponse response = send(std::move(request));
    const bool exists = response.status == 200;
    if (!exists && response.status != 404)
        return fail(response);
    m_document = exists ? parseResponse(response.body) : ConfigValue();
    m_etag = exists ? response.etag : std::string();
    const std::optional<EffectiveFile> current = exists && m_options.isSchema
        ? EffectiveFile{.file = {.text = response.body}, .source = EffectiveFile::Source::File}
        : effectiveFile(m_document);
    if (exists && (!current || m_etag.empty()))
        return logUnexpectedResponse("is not an application with an ETag");
    m_current = current.value_or(EffectiveFile());
    if (const std::optional<FolderFilePath> &file = m_options.inFolder) {
        if (const std::optional<Error> problem = file->checkApplication(m_document))
            return logError(problem->text);
        m_current.file
            = fileOfEntry(m_document.at("config").at(file->name)).value_or(ConfigFile{formatOfFileName(file->name)});
    } else if (!m_options.isSchema && isFolder(m_document)) {
        return logError(m_path + " is a folder with " + listOfFiles(m_document.at("config"))
                        + ". Name one of its files: nesoi edit " + m_path + "/files/PATH");
    }
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file.
    if (m_current.source == EffectiveFile::Source::Mismatch)
        log("Warning: `config` and `config_file` disagree. You edit `config`, and the result replaces both.");
    return Success;
}

std::optional<Error> EditCommand::prepareDraft()
{
    const bool isResumed = !m_options.keptFile.empty();
    const Result<Draft, Error> draft = isResumed ? Draft::open(m_options.keptFile)
                                                 : Draft{m_draftName, m_etag, m_current.file.format, m_etag.empty()};
    if (!draft)
        return draft.error();
    if (draft->application != m_draftName)
        return Error{m_options.keptFile + " does not belong to " + shownPath()
                     + ": name the path that you have edited."};
    m_draft = *draft;
    m_draft.format = parseFormat(m_options.format).value_or(m_draft.format);
    m_draft.isFile = m_draft.isFile || hasFile() || !m_options.format.empty();
    return isResumed ? m_draft.saveState() : m_draft.create(m_current.file.bytes());
}

int EditCommand::runEditor()
{
    ProgramStart start;
    start.command = {"/bin/sh", "-c", editorScript(), "editor", m_draft.file};
    const Result<pid_t, StartFailure> editor = startProgram(start);
    if (!editor)
        return Failure;
    m_editor = *editor;
    int status = 0;
    do // At least SIGCHLD comes. Signals that were sent before it still count as those of the editor.
        m_loop.processEvents();
    while (waitpid(m_editor, &status, WNOHANG) == 0);
    m_editor = 0;
    if (m_signal != 0)
        return 128 + m_signal;
    if (status == 0)
        return Success;
    return logError("Nothing was stored, because the editor exited with code " + std::to_string(exitCode(status))
                    + ". To use another editor, set VISUAL or EDITOR.");
}

/// config: the values of the text if they replace only the member `config`; null if the text becomes the file.
HttpRequest EditCommand::writeRequest(const std::string &text, const ConfigValue *config) const
{
    HttpRequest request;
    request.method = "PUT";
    if (m_folder) {
        request = m_folder->request(false);
    } else if (config == nullptr) {
        request.url = m_path + (m_options.isSchema ? "" : "/config?format=" + std::string(formatName(m_draft.format)));
        request.body = text;
    } else {
        ConfigValue document{ConfigValue::Type::Object, {}, m_document.children};
        document.set("name", ConfigValue::string(m_options.application));
        document.set("config", *config);
        request.url = m_path;
        request.body = printCompact(document);
    }
    request.url = withCopies(request.url, m_common.nodes);
    return request;
}

/// Returns whether a version has this text. config: as for writeRequest().
bool EditCommand::hasText(const ConfigValue &version, const std::string &text, const ConfigValue *config) const
{
    if (m_options.isSchema)
        return haveSameValues(version, parseResponse(text));
    if (m_folder)
        return hasCandidate(version, *m_folder);
    const std::optional<EffectiveFile> stored = effectiveFile(version);
    if (stored && stored->source == EffectiveFile::Source::File)
        return config == nullptr && stored->file.format == m_draft.format && stored->file.bytes() == text;
    return config != nullptr && haveSameValues(version.at("config"), *config);
}

int EditCommand::submit(const std::string &text)
{
    if (m_options.inFolder) {
        const ConfigFile base = m_current.file;
        const bool isBase = m_draft.etag == m_etag;
        if (const int code = fetch(); code != Success)
            return code;
        if (isBase && m_current.file == base) // A change of other files is no conflict.
            m_draft.etag = m_etag;
        Result<Candidate, Error> folder
            = FolderFileChange{*m_options.inFolder, text, m_draft.format}.candidate(m_document, m_draft.etag);
        if (const std::optional<Error> problem = folder ? m_draft.saveState() : folder.error())
            return logError(problem->text);
        m_folder = *std::move(folder);
    }
    return m_options.rollsOut ? rollOut(text) : store(text);
}

int EditCommand::store(const std::string &text)
{
    if (const auto refusal
        = m_draft.isFile ? std::nullopt : checkFileLimits(m_common.nodes, m_options.application, text))
        return fail(*refusal);
    const Result<ConfigValue, SyntaxError> json
        = m_draft.isFile ? SyntaxError() : parseStrictJson(decodeText(text).text);
    const bool isFile = !json;
    const ConfigValue *config = isFile ? nullptr : &*json;
    const bool isNew = m_draft.etag.empty();
    const bool addsFile = m_options.inFolder && m_document.at("config").find(m_options.inFolder->name) == nullptr;
    AffectedInstances affected(m_common.nodes, {m_path});
    WriteSender sender(m_common.nodes, [this](HttpRequest request) { return send(std::move(request)); });
    const WriteOutcome response = sender.replace(writeRequest(text, config), m_draft.etag,
                                                 [&](const ConfigValue &one) { return hasText(one, text, config); });
    if (response.status == 412) {
        if (m_common.printsJson)
            printBody(response.body);
        log(response.isUnknown ? response.error
                               : m_path + " has changed while you were editing, so the node has refused your text.");
        if (fetch() == Success)
            explainConflict();
        return Failure;
    }
    m_options.rollsOut = needsRollout(response); // For the command that continues
    if (response.status / 100 != 2)
        return fail(response);
    logWarnings(response.warnings);
    printBody(m_common.printsJson ? response.body
                                  : (isNew || addsFile ? "created " : "replaced ") + shownPath() + '\n');
    if (m_options.isSchema)
        return confirmCopies(response, m_common.nodes) ? Success : Failure;
    if (isNew)
        affected.logTurns(m_path, response.etag);
    else
        affected.logChange(m_path, response.etag);
    if (isFile && !m_draft.isFile)
        log("The text is not strict JSON, so it was stored as a configuration file. Change it through " + m_path
            + "/config.");
    // Compat(0.1.0): Its `nesoi run` delivers only JSON, and its nodes sort the keys.
    if (isFile)
        affected.warnOfOldHosts(m_path);
    else if (printCompact(parseResponse(response.body).at("config")) != printCompact(*json))
        log("Warning: the node has sorted the keys, as release 0.1.0 does. To keep their order, use a newer node.");
    return confirmCopies(response, m_common.nodes) ? Success : Failure;
}

int EditCommand::rollOut(const std::string &text)
{
    m_options.printsJson = m_common.printsJson;
    // A text that was begun before the application existed conflicts with it.
    RolloutResult result{.exitCode = Failure, .hasConflict = true};
    if (!m_draft.etag.empty())
        result = rollOutChange(m_common.nodes, m_document,
                               m_folder.value_or(Candidate{m_options.application, text, m_draft.format, m_draft.etag}),
                               "Your text", m_options);
    if (result.hasConflict && fetch() == Success)
        explainConflict();
    return result.exitCode;
}

/// Shows the user the version that was written meanwhile. The next attempt may replace this version.
void EditCommand::explainConflict()
{
    if (m_etag.empty()) {
        log("It was deleted. If you continue, it will be created again.");
    } else if (const Result<std::string, Error> other = m_draft.saveOtherVersion(m_current.file.bytes())) {
        log("Its current text is in " + *other + ". Copy the changes into your text, which will replace it.");
    } else {
        log(other.error().text);
        return;
    }
    m_draft.etag = m_etag;
    if (const std::optional<Error> problem = m_draft.saveState())
        log(problem->text);
}

} // namespace

Command makeEditCommand(CommonOptions &common)
{
    const auto options = std::make_shared<EditOptions>();
    Command command;
    command.name = "edit";
    command.summary = "Opens the configuration of an application in $VISUAL or $EDITOR";
    const std::vector<Option> own{
        pathArgument(options->path,
                     "Such as /app/shop, /app/shop/schema, or\n/app/web/files/site.conf for one file of a folder",
                     {"/app/*", "/app/*/schema"}),
        formatOption(options->format, "the current one, or else json"),
        {"--resume FILE",
         &options->keptFile,
         "Continues with a text that could not be stored",
         {Completion::Kind::Files}},
    };
    command.options = joinOptions({own, changeOptions(common, *options, false)});
    command.examples = {
        {"Edit a configuration", "nesoi edit /app/shop"},
        {"Try the edits on a few instances first", "nesoi edit /app/shop --rollout"},
        {"Edit one file of a folder", "nesoi edit /app/web/files/site.conf"},
        {"Create a new one in YAML", "nesoi edit /app/mail --format yaml"},
    };
    command.check = [options] { return checkEdit(*options); };
    command.run = [options, &common] { return EditCommand(common, *options).run(); };
    return command;
}

} // namespace nesoi::client
