# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Emulated fleets, for bench/comparisons/fleets.py and other benchmarks."""
