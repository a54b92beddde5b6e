# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# GET /status and nesoi status with real nodes.
foreach(module of_nodes of_resources)
    add_test(NAME status_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${module})
    set_tests_properties(status_${module} PROPERTIES TIMEOUT 600)
endforeach()
