# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# This program must not link nesoi-core, because the client and core have types with the same names.
nesoi_tests(client nesoi-client)
