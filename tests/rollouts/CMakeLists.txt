# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Rollouts with real nodes. Fleet also has twelve real instances and HAProxy.
foreach(case Fleet OneNode ThreeNodes Tokens)
    string(TOLOWER rollouts_${case} name)
    add_test(NAME ${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${case})
    set_tests_properties(${name} PROPERTIES TIMEOUT 600)
endforeach()
