// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/membersplitter.h"
#include "base/document.h"

#include <utility>

namespace nesoi::client
{

MemberSplitter::MemberSplitter(Function function)
    : m_function(std::move(function))
{
}

bool MemberSplitter::add(std::string_view part)
{
    for (const char c : part)
        m_state = stateAfter(c);
    if (m_member.size() > maxBodyBytes)
        m_state = State::Invalid;
    return m_state != State::Invalid;
}

MemberSplitter::State MemberSplitter::stateAfter(char c)
{
    switch (m_state) {
    case State::Before:
    case State::After:
    case State::Invalid:
        if (m_state == State::Before && c == '{') {
            m_member = "{";
            return State::Inside;
        }
        return c == ' ' || c == '\n' || c == '\r' || c == '\t' ? m_state : State::Invalid;
    case State::InString:
        m_member += c;
        if (c == '\\')
            return State::InEscape;
        return c == '"' ? State::Inside : State::InString;
    case State::InEscape:
        m_member += c;
        return State::InString;
    case State::Inside:
        break;
    }
    if (m_depth == 0 && (c == ',' || c == '}' || c == ']')) {
        if (c == ']' || !parseMember())
            return State::Invalid;
        return c == ',' ? State::Inside : State::After;
    }
    m_member += c;
    if (c == '{' || c == '[')
        ++m_depth;
    else if (c == '}' || c == ']')
        --m_depth;
    return c == '"' ? State::InString : State::Inside;
}

bool MemberSplitter::parseMember()
{
    m_member += '}';
    const ConfigValue object = parseResponse(m_member);
    m_member.resize(1);
    for (const ConfigValue &member : object.children)
        m_function(member);
    return object.type == ConfigValue::Type::Object;
}

} // namespace nesoi::client
