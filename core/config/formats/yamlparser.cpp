// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/formats/parsers.h"
#include "config/formats/yamloutline.h"
#include "config/formats/yamlsource.h"
#include "config/text/encoding.h"

#include <algorithm>
#include <charconv>
#include <deque>
#include <map>
#include <set>

namespace nesoi
{

namespace
{

using Type = ConfigValue::Type;

constexpr size_t maxYamlNodes = maxFileDocumentBytes / 8; ///< More do not fit into a document.
// libyaml compares each %TAG with all others, and copies its prefix for each use.
constexpr size_t maxTagDirectives = 100;
constexpr size_t maxTagBytes = 1024;

/// Resolves a plain scalar by the core schema of YAML 1.2.
ConfigValue resolvePlainScalar(std::string_view text)
{
    if (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL")
        return {};
    if (text == "true" || text == "True" || text == "TRUE")
        return {Type::Boolean, "true"};
    if (text == "false" || text == "False" || text == "FALSE")
        return {Type::Boolean, "false"};
    if (text.starts_with("0x") || text.starts_with("0o")) {
        std::uint64_t number = 0;
        const auto [end, error] = std::from_chars(text.begin() + 2, text.end(), number, text[1] == 'x' ? 16 : 8);
        if (error == std::errc() && end == text.end())
            return {Type::Number, std::to_string(number)};
    }
    return decimalOrString(text);
}

/// Returns whether a scalar is a string whatever its text is. Unknown tags make no difference.
bool isAlwaysString(std::string_view tag, yaml_scalar_style_t style)
{
    constexpr std::string_view standard = "tag:yaml.org,2002:";
    const std::string_view name = tag.starts_with(standard) ? tag.substr(standard.size()) : "";
    if (name == "null" || name == "bool" || name == "int" || name == "float" || name == "merge")
        return false;
    return tag == "!" || name == "str" || name == "binary" || style != YAML_PLAIN_SCALAR_STYLE;
}

/// A node of the YAML graph. An alias is another pointer to it, so its cost is known before it is copied.
struct YamlNode {
    enum class Kind : std::uint8_t { Plain, String, Sequence, Mapping };

    Kind kind = Kind::Plain;
    std::string text{};
    std::vector<const YamlNode *> children{}; ///< Of a mapping: keys and values in turn. Keys are scalars.
    size_t line = 0; ///< Where it begins, from 1.
    std::string spelling{};
    // With all aliases expanded:
    size_t bytes = 2; ///< About its size as compact JSON.
    size_t spellingBytes = 0;
    size_t nodes = 1;
    size_t height = 0; ///< Levels of collections.
    bool isOpen = false; ///< Its end was not parsed yet.

    [[nodiscard]] bool isMergeKey() const { return kind == Kind::Plain && text == "<<"; }
    [[nodiscard]] bool isMapping() const { return kind == Kind::Mapping; }
    [[nodiscard]] bool canBeMerged() const
    {
        return isMapping() || (kind == Kind::Sequence && std::ranges::all_of(children, &YamlNode::isMapping));
    }

    void add(const YamlNode *child)
    {
        children.push_back(child);
        bytes += child->bytes;
        spellingBytes += child->spellingBytes;
        nodes += child->nodes;
        height = std::max(height, child->height + 1);
    }
};

ConfigValue expand(const YamlNode &node);

/// Adds the members of a mapping, or of a sequence of mappings, that the object does not have yet.
void mergeInto(ObjectBuilder &object, const YamlNode &source)
{
    if (!source.isMapping()) {
        for (const YamlNode *mapping : source.children)
            mergeInto(object, *mapping);
        return;
    }
    for (ConfigValue &member : expand(source).children) {
        if (std::string key = member.key; !object.contains(key))
            object.set(std::move(key), std::move(member));
    }
}

ConfigValue expandValue(const YamlNode &node)
{
    if (node.kind == YamlNode::Kind::Plain)
        return resolvePlainScalar(node.text);
    if (node.kind == YamlNode::Kind::String)
        return ConfigValue::string(node.text);
    if (node.kind == YamlNode::Kind::Sequence) {
        ConfigValue array{Type::Array};
        array.children.reserve(node.children.size());
        for (const YamlNode *child : node.children)
            array.children.push_back(withLine(expand(*child), child->line));
        return array;
    }
    ObjectBuilder object;
    for (size_t i = 0; i < node.children.size(); i += 2) {
        if (node.children[i]->isMergeKey())
            mergeInto(object, *node.children[i + 1]);
        else
            object.set(node.children[i]->text, withLine(expand(*node.children[i + 1]), node.children[i]->line));
    }
    return std::move(object).finish();
}

ConfigValue expand(const YamlNode &node)
{
    ConfigValue value = expandValue(node);
    value.spelling = node.spelling;
    return value;
}

/// Builds the graph from the events of libyaml. Each parse…() begins at the first event of its node and ends at the
/// last one. After an error, functions return false or null.
class YamlComposer
{
public:
    YamlComposer(std::string_view text, const ParseLimits &limits)
        : m_text(text)
        , m_source(text, limits)
        , m_reader(m_source.adapted())
        , m_limits(limits)
    {
    }
    ~YamlComposer() { yaml_event_delete(&m_event); }

    ParsedConfig parse(SourceEntry *outline)
    {
        YamlNode documents{YamlNode::Kind::Sequence};
        while (advanceBefore(YAML_STREAM_END_EVENT)) {
            m_anchors.clear();
            if (m_event.type != YAML_DOCUMENT_START_EVENT || !advanceBefore(YAML_DOCUMENT_END_EVENT))
                continue;
            if (const YamlNode *root = parseNode(0, outline ? &outline->children.emplace_back() : nullptr))
                documents.add(root);
        }
        if (outline)
            finishYamlOutline(*outline, m_text);
        if (!m_error && documents.children.size() > 1 && documents.height > m_limits.maxDepth)
            fail(tooDeepCause(m_limits));
        if (m_error)
            return *m_error;
        if (documents.children.empty())
            return ConfigValue();
        return expand(documents.children.size() == 1 ? *documents.children.front() : documents);
    }

private:
    /// Reads the next event. Returns whether it is another one than this.
    bool advanceBefore(yaml_event_type_t end)
    {
        yaml_event_delete(&m_event);
        if (!m_error && !yaml_parser_parse(m_reader.parser(), &m_event))
            m_error = m_reader.error();
        return !m_error && m_event.type != end;
    }

    /// Returns the place of a mark in the text. libyaml counts characters.
    size_t placeOf(const yaml_mark_t &mark)
    {
        for (; m_characters < mark.index && m_bytes < m_text.size(); ++m_characters) {
            while (++m_bytes < m_text.size() && isUtf8Continuation(m_text[m_bytes])) { }
        }
        for (; m_characters > mark.index; --m_characters) {
            while (isUtf8Continuation(m_text[--m_bytes])) { }
        }
        return m_bytes;
    }

    /// entry: gets the outline of the node, or is null.
    const YamlNode *parseNode(size_t depth, SourceEntry *entry)
    {
        std::string spelling;
        if (entry)
            spelling = beginYamlEntry(*entry, m_event, m_text, placeOf(m_event.start_mark), placeOf(m_event.end_mark));
        if (m_event.type == YAML_ALIAS_EVENT)
            return parseAlias(depth);
        // The events of all nodes begin with these two members.
        const yaml_char_t *anchor = m_event.data.scalar.anchor;
        const std::string_view tag = m_event.data.scalar.tag ? reinterpret_cast<char *>(m_event.data.scalar.tag) : "";
        if (tag.size() > maxTagBytes)
            return fail("this tag is too long");
        if (!charge(1, 0))
            return nullptr;
        YamlNode &node = m_nodes.emplace_back();
        node.line = m_event.start_mark.line + 1;
        node.spelling = std::move(spelling);
        node.spellingBytes = node.spelling.size();
        if (anchor)
            m_anchors[m_source.anchor(m_event, anchor)] = &node;
        if (m_event.type != YAML_SCALAR_EVENT)
            return depth < m_limits.maxDepth ? parseCollection(node, depth + 1, entry) : fail(tooDeepCause(m_limits));
        node.kind = isAlwaysString(tag, m_event.data.scalar.style) ? YamlNode::Kind::String : YamlNode::Kind::Plain;
        node.text = m_source.scalar(m_event);
        node.bytes += node.text.size();
        return &node;
    }

    const YamlNode *parseAlias(size_t depth)
    {
        const auto found = m_anchors.find(m_source.anchor(m_event, m_event.data.alias.anchor));
        if (found == m_anchors.end())
            return fail("no anchor before this alias has its name; a string that begins with * needs quotes");
        const YamlNode *node = found->second;
        if (node->isOpen)
            return fail("this alias is inside of its own anchor");
        if (depth + node->height > m_limits.maxDepth)
            return fail(tooDeepCause(m_limits));
        // A spelling can be far longer than its value. Escapes alone make it at most ten times as long.
        return charge(node->nodes, std::max(node->bytes, node->spellingBytes / 16)) ? node : nullptr;
    }

    const YamlNode *parseCollection(YamlNode &node, size_t depth, SourceEntry *entry)
    {
        node.kind = m_event.type == YAML_MAPPING_START_EVENT ? YamlNode::Kind::Mapping : YamlNode::Kind::Sequence;
        node.height = 1;
        node.isOpen = true;
        std::set<std::string_view> keys;
        while (advanceBefore(node.isMapping() ? YAML_MAPPING_END_EVENT : YAML_SEQUENCE_END_EVENT)) {
            const yaml_mark_t begin = m_event.start_mark;
            const bool isKey = node.isMapping() && node.children.size() % 2 == 0;
            SourceEntry part;
            const YamlNode *child
                = isKey ? parseKey(depth, entry ? &part : nullptr) : parseNode(depth, entry ? &part : nullptr);
            if (!child)
                return nullptr;
            if (entry && isKey)
                entry->children.push_back({.key = child->text, .begin = part.tagBegin, .keyEnd = part.end});
            else if (entry)
                addYamlValue(*entry, std::move(part), m_text);
            if (isKey && !child->isMergeKey() && !keys.insert(child->text).second)
                return fail("this key occurs twice", begin);
            if (node.isMapping() && !isKey && node.children.back()->isMergeKey() && !child->canBeMerged())
                return fail("the value of << must be a mapping, or a list of mappings", begin);
            node.add(child);
        }
        node.isOpen = false;
        if (entry && !m_error && entry->form == SourceEntry::Form::Flow)
            entry->end = placeOf(m_event.end_mark);
        return m_error ? nullptr : &node;
    }

    /// Parses a key. A collection becomes its JSON text.
    const YamlNode *parseKey(size_t depth, SourceEntry *entry)
    {
        const YamlNode *key = parseNode(depth, entry);
        if (!key || key->height == 0)
            return key;
        YamlNode &string = m_nodes.emplace_back(YamlNode{YamlNode::Kind::String, printCompact(expand(*key))});
        string.bytes += string.text.size();
        return charge(1, string.bytes) ? &string : nullptr; // Each key in a key doubles the number of escapes.
    }

    /// Counts new nodes and copied bytes. Returns whether they are within the limits.
    bool charge(size_t nodes, size_t copiedBytes)
    {
        m_expandedNodes += nodes;
        m_copiedBytes += copiedBytes;
        if (m_copiedBytes > m_limits.maxAliasBytes)
            fail("aliases may expand to at most " + std::to_string(m_limits.maxAliasBytes) + " bytes");
        else if (m_expandedNodes > maxYamlNodes)
            fail("a file may have at most " + std::to_string(maxYamlNodes) + " keys and values");
        return !m_error;
    }

    const YamlNode *fail(std::string cause, std::optional<yaml_mark_t> place = {})
    {
        const yaml_mark_t mark = place.value_or(m_event.start_mark);
        m_error = SyntaxError{mark.line + 1, mark.column + 1, std::move(cause)};
        return nullptr;
    }

    std::string_view m_text;
    size_t m_characters = 0; ///< The last mark of placeOf(),
    size_t m_bytes = 0; ///< and its result.
    YamlSource m_source;
    YamlReader m_reader;
    ParseLimits m_limits;
    yaml_event_t m_event{};
    std::deque<YamlNode> m_nodes; ///< Owns all nodes, and never moves them.
    std::map<std::u32string_view, const YamlNode *> m_anchors; ///< Of the current document.
    size_t m_expandedNodes = 0;
    size_t m_copiedBytes = 0;
    std::optional<SyntaxError> m_error;
};

} // namespace

ParsedConfig parseYamlFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline)
{
    size_t directives = 0;
    for (size_t i = text.find("%TAG"); i != std::string_view::npos; i = text.find("%TAG", i + 1)) {
        const bool isDirective = text.substr(i + 4, 1) == " " || text.substr(i + 4, 1) == "\t";
        if (isDirective && ++directives > maxTagDirectives)
            return SyntaxError::at(text, i, "there are too many %TAG directives");
    }
    return YamlComposer(text, limits).parse(outline);
}

} // namespace nesoi
