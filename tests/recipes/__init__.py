# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipes of the manual. The files release_*.py need the programs of scripts/other-programs."""
