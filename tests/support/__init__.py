# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The runner of the Python tests, and the fixtures that several folders share."""
