// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/problems/apiproblem.h"

#include <string>
#include <string_view>

// Compat(0.3.0): These functions find in the sentences of old releases what later ones put into fields. Only parsers
// call them, and no other code reads facts from a sentence. Each result is empty if the sentence does not have it.

namespace nesoi
{

[[nodiscard]] std::string subtypeInOldSentence(const ApiProblem &problem);
[[nodiscard]] ProblemFacts factsInOldSentence(const ApiProblem &problem);

// detail: of a host that has failed with a version.
[[nodiscard]] std::string exitCodeInOldSentence(std::string_view detail);
[[nodiscard]] std::string subcauseInOldSentence(std::string_view detail);

} // namespace nesoi
