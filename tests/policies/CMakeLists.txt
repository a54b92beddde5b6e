# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Policies, emergencies and approvals with real nodes.
foreach(module documents enforcement proposals)
    add_test(NAME policies_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> ${module})
    set_tests_properties(policies_${module} PROPERTIES TIMEOUT 600)
endforeach()
