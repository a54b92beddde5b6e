// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/templaterenderer.h"

#include <strings.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxRenderedBytes = 16U << 20U;
/// Limits the time, during which `nesoi run` sends no heartbeat. A step is one look at a token or a member.
constexpr std::size_t maxRenderSteps = 20'000'000;

bool showsSection(const ConfigValue *value)
{
    if (value == nullptr)
        return false;
    if (value->type == ConfigValue::Type::Array)
        return !value->children.empty();
    if (value->type == ConfigValue::Type::Boolean)
        return value->text == "true";
    return value->type == ConfigValue::Type::Object || !value->text.empty();
}

/// Makes booleans of the strings `false`, in any case. They are still printed as they were written.
void markFalseStrings(ConfigValue &value)
{
    if (value.text.size() == 5 && strcasecmp(value.text.c_str(), "false") == 0)
        value.type = ConfigValue::Type::Boolean;
    std::ranges::for_each(value.children, markFalseStrings);
}

std::string adviceForMissingValue(const std::string &name)
{
    if (name.starts_with("app/") && std::ranges::count(name, '/') > 2) // Like a path of the API, or a key of Consul
        return "Join nested keys with dots, and omit config, as in app/shop/pool.max.";
    return "If it is optional, write {{#" + name + "}}{{.}}{{/" + name + "}}.";
}

class TemplateRenderer
{
public:
    TemplateRenderer(const Template &source, const TemplateValues &values)
        : m_source(source)
        , m_values(values)
    {
    }

    /// Appends the tokens of this range to the text.
    std::optional<Error> render(std::size_t begin, std::size_t end);
    [[nodiscard]] const std::string &text() const { return m_text; }

private:
    /// The value of an enclosing section.
    struct Frame {
        const ConfigValue *value = nullptr;
        std::size_t index = 0;
        std::size_t count = 0; ///< Of the elements of the list; 0 if the section is no list
    };

    std::optional<Error> print(const Template::Token &token);
    std::optional<Error> renderSection(std::size_t index);
    std::optional<Error> renderWith(const Frame &frame, std::size_t index);
    const ConfigValue *lookUp(const std::string &name);
    const ConfigValue *findMember(const ConfigValue &object, std::string_view name, bool &hasBeginning);
    const ConfigValue *findPosition(const Frame &frame, std::string_view name);
    [[nodiscard]] std::string hostPhrase() const;

    const Template &m_source;
    const TemplateValues &m_values;
    std::vector<Frame> m_frames;
    ConfigValue m_position; ///< The last result of findPosition()
    std::string m_text;
    std::size_t m_steps = 0;
};

std::optional<Error> TemplateRenderer::render(std::size_t begin, std::size_t end)
{
    for (std::size_t index = begin; index < end; ++index) {
        const Template::Token &token = m_source.tokens[index];
        if (std::optional<Error> problem = token.end != 0 ? renderSection(index) : print(token))
            return problem;
        if (m_text.size() > maxRenderedBytes)
            return m_source.problemAt(token.line, "The result is larger than 16 MiB.");
        if (++m_steps > maxRenderSteps)
            return m_source.problemAt(token.line, "Rendering takes too many steps. Nest fewer lists in each other.");
        index = token.end != 0 ? token.end : index;
    }
    return std::nullopt;
}

std::optional<Error> TemplateRenderer::print(const Template::Token &token)
{
    if (token.type == Template::Token::Type::Text) {
        m_text += token.text;
        return std::nullopt;
    }
    const std::string &name = token.text;
    const ConfigValue *value = lookUp(name);
    if (value == nullptr || value->type == ConfigValue::Type::Null)
        return m_source.problemAt(token.line,
                                  '"' + name + "\" has no value" + hostPhrase() + ". " + adviceForMissingValue(name));
    if (isCollection(*value))
        return m_source.problemAt(
            token.line, '"' + name + "\" is a list or an object" + hostPhrase() + ". Print its parts in a section.");
    m_text += value->text;
    return std::nullopt;
}

