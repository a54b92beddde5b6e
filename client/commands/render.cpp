// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/render.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "template/templatesource.h"

namespace nesoi
{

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

} // namespace nesoi
