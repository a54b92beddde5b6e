# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Rollouts with real nodes. fleet.py also has twelve real instances and HAProxy.
foreach(module fleet routes)
    add_test(NAME rollouts_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${module})
    set_tests_properties(rollouts_${module} PROPERTIES TIMEOUT 600)
endforeach()
