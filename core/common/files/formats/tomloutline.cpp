// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// toml++ tells neither how a table was defined nor where its keys end. This scanner does, for a text that is valid.

#include "common/files/formats/parsers.h"

#include <algorithm>
#include <map>

namespace nesoi
{

namespace
{

class TomlOutliner
{
public:
    explicit TomlOutliner(std::string_view text)
        : m_text(text)
        , m_place(text.starts_with("\xEF\xBB\xBF") ? 3 : 0)
    {
    }

    SourceEntry scan(ConfigValue &values)
    {
        Node root{{.form = Form::Block}};
        Node *section = &root;
        for (char first = next(); first != '\0'; first = next()) {
            if (first == '[')
                section = &scanHeader(root);
            else
                scanPair(*section, m_place);
            section->entry.end = m_place;
        }
        return finish(root, values);
    }

private:
    using Form = SourceEntry::Form;

    /// An entry whose children can be found by their keys.
    struct Node {
        SourceEntry entry{};
        std::vector<Node> children{};
        std::map<std::string, size_t> places{};
    };

    /// Moves on to the next character that is no white space or comment, and returns it; 0 at the end.
    char next()
    {
        m_place = skipSpaceAndComments(m_text, m_place);
        return m_place < m_text.size() ? m_text[m_place] : '\0';
    }

    bool take(char character)
    {
        const bool isNext = next() == character;
        m_place += isNext ? 1 : 0;
        return isNext;
    }

    /// Takes a string, or anything else up to one of the delimiters.
    std::string_view takeToken(std::string_view delimiters)
    {
        const bool isString = next() == '"' || next() == '\'';
        const size_t end = isString ? endOfTomlString(m_text, m_place) : m_text.find_first_of(delimiters, m_place + 1);
        const std::string_view token = trimBlanks(m_text.substr(m_place, end - m_place));
        m_place += token.size();
        return token;
    }

    /// Takes one part of a dotted key, and returns its child of a table. begin: of the pair or header.
    Node &takeKey(Node &table, size_t begin)
    {
        const std::string_view written = takeToken(" \t.=]");
        std::string key(written);
        if (written.contains('\\')) {
            if (const auto pair = parseTomlFile(key + "=0", {}, nullptr))
                key = pair->children.front().key;
        } else if (written.starts_with('"') || written.starts_with('\'')) {
            key = written.substr(1, written.size() - 2);
        }
        const auto [place, isNew] = table.places.try_emplace(key, table.children.size());
        if (isNew)
            table.children.push_back(
                {{Form::Implied, false, std::move(key), begin, m_place, m_place, m_place, m_place}});
        return table.children[place->second];
    }

    Node &scanHeader(Node &root)
    {
        const size_t begin = m_place++;
        const bool isList = take('[');
        Node *table = &takeKey(root, begin);
        while (take('.'))
            table = &takeKey(table->entry.isList ? table->children.back() : *table, begin);
        take(']');
        if (isList) {
            take(']');
            table->entry.isList = true;
            table = &table->children.emplace_back();
        }
        table->entry = {Form::Block, false, table->entry.key, begin, m_place, m_place, m_place};
        return *table;
    }

    void scanPair(Node &table, size_t begin)
    {
        Node &node = takeKey(table, begin);
        if (take('.')) {
            scanPair(node, begin);
            node.entry.end = m_place;
        } else {
            take('=');
            scanValue(node);
        }
    }

    void scanValue(Node &node)
    {
        const char first = next();
        SourceEntry &entry = node.entry;
        entry.tagBegin = entry.valueBegin = m_place;
        entry.isList = first == '[';
        entry.form = take('[') || take('{') ? Form::Flow : Form::Scalar;
        if (entry.form == Form::Scalar)
            takeToken(",]}#\r\n");
        for (; entry.form == Form::Flow && next() != '\0' && !take(entry.isList ? ']' : '}'); take(',')) {
            if (entry.isList)
                scanValue(node.children.emplace_back(Node{{.begin = m_place, .keyEnd = m_place}}));
            else
                scanPair(node, m_place);
        }
        entry.end = m_place;
    }

    SourceEntry finish(Node &node, ConfigValue &value) const
    {
        if (node.entry.form == Form::Scalar)
            value.spelling = node.entry.valueIn(m_text);
        node.entry.children.resize(node.children.size());
        for (size_t i = 0; i < value.children.size(); ++i) {
            const size_t place = node.entry.isList ? i : node.places.at(value.children[i].key);
            node.entry.children.at(place) = finish(node.children.at(place), value.children[i]);
        }
        return std::move(node.entry);
    }

    std::string_view m_text;
    size_t m_place;
};

} // namespace

size_t endOfTomlString(std::string_view text, size_t begin)
{
    const char quote = text[begin];
    const bool isMultiline = text.substr(begin, 3) == std::string(3, quote);
    const std::string_view delimiter = text.substr(begin, isMultiline ? 3 : 1);
    size_t i = begin + delimiter.size();
    while (i < text.size() && !text.substr(i).starts_with(delimiter))
        i += text[i] == '\\' && quote == '"' ? 2 : 1;
    return std::min(isMultiline ? text.find_first_not_of(quote, i) : i + 1, text.size());
}

SourceEntry outlineOfToml(std::string_view text, ConfigValue &values)
{
    return TomlOutliner(text).scan(values);
}

} // namespace nesoi
