# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The quick start of the README, the pages of "Start here", and the links, pictures and messages of the manual."""
