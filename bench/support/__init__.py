# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The modules of the benchmarks. Their programs find this package through a symbolic link in their own folder."""
