// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/parsers.h"
#include "common/files/formats/yamloutline.h"
#include "common/files/formats/yamlsource.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <charconv>
#include <deque>
#include <map>
#include <memory>
#include <memory_resource>
#include <set>
#include <span>

namespace nesoi
{

namespace
{

using Type = ConfigValue::Type;

constexpr size_t maxYamlNodes = maxFileDocumentBytes / 8; ///< More do not fit into a document.
// libyaml compares each %TAG with all others, and copies its prefix for each use.
constexpr size_t maxTagDirectives = 100;
constexpr size_t maxTagBytes = 1024;
constexpr size_t fewYamlKeys = 8; ///< Most mappings have no more.

/// Resolves a plain scalar by the core schema of YAML 1.2. Returns its type, and appends its text to the result.
[[gnu::flatten]] Type resolvePlainScalar(std::string_view text, std::string &result)
{
    const auto resolveAs = [&result](Type type, std::string_view resolved) {
        result += resolved;
        return type;
    };
    if (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL")
        return Type::Null;
    if (text == "true" || text == "True" || text == "TRUE")
        return resolveAs(Type::Boolean, "true");
    if (text == "false" || text == "False" || text == "FALSE")
        return resolveAs(Type::Boolean, "false");
    if (text[0] > '9')
        return resolveAs(Type::String, text);
    if (text.starts_with("0x") || text.starts_with("0o")) {
        std::uint64_t number = 0;
        const auto [end, error] = std::from_chars(text.begin() + 2, text.end(), number, text[1] == 'x' ? 16 : 8);
        if (error == std::errc() && end == text.end())
            return resolveAs(Type::Number, std::to_string(number));
    }
    const ConfigValue decimal = decimalOrString(text);
    return resolveAs(decimal.type, decimal.text);
}

/// Returns whether a scalar is a string whatever its text is. Unknown tags make no difference.
bool isAlwaysString(std::string_view tag, yaml_scalar_style_t style)
{
    if (tag.empty())
        return style != YAML_PLAIN_SCALAR_STYLE;
    constexpr std::string_view standard = "tag:yaml.org,2002:";
    const std::string_view name = tag.starts_with(standard) ? tag.substr(standard.size()) : "";
    if (name == "null" || name == "bool" || name == "int" || name == "float" || name == "merge")
        return false;
    return tag == "!" || name == "str" || name == "binary" || style != YAML_PLAIN_SCALAR_STYLE;
}

/// A node of the YAML graph. An alias shares the parts of its anchor, so its cost is known before they are copied.
struct YamlNode {
    enum class Kind : std::uint8_t { Plain, String, Sequence, Mapping };

    Kind kind = Kind::Plain;
    std::uint32_t line = 0; ///< Where it begins, from 1.
    std::string_view text{};
    std::string_view spelling{};
    const YamlNode *firstChild = nullptr;
    size_t childCount = 0;
    std::vector<ConfigValue> *expanded = nullptr; ///< Replaces the children of a collection that is used only once.

    /// Those of a mapping are keys and values in turn. Keys are scalars.
    [[nodiscard]] std::span<const YamlNode> children() const { return {firstChild, childCount}; }
    [[nodiscard]] bool isMergeKey() const { return kind == Kind::Plain && text == "<<"; }
    [[nodiscard]] bool isMapping() const { return kind == Kind::Mapping; }
    [[nodiscard]] bool canBeMerged() const
    {
        return isMapping()
            || (kind == Kind::Sequence && !expanded && std::ranges::all_of(children(), &YamlNode::isMapping));
    }
};

/// A node with the size that it has if all aliases are expanded.
struct MeasuredYamlNode : YamlNode {
    size_t bytes = 2; ///< About its size as compact JSON.
    size_t spellingBytes = 0;
    size_t nodes = 1;
    size_t height = 0; ///< Levels of collections.

    void count(const MeasuredYamlNode &child)
    {
        bytes += child.bytes;
        spellingBytes += child.spellingBytes;
        nodes += child.nodes;
        height = std::max(height, child.height + 1);
    }
};

ConfigValue expand(const YamlNode &node);

/// Adds the members of a mapping, or of a sequence of mappings, that the object does not have yet.
void mergeInto(ObjectBuilder &object, const YamlNode &source)
{
    if (!source.isMapping()) {
        for (const YamlNode &mapping : source.children())
            mergeInto(object, mapping);
        return;
    }
    for (ConfigValue &member : expand(source).children) {
        if (std::string key = member.key; !object.contains(key))
            object.set(std::move(key), std::move(member));
    }
}

ConfigValue expandWithMerges(std::span<const YamlNode> pairs)
{
    ObjectBuilder object;
    for (size_t i = 0; i < pairs.size(); i += 2) {
        if (pairs[i].isMergeKey())
            mergeInto(object, pairs[i + 1]);
        else
            object.set(std::string(pairs[i].text), withLine(expand(pairs[i + 1]), pairs[i].line));
    }
    return std::move(object).finish();
}

void expandInto(ConfigValue &value, const YamlNode &node);

std::vector<ConfigValue> expandChildren(const YamlNode &collection)
{
    const std::span children = collection.children();
    if (collection.isMapping() && std::ranges::any_of(children, &YamlNode::isMergeKey))
        return expandWithMerges(children).children;
    const size_t step = collection.isMapping() ? 2 : 1;
    std::vector<ConfigValue> values(children.size() / step);
    for (size_t i = 0; i < values.size(); ++i) {
        expandInto(values[i], children[i * step + step - 1]);
        values[i].line = children[i * step].line;
        if (collection.isMapping())
            values[i].key += children[i * step].text;
    }
    return values;
}

/// value: a new one.
void expandInto(ConfigValue &value, const YamlNode &node)
{
    value.spelling += node.spelling;
    if (node.kind == YamlNode::Kind::Plain) {
        value.type = resolvePlainScalar(node.text, value.text);
    } else if (node.kind == YamlNode::Kind::String) {
        value.type = Type::String;
        value.text = node.text;
    } else {
        value.type = node.isMapping() ? Type::Object : Type::Array;
        value.children = node.expanded ? std::move(*node.expanded) : expandChildren(node);
    }
}

ConfigValue expand(const YamlNode &node)
{
    ConfigValue value;
    expandInto(value, node);
    return value;
}

/// Builds the graph from the events of libyaml. Each parse…() begins at the first event of its node and ends at the
/// last one. After an error, functions return false.
class YamlComposer
{
public:
    YamlComposer(std::string_view text, const ParseLimits &limits)
        : m_text(text)
        , m_isAscii(std::none_of(text.begin(), text.end(), [](char c) { return isUtf8Continuation(c); }))
        , m_source(text, limits)
        , m_reader(m_source.adapted())
        , m_limits(limits)
    {
    }
    ~YamlComposer() { yaml_event_delete(&m_event); }

    ParsedConfig parse(SourceEntry *outline)
    {
        MeasuredYamlNode documents{{YamlNode::Kind::Sequence}};
        while (advanceBefore(YAML_STREAM_END_EVENT)) {
            m_anchors.clear();
            if (m_event.type != YAML_DOCUMENT_START_EVENT || !advanceBefore(YAML_DOCUMENT_END_EVENT))
                continue;
            MeasuredYamlNode root;
            if (parseNode(root, 0, outline ? &outline->children.emplace_back() : nullptr))
                addChild(documents, root);
        }
        documents.firstChild = m_children.data();
        if (outline)
            finishYamlOutline(*outline, m_text);
        if (!m_error && documents.childCount > 1 && documents.height > m_limits.maxDepth)
            fail(tooDeepCause(m_limits));
        if (m_error)
            return *m_error;
        if (documents.childCount == 0)
            return ConfigValue();
        return expand(documents.childCount == 1 ? *documents.firstChild : documents);
    }

private:
    using Anchored = std::optional<MeasuredYamlNode>; ///< Empty until the end of the node is parsed.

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
        if (m_isAscii)
            return std::min(mark.index, m_text.size());
        for (; m_characters < mark.index && m_bytes < m_text.size(); ++m_characters) {
            while (++m_bytes < m_text.size() && isUtf8Continuation(m_text[m_bytes])) { }
        }
        for (; m_characters > mark.index; --m_characters) {
            while (isUtf8Continuation(m_text[--m_bytes])) { }
        }
        return m_bytes;
    }

    /// Returns a copy that lives as long as the graph.
    template <typename Item>
    const Item *keep(std::span<const Item> items)
    {
        Item *copy = std::pmr::polymorphic_allocator<Item>(&m_graph).allocate(items.size());
        std::uninitialized_copy(items.begin(), items.end(), copy);
        return copy;
    }

    std::string_view keepText(std::string_view text) { return {keep<char>(text), text.size()}; }

    void addChild(MeasuredYamlNode &collection, const MeasuredYamlNode &child)
    {
        m_children.push_back(child);
        ++collection.childCount;
        collection.count(child);
    }

    void keepChildren(YamlNode &collection)
    {
        const std::span children = std::span(m_children).last(collection.childCount);
        collection.firstChild = children.data();
        // Only aliases and lists of merged mappings need the graph.
        if (m_anchored.empty() && (collection.isMapping() || !collection.canBeMerged()))
            collection.expanded = &m_expanded.emplace_back(expandChildren(collection));
        collection.firstChild = collection.expanded ? nullptr : keep<YamlNode>(children);
        m_children.resize(m_children.size() - children.size());
    }

    /// Begins the outline of a node, and returns its spelling.
    std::string_view beginEntry(SourceEntry &entry)
    {
        const std::string_view tag
            = beginYamlEntry(entry, m_event, m_text, placeOf(m_event.start_mark), placeOf(m_event.end_mark));
        const std::string_view value = m_event.type == YAML_SCALAR_EVENT ? entry.valueIn(m_text) : "";
        if (tag.empty() || value.empty())
            return tag.empty() ? value : tag;
        return keepText(std::string(tag).append(" ").append(value));
    }

    /// entry: gets the outline of the node, or is null.
    bool parseNode(MeasuredYamlNode &node, size_t depth, SourceEntry *entry)
    {
        node.spelling = entry ? beginEntry(*entry) : "";
        if (m_event.type == YAML_ALIAS_EVENT)
            return parseAlias(node, depth);
        // The events of all nodes begin with these two members.
        const yaml_char_t *anchor = m_event.data.scalar.anchor;
        const std::string_view tag = m_event.data.scalar.tag ? reinterpret_cast<char *>(m_event.data.scalar.tag) : "";
        if (tag.size() > maxTagBytes)
            return fail("this tag is too long");
        if (!charge(1, 0))
            return false;
        node.line = std::uint32_t(m_event.start_mark.line + 1);
        node.spellingBytes = node.spelling.size();
        Anchored *anchored = anchor ? &m_anchored.emplace_back() : nullptr;
        if (anchored)
            m_anchors[m_source.anchor(m_event, anchor)] = anchored;
        if (m_event.type == YAML_SCALAR_EVENT) {
            node.kind = isAlwaysString(tag, m_event.data.scalar.style) ? YamlNode::Kind::String : YamlNode::Kind::Plain;
            const std::string_view text = m_source.scalar(m_event);
            node.text = text == node.spelling ? node.spelling : keepText(text);
            node.bytes += node.text.size();
        } else if (!parseCollection(node, depth + 1, entry)) {
            return false;
        }
        if (anchored)
            *anchored = node;
        return true;
    }

    bool parseAlias(MeasuredYamlNode &node, size_t depth)
    {
        const auto found = m_anchors.find(m_source.anchor(m_event, m_event.data.alias.anchor));
        if (found == m_anchors.end())
            return fail("no anchor before this alias has its name; a string that begins with * needs quotes");
        const Anchored &anchored = *found->second;
        if (!anchored)
            return fail("this alias is inside of its own anchor");
        node = *anchored;
        if (depth + node.height > m_limits.maxDepth)
            return fail(tooDeepCause(m_limits));
        // A spelling can be far longer than its value. Escapes alone make it at most ten times as long.
        return charge(node.nodes, std::max(node.bytes, node.spellingBytes / 16));
    }

    bool parseCollection(MeasuredYamlNode &node, size_t depth, SourceEntry *entry)
    {
        if (depth > m_limits.maxDepth)
            return fail(tooDeepCause(m_limits));
        node.kind = m_event.type == YAML_MAPPING_START_EVENT ? YamlNode::Kind::Mapping : YamlNode::Kind::Sequence;
        node.height = 1;
        std::set<std::string_view> keys;
        const yaml_event_type_t end = node.isMapping() ? YAML_MAPPING_END_EVENT : YAML_SEQUENCE_END_EVENT;
        SourceEntry keyEntry;
        if (entry && m_limits.isOutlinedKey)
            entry->children.reserve(fewYamlKeys);
        while (advanceBefore(end)) {
            keyEntry.children.clear();
            if (node.isMapping() && (!parseKey(node, keys, depth, entry ? &keyEntry : nullptr) || !advanceBefore(end)))
                return false;
            const yaml_mark_t begin = m_event.start_mark;
            MeasuredYamlNode value;
            if (!parseNode(value, depth, entry ? &entry->children.emplace_back() : nullptr))
                return false;
            if (node.isMapping() && m_children.back().isMergeKey() && !value.canBeMerged())
                return fail("the value of << must be a mapping, or a list of mappings", begin);
            if (entry && node.isMapping())
                entry->children.back().key.append(m_children.back().text);
            if (entry)
                finishYamlEntry(*entry, keyEntry, m_text);
            addChild(node, value);
        }
        keepChildren(node);
        if (entry && !m_error)
            endCollectionEntry(*entry);
        return !m_error;
    }

    void endCollectionEntry(SourceEntry &entry)
    {
        if (entry.form == SourceEntry::Form::Flow)
            entry.end = placeOf(m_event.end_mark);
        const auto isNeeded
            = [this](const SourceEntry &child) { return !child.children.empty() || m_limits.isOutlinedKey(child.key); };
        if (m_limits.isOutlinedKey && std::ranges::none_of(entry.children, isNeeded))
            entry.children = std::vector<SourceEntry>();
    }

    /// Parses a key, and adds it to its mapping. A collection becomes its JSON text.
    /// laterKeys: those after the first few, which are searched one by one.
    bool parseKey(MeasuredYamlNode &mapping, std::set<std::string_view> &laterKeys, size_t depth, SourceEntry *entry)
    {
        const yaml_mark_t begin = m_event.start_mark;
        MeasuredYamlNode key;
        if (!parseNode(key, depth, entry))
            return false;
        if (key.height > 0) {
            key = {{.kind = YamlNode::Kind::String, .text = keepText(printCompact(expand(key)))}};
            key.bytes += key.text.size();
            if (!charge(1, key.bytes)) // Each key in a key doubles the number of escapes.
                return false;
        }
        const std::span pairs = std::span(m_children).last(mapping.childCount);
        bool isRepeated = pairs.size() >= 2 * fewYamlKeys && !key.isMergeKey() && !laterKeys.insert(key.text).second;
        for (size_t i = 0; i < std::min(pairs.size(), 2 * fewYamlKeys) && !isRepeated; i += 2)
            isRepeated = pairs[i].text == key.text && !pairs[i].isMergeKey() && !key.isMergeKey();
        addChild(mapping, key);
        return !isRepeated || fail("this key occurs twice", begin);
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

    bool fail(std::string cause, std::optional<yaml_mark_t> place = {})
    {
        const yaml_mark_t mark = place.value_or(m_event.start_mark);
        m_error = SyntaxError{mark.line + 1, mark.column + 1, std::move(cause)};
        return false;
    }

    std::string_view m_text;
    bool m_isAscii;
    size_t m_characters = 0; ///< The last mark of placeOf(),
    size_t m_bytes = 0; ///< and its result.
    YamlSource m_source;
    YamlReader m_reader;
    ParseLimits m_limits;
    yaml_event_t m_event{};
    std::pmr::monotonic_buffer_resource m_graph; ///< Owns the texts and children of all nodes.
    std::vector<YamlNode> m_children; ///< Those of all open collections.
    std::deque<std::vector<ConfigValue>> m_expanded;
    std::deque<Anchored> m_anchored;
    std::map<std::string, const Anchored *> m_anchors; ///< Of the current document.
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
