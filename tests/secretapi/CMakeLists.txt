# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The routes of secrets, and pins, with real nodes.
foreach(module values pinning key_files)
    add_test(NAME secretapi_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> ${module})
    set_tests_properties(secretapi_${module} PROPERTIES TIMEOUT 600)
endforeach()
