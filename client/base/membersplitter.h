// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace nesoi::client
{

/// Parses a JSON object that arrives in parts, and keeps only one of its members in memory.
class MemberSplitter
{
public:
    using Function = std::function<void(const ConfigValue &member)>;

    explicit MemberSplitter(Function function);

    /// Calls the function with each member that this part completes. Returns false if the text is no JSON object.
    bool add(std::string_view part);
    /// Returns whether the object has ended, and all text was valid.
    [[nodiscard]] bool isComplete() const { return m_state == State::After; }

private:
    enum class State : std::uint8_t { Before, Inside, InString, InEscape, After, Invalid };

    State stateAfter(char c);
    bool parseMember();

    Function m_function;
    State m_state = State::Before;
    std::size_t m_depth = 0; ///< Open arrays and objects in the current member
    std::string m_member; ///< The text of the current member, after an opening brace
};

} // namespace nesoi::client
