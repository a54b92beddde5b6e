# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Secrets from end to end, with three nodes and real instances.
foreach(name marker redis)
    add_test(NAME secrets_${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/../recipes/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
    set_tests_properties(secrets_${name} PROPERTIES TIMEOUT 600)
endforeach()
