// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/template.h"

#include "common/text/linenumbers.h"
#include "common/text/names.h"

#include <kainjow/mustache.hpp>

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

using TemplateToken = Template::Token;
using MustacheComponent = kainjow::mustache::component<std::string>;

constexpr std::size_t maxTemplateBytes = 256U << 10U;
constexpr std::size_t maxSectionSigns = 5000;
constexpr std::size_t maxSectionDepth = 32;

/// Returns an upper limit for the depth of sections. The library recurses without a limit.
std::size_t countSectionSigns(std::string_view text)
{
    std::size_t count = 0;
    char previous = 0;
    for (const char c : text)
        count += std::exchange(previous, c) != c && (c == '#' || c == '^') ? 1U : 0U;
    return count;
}

/// Returns the tokens without the lines that have only sections, comments and blanks. Joins adjacent text.
std::vector<TemplateToken> removeStandaloneLines(const std::vector<TemplateToken> &tokens)
{
    using enum TemplateToken::Type;
    const auto isSpace = [](const TemplateToken &token) { return token.type == Blank || token.type == LineEnd; };
    const auto isPrinted = [](const TemplateToken &token) { return token.type == Text || token.type == Variable; };
    std::vector<TemplateToken> result;
    for (auto begin = tokens.begin(); begin != tokens.end();) {
        const auto lineEnd = std::ranges::find(begin, tokens.end(), LineEnd, &TemplateToken::type);
        const std::span line(begin, lineEnd == tokens.end() ? lineEnd : lineEnd + 1);
        const bool isStandalone = std::ranges::none_of(line, isPrinted) && !std::ranges::all_of(line, isSpace);
        for (const TemplateToken &token : line) {
            if (token.type == Comment || (isStandalone && isSpace(token)))
                continue;
            if (token.type != Text && !isSpace(token))
                result.push_back(token);
            else if (!result.empty() && result.back().type == Text)
                result.back().text += token.text;
            else
                result.push_back({Text, token.text, token.line});
        }
        begin += std::ssize(line);
    }
    return result;
}

void linkSections(std::vector<TemplateToken> &tokens)
{
    using enum TemplateToken::Type;
    std::vector<TemplateToken *> open;
    for (std::size_t index = 0; index < tokens.size(); ++index) {
        if (tokens[index].type == Section || tokens[index].type == InvertedSection) {
            open.push_back(&tokens[index]);
        } else if (tokens[index].type == End) {
            open.back()->end = index;
            open.pop_back();
        }
    }
}

bool isMemberOfService(std::string_view name)
{
    return name == "name" || name == "service" || name == "first" || name == "last" || name == "index";
}

/// Turns the tree of the library into tokens, and collects the services and applications.
///
/// It checks all names that do not depend on data. So a mistake does not wait until a service gets its first host.
class TemplateParser
{
public:
    TemplateParser(Template &result, std::string ownLabel)
        : m_result(result)
        , m_ownLabel(std::move(ownLabel))
    {
    }

    std::optional<Error> parse(const std::string &text);

private:
    /// What the enclosing sections offer.
    struct Scope {
        std::size_t depth = 0;
        bool hasValue = false;
        bool hasHost = false;
        bool hasEndpoint = false;
        bool hasConfiguration = false;
        ServiceList *services = nullptr; ///< The innermost list
    };

    std::optional<Error> addChildren(const MustacheComponent &parent, const Scope &scope);
    std::optional<Error> addTag(const MustacheComponent &component, Scope scope);
    Result<Scope, Error> checkName(const std::string &name, Scope scope);
    [[nodiscard]] static bool isMemberOfHost(std::string_view name, const Scope &scope);
    [[nodiscard]] Error syntaxProblem(const std::string &message) const;

    Template &m_result;
    std::string m_ownLabel;
    LineIndex m_lines{{}, LineIndex::Ends::OfParsers};
};

std::optional<Error> TemplateParser::parse(const std::string &text)
{
    if (countSectionSigns(text) > maxSectionSigns)
        return Error{m_result.path + " has more than " + std::to_string(maxSectionSigns)
                     + " sections and comments with #. Split it."};
    m_lines = LineIndex(text, LineIndex::Ends::OfParsers);
    kainjow::mustache::context<std::string> noData;
    kainjow::mustache::context_internal<std::string> context(noData);
    MustacheComponent root;
    std::string error;
    const kainjow::mustache::parser<std::string> parser(text, context, root, error);
    if (!error.empty())
        return syntaxProblem(error);
    if (std::optional<Error> problem = addChildren(root, {}))
        return problem;
    m_result.tokens = removeStandaloneLines(m_result.tokens);
    linkSections(m_result.tokens);
    return std::nullopt;
}

std::optional<Error> TemplateParser::addChildren(const MustacheComponent &parent, const Scope &scope)
{
    using enum TemplateToken::Type;
    using kainjow::mustache::tag_type;
    for (const MustacheComponent &child : parent.children) {
        if (child.is_text()) {
            const auto type = child.is_newline() ? LineEnd : child.is_non_newline_whitespace() ? Blank : Text;
            m_result.tokens.push_back({type, child.text, m_lines.lineAt(child.position)});
        } else if (child.tag.type == tag_type::comment || child.tag.type == tag_type::set_delimiter) {
            m_result.tokens.push_back({Comment});
        } else if (std::optional<Error> problem = addTag(child, scope)) {
            return problem;
        }
    }
    return std::nullopt;
}

