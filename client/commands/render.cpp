// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/configuration.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "net/instancelist.h"
#include "run/watches/secretrequest.h"
#include "template/templatesource.h"

#include <memory>
#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

struct RenderOptions {
    std::string file;
    Instance instance;
    bool showsSecrets = false;
};

Result<Configuration, Error> withFetchedSecrets(EventLoop &loop, Nodes &nodes, const Configuration &configuration)
{
    std::optional<Result<SecretValues, SecretFailure>> values;
    SecretRequest request(loop, nodes);
    request.send(configuration.pins, [&values](auto result) { values = std::move(result); });
    while (!values)
        loop.processEvents();
    return *values ? withSecrets(configuration, **values, false) : Error{values->error().problem};
}

int printRendered(Nodes nodes, const RenderOptions &options)
{
    const Instance instance = withRegisteredLabels(nodes, options.instance);
    const Result<Template, Error> source = loadTemplate(options.file, instance.labels);
    if (!source)
        return logError(source.error().text, WrongUsage);
    EventLoop loop;
    TemplateSources sources(loop, nodes, [] {});
    if (const ExitCode failure = sources.await(*source); failure != Success)
        return failure;
    TemplateValues values = sources.hostsFor(*source);
    for (const std::string &name : source->applications) {
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", "/app/" + name));
        const Error problem{response.status == 404 ? "It does not exist." : problemOf(response)};
        Result<Configuration, Error> configuration
            = response.status == 200 ? configurationFor(instance, response.body) : problem;
        if (options.showsSecrets && configuration && !configuration->pins.empty())
            configuration = withFetchedSecrets(loop, nodes, *configuration);
        if (!configuration)
            return logError("A template needs /app/" + name + ": " + configuration.error().text,
                            failureOfSource(response));
        if (!configuration->warning.empty())
            log("/app/" + name + ": " + configuration->warning);
        values["app/" + name] = templateValueOf(*configuration);
    }
    const Result<std::string, Error> bytes = renderTemplate(*source, values);
    if (!bytes)
        return logError(bytes.error().text);
    printBody(*bytes);
    return Success;
}

} // namespace

Command makeRenderCommand(CommonOptions &common)
{
    const auto options = std::make_shared<RenderOptions>();
    Command command;
    command.name = "render";
    command.summary = "Prints what run --template would write now";
    command.options = {
        {"TEMPLATE", &options->file, "A Mustache template; - is the standard input", {Completion::Kind::Files}},
        labelsOption(options->instance.labels, "Uses the configuration for instances with this label"),
        {"--host HOST", &options->instance.host, "Uses the configuration for the instance on this host"},
        {"--show-secrets", &options->showsSecrets, "Prints the values of secrets in place of their references"},
    };
    command.examples = {{"Try a template", "nesoi render nginx.conf.mustache"}};
    command.run = [options, &common] { return printRendered(common.nodes, *options); };
    return command;
}

} // namespace nesoi::client
