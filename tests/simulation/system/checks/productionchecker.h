// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/checks/episodechecker.h"

namespace nesoi::simulation
{

/// Checks that a test service decides nothing: without it, the same versions are stored at the same times, and the
/// same rollouts run.
class ProductionChecker final : public EpisodeChecker
{
public:
    ProductionChecker(const SystemWorld &world, SystemVerdict &verdict);

    void tick(Registry &registry) override;
    /// Repeats the run without the test service.
    void finish();

private:
    std::vector<SystemVerdict::Decision> &m_decisions;
    size_t m_stored = Script::Shop;
    bool m_hasRollout = false;
};

} // namespace nesoi::simulation