std::optional<Error> TemplateParser::addTag(const MustacheComponent &component, Scope scope)
{
    using enum TemplateToken::Type;
    using kainjow::mustache::tag_type;
    // In a configuration, `srv` may be a key.
    const std::string name = component.tag.name == "srv" && !scope.hasConfiguration ? "srv/*" : component.tag.name;
    const std::size_t line = m_lines.lineAt(component.position);
    if (component.tag.type == tag_type::partial)
        return m_result.problemAt(line, "Partials are not supported. Use a --template for each file.");
    if (name.empty() || name.find_first_of("\r\n") != std::string::npos || name.contains("{{"))
        return m_result.problemAt(line, "The tag has no name, or is not closed.");
    if (component.tag.is_section_begin() && ++scope.depth > maxSectionDepth)
        return m_result.problemAt(line, "More than " + std::to_string(maxSectionDepth) + " sections are nested.");
    const Result<Scope, Error> inner = checkName(name, scope);
    if (!inner)
        return m_result.problemAt(line, '"' + name + "\" is unknown. " + inner.error().text);
    if (!component.tag.is_section_begin()) {
        m_result.tokens.push_back({Variable, name, line});
        return std::nullopt;
    }
    const bool isInverted = component.tag.type == tag_type::section_begin_inverted;
    m_result.tokens.push_back({isInverted ? InvertedSection : Section, name, line});
    std::optional<Error> problem = addChildren(component, isInverted ? scope : *inner);
    m_result.tokens.push_back({End});
    return problem;
}

/// Returns the scope in a section with this name.
Result<TemplateParser::Scope, Error> TemplateParser::checkName(const std::string &name, Scope scope)
{
    const bool isInSection = std::exchange(scope.hasValue, true);
    const std::size_t ofHosts = name.find_first_of(":?");
    if (name.starts_with("srv/") && name.ends_with('*') && ofHosts == std::string::npos) {
        const std::string prefix = name.substr(4, name.size() - 5);
        if (!prefix.empty() && !isName(prefix))
            return Error{"Lists of services are named srv or srv/PREFIX*, such as srv/web-*."};
        scope.services = &m_result.serviceLists.try_emplace(name, ServiceList{prefix}).first->second;
    } else if (scope.services && name.substr(0, ofHosts) == "hosts") {
        const Result<HostSelection, Error> selection = HostSelection::parse(name, m_ownLabel);
        if (!selection)
            return selection.error();
        scope.services->selections.emplace(name, *selection).first->second.service.clear();
        scope.hasHost = true;
        scope.hasEndpoint |= !selection->endpoint.empty();
    } else if (name.starts_with("srv/")) {
        const Result<HostSelection, Error> selection = HostSelection::parse(name.substr(4), m_ownLabel);
        if (!selection)
            return selection.error();
        m_result.selections.emplace(name, *selection);
        scope.hasHost = true;
        scope.hasEndpoint |= !selection->endpoint.empty();
    } else if (name.starts_with("app/")) {
        const std::string application = name.substr(4, name.find('/', 4) - 4);
        if (!isName(application) || name.ends_with('/'))
            return Error{"Values are named app/NAME/KEY, such as app/shop/pool.max."};
        m_result.applications.insert(application);
        scope.hasConfiguration = true;
    } else if (scope.hasHost && isMemberOfHost(name, scope)) {
        scope.hasEndpoint |= name.starts_with("endpoints.");
    } else if (!scope.hasConfiguration && (name != "." || !isInSection)
               && !(scope.services && isMemberOfService(name))) {
        if (scope.services && !scope.hasHost)
            return Error{"A service has name, service, hosts, hosts:ENDPOINT, first, last and index."};
        return Error{scope.hasHost ? "A host has name, master, labels, attributes.KEY, endpoints.NAME, first, last "
                                     "and index. In srv/SERVICE:ENDPOINT, it also has address, port, ip, scheme and "
                                     "path."
                                   : "Begin with srv, srv/SERVICE or app/NAME."};
    }
    return scope;
}

bool TemplateParser::isMemberOfHost(std::string_view name, const Scope &scope)
{
    static const std::set<std::string_view> ofHost{"name", "master", "labels", "first", "last", "index"};
    static const std::set<std::string_view> ofEndpoint{"address", "port", "ip", "scheme", "path"};
    return ofHost.contains(name) || name.starts_with("attributes.") || name.starts_with("endpoints.")
        || (scope.hasEndpoint && ofEndpoint.contains(name));
}

/// message: that of the library, such as "Unclosed tag at 12".
Error TemplateParser::syntaxProblem(const std::string &message) const
{
    const std::size_t end = std::min(message.rfind(" at "), message.size());
    std::size_t position = 0;
    std::from_chars(message.data() + std::min(end + 4, message.size()), message.data() + message.size(), position);
    const char *hint = message.starts_with("Unclosed section") ? " Its end must repeat the whole name." : "";
    return m_result.problemAt(m_lines.lineAt(position), message.substr(0, end) + '.' + hint);
}

} // namespace

Error Template::problemAt(std::size_t line, const std::string &text) const
{
    return {path + ':' + std::to_string(line) + ": " + text};
}

bool Template::usesService(const std::string &service) const
{
    return std::ranges::any_of(selections, [&](const auto &entry) { return entry.second.service == service; })
        || std::ranges::any_of(serviceLists,
                               [&](const auto &entry) { return service.starts_with(entry.second.prefix); });
}

Result<Template, Error> loadTemplate(const std::string &path, const std::vector<std::string> &labels)
{
    const Result<std::string, Error> bytes = readFile(path, maxTemplateBytes);
    if (!bytes)
        return bytes.error();
    const DecodedText decoded = decodeText(*bytes);
    Template result{.path = path, .encoding = decoded.encoding};
    if (std::optional<Error> problem = TemplateParser(result, labels.empty() ? "" : labels.front()).parse(decoded.text))
        return *std::move(problem);
    return result;
}

} // namespace nesoi::client
