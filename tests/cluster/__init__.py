# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Clusters of real nodes, each in a network namespace of its own, under typical faults."""
