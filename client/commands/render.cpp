// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/configuration.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "template/templatesource.h"

#include <memory>

namespace nesoi
{

namespace
{

struct RenderOptions {
    std::string file;
    Instance instance;
};

int printRendered(Nodes nodes, const std::string &file, const Instance &instance)
{
    const Result<Template, Error> source = loadTemplate(file);
    if (!source) {
        log(source.error().text);
        return WrongUsage;
    }
    EventLoop loop;
    TemplateSources sources(loop, nodes, instance, [] {});
    sources.follow(*source, {});
    while (!sources.hasValuesFor(*source)) {
        if (const ExitCode failure = sources.failureOf(*source); failure != Success)
            return failure;
        loop.processEvents();
    }
    const Result<std::string, Error> bytes = sources.render(*source);
    if (!bytes) {
        log(bytes.error().text);
        return Failure;
    }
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
    };
    command.examples = {{"Try a template", "nesoi render nginx.conf.mustache"}};
    command.run = [options, &common] { return printRendered(common.nodes, options->file, options->instance); };
    return command;
}

} // namespace nesoi
