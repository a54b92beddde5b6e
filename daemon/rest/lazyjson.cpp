// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/lazyjson.h"

#include "resource/canonicaljson.h"

namespace nesoi
{

namespace
{

class LazyJsonSource : public BodySource
{
public:
    explicit LazyJsonSource(LazyJson root)
        : m_root(std::move(root))
    {
    }

    State read(QByteArray &part) override
    {
        if (m_root)
            begin(part, *std::exchange(m_root, std::nullopt));
        while (!m_open.empty()) {
            if (part.size() >= partSize)
                return State::More;
            if (std::optional<LazyJson> element = m_open.back().value.next())
                add(part, *std::move(element));
            else
                close(part);
        }
        part.append('\n');
        return State::Complete;
    }

private:
    struct Open {
        LazyJson value;
        bool hasElements = false;
    };

    [[nodiscard]] QByteArray indentation() const { return {2 * std::ssize(m_open), ' '}; }

    void begin(QByteArray &out, LazyJson &&value)
    {
        if (value.next) {
            out.append(value.isObject ? '{' : '[');
            m_open.push_back({std::move(value)});
        } else if (value.text.endsWith('\n')) {
            appendIndented(out, value.text, indentation());
        } else {
            out.append(value.text);
        }
    }

    void add(QByteArray &out, LazyJson &&element)
    {
        out.append(std::exchange(m_open.back().hasElements, true) ? ",\n" : "\n").append(indentation());
        if (m_open.back().value.isObject)
            out.append(jsonString(element.key)).append(": ");
        begin(out, std::move(element));
    }

    void close(QByteArray &out)
    {
        const Open closed = std::move(m_open.back());
        m_open.pop_back();
        if (closed.hasElements)
            out.append('\n').append(indentation());
        out.append(closed.value.isObject ? '}' : ']');
    }

    std::optional<LazyJson> m_root; ///< Until the first part.
    std::vector<Open> m_open; ///< The arrays and objects that have begun, the innermost last.
};

} // namespace

LazyJson LazyJson::member(QByteArray name, LazyJson value)
{
    value.key = std::move(name);
    return value;
}

LazyJson::Next LazyJson::each(std::vector<LazyJson> values)
{
    return each(std::move(values), std::identity());
}

BodySourceFactory sourceOf(LazyJson value)
{
    return [root = std::move(value)] { return std::make_unique<LazyJsonSource>(root); };
}

} // namespace nesoi
