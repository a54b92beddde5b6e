#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Measures how soon a cluster recovers from faults, with the scenarios of tests/cluster. Needs an idle machine.

Exit status: 0 if all requirements are met, 1 if one is missed, 2 if the measurement has failed.
"""

import argparse
import re
import subprocess
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2] / "tests"
# Seconds, by scenario and by the event in its lines "EVENT after SECONDS s"
LIMITS: dict[str, dict[str, float]] = {
    "a_killed_leader_is_replaced": {"dead for all": 3, "another leader": 3},
    "a_node_that_leaves_has_left_for_all": {"left for all": 2, "another leader": 2},
    "a_rolling_restart_behind_a_proxy_fails_no_request": {"writes arrived": 2},
    "a_late_joiner_fetches_everything": {"joined": 20},
    "a_restored_backup_loses_nothing": {"equal": 10},
    "sides_of_seven_nodes_agree_after_a_partition": {"equal": 20, "one leader": 20},
    "a_node_decides_alone_while_the_leader_is_frozen": {"decided alone": 1.5},
    "frozen_members_confirm_no_copies": {"too few copies": 5},
    "members_with_a_full_disk_confirm_no_copies": {"too few copies": 5},
    "a_stream_of_a_client_that_vanished_ends": {"forgotten": 20},
    "each_side_of_a_partition_tells_its_hooks_and_both_are_told_in_the_end": {"delivered": 6, "healed": 20},
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="bench/limits/faults.py", description=__doc__)
    parser.add_argument("--nesoid", metavar="PATH", required=True, help="the program to be measured")
    nesoid = parser.parse_args().nesoid
    status = 0
    print("| Scenario | Event | Longest time | must | Result |\n|---|---|--:|--:|---|")
    for scenario, limits in LIMITS.items():
        result = subprocess.run(
            [sys.executable, TESTS / "run", TESTS / "cluster", "--nesoid", nesoid, "--only", scenario],
            stdout=subprocess.PIPE, text=True, check=False)
        for event, limit in limits.items():
            times = [float(text) for text in re.findall(rf" {event} after ([\d.]+) s", result.stdout)]
            if result.returncode != 0 or not times:
                print(f'{result.stdout}bench/limits/faults.py: {scenario} has not measured "{event}".', file=sys.stderr)
                return 2
            is_met = max(times) <= limit
            print(f"| {scenario.replace('_', ' ')} | {event} | {max(times):.2f} s | ≤ {limit} s "
                  f"| {'met' if is_met else 'MISSED'} |", flush=True)
            if not is_met:
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
