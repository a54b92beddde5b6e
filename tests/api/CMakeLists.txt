# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Real requests and responses against GET /openapi.json.

# The first Python on PATH may be another one than that of the system's packages.
function(nesoi_has_jsonschema result python)
    execute_process(COMMAND ${python} -c "from jsonschema import Draft202012Validator"
        RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
    if(NOT status EQUAL 0)
        set(${result} FALSE PARENT_SCOPE)
    endif()
endfunction()
find_program(NESOI_JSONSCHEMA_PYTHON python3 HINTS /usr/bin VALIDATOR nesoi_has_jsonschema NO_CACHE)

if(NESOI_JSONSCHEMA_PYTHON)
    add_test(NAME openapi COMMAND ${NESOI_JSONSCHEMA_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid>)
    set_tests_properties(openapi PROPERTIES TIMEOUT 600)
else()
    add_test(NAME openapi COMMAND ${CMAKE_COMMAND} -E echo "Skipped: No Python has the module jsonschema.")
    set_tests_properties(openapi PROPERTIES SKIP_REGULAR_EXPRESSION Skipped)
endif()
