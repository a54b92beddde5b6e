// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>

namespace nesoi
{

// These functions return links to the views of a node's web page. `page` is its URL, such as
// "https://nesoi.example/ui/". A path is that of an application or a service, such as "/app/shop".

/// Returns whether a text from the network can be `page`: an http or https URL without a user, a query or a fragment.
[[nodiscard]] bool isPageUrl(std::string_view text);

[[nodiscard]] std::string linkToResource(std::string_view page, std::string_view path);
[[nodiscard]] std::string linkToHistory(std::string_view page, std::string_view path);

/// Returns the link to a proposal or a rollout. A rollout that comes from a proposal keeps the link of that proposal.
/// proposal: its id, or empty. version: that of the rollout, or empty. Without both, the link leads to the latest one.
[[nodiscard]] std::string linkToRollout(std::string_view page, std::string_view path, std::string_view proposal,
                                        std::string_view version = {});

} // namespace nesoi
