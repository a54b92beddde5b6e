# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The quick start of the README with a real node, and the links and pictures of the manual.
add_test(NAME manual COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
    --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi>)
set_tests_properties(manual PROPERTIES TIMEOUT 600)