std::optional<Error> TemplateRenderer::renderSection(std::size_t index)
{
    const Template::Token &token = m_source.tokens[index];
    const ConfigValue *value = lookUp(token.text);
    if (token.type == Template::Token::Type::InvertedSection)
        return showsSection(value) ? std::nullopt : render(index + 1, token.end);
    if (!showsSection(value))
        return std::nullopt;
    if (value == &m_position) // `.` stays the element of the list.
        return render(index + 1, token.end);
    if (value->type != ConfigValue::Type::Array)
        return renderWith({value}, index);
    std::optional<Error> problem;
    const std::size_t count = value->children.size();
    for (std::size_t element = 0; element < count && !problem; ++element)
        problem = renderWith({&value->children[element], element, count}, index);
    return problem;
}

std::optional<Error> TemplateRenderer::renderWith(const Frame &frame, std::size_t index)
{
    ++m_steps;
    m_frames.push_back(frame);
    std::optional<Error> problem = render(index + 1, m_source.tokens[index].end);
    m_frames.pop_back();
    return problem;
}

/// Returns null if there is no such value.
const ConfigValue *TemplateRenderer::lookUp(const std::string &name)
{
    bool hasBeginning = false;
    if (const auto whole = m_values.find(name); whole != m_values.end())
        return &whole->second;
    if (name.starts_with("app/")) {
        const std::size_t slash = name.find('/', 4);
        return findMember(m_values.at(name.substr(0, slash)), std::string_view(name).substr(slash + 1), hasBeginning);
    }
    for (auto frame = m_frames.rbegin(); frame != m_frames.rend() && !hasBeginning; ++frame) {
        if (const ConfigValue *value = name == "." ? frame->value : findMember(*frame->value, name, hasBeginning))
            return value;
        if (const ConfigValue *value = findPosition(*frame, name))
            return value;
    }
    return nullptr;
}

/// Follows a name with dots. Keys may contain dots, too. hasBeginning: is set if a member begins the name.
const ConfigValue *TemplateRenderer::findMember(const ConfigValue &object, std::string_view name, bool &hasBeginning)
{
    if (object.type != ConfigValue::Type::Object)
        return nullptr;
    m_steps += object.children.size();
    if (const ConfigValue *member = object.find(name))
        return member;
    for (const ConfigValue &member : object.children) {
        if (!name.starts_with(member.key) || name[member.key.size()] != '.')
            continue;
        hasBeginning = true;
        if (const ConfigValue *value = findMember(member, name.substr(member.key.size() + 1), hasBeginning))
            return value;
    }
    return nullptr;
}

/// Returns `first`, `last` or `index` in a list.
const ConfigValue *TemplateRenderer::findPosition(const Frame &frame, std::string_view name)
{
    if (frame.count == 0)
        return nullptr;
    if (name == "index")
        m_position = {ConfigValue::Type::Number, std::to_string(frame.index)};
    else if (name == "first" || name == "last")
        m_position = jsonBoolean(frame.index == (name == "first" ? 0 : frame.count - 1));
    else
        return nullptr;
    return &m_position;
}

/// Names the innermost host for a message.
std::string TemplateRenderer::hostPhrase() const
{
    std::string phrase;
    for (const Frame &frame : m_frames) {
        if (frame.value->find("master") != nullptr && frame.value->find("endpoints") != nullptr)
            phrase = " for the host " + frame.value->at("name").text;
    }
    return phrase;
}

} // namespace

ConfigValue templateValueOf(const Configuration &configuration)
{
    ConfigValue value = configuration.values;
    if (hasOnlyStringValues(configuration.format))
        markFalseStrings(value);
    return value;
}

Result<std::string, Error> renderTemplate(const Template &source, const TemplateValues &values)
{
    TemplateRenderer renderer(source, values);
    if (std::optional<Error> problem = renderer.render(0, source.tokens.size()))
        return *std::move(problem);
    if (std::optional<std::string> bytes = encodeText(renderer.text(), source.encoding))
        return *std::move(bytes);
    return Error{source.path
                 + " is not UTF-8, and a value has a character that Latin-1 lacks. Save the template as UTF-8."};
}

} // namespace nesoi::client
