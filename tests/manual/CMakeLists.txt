# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The quick start of the README with a real node, and the links and pictures of the manual.
nesoi_python_test(manual .)
