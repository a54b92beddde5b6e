# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# nesoi_api_tests(FOLDER MODULE...): one ctest entry for each module.
function(nesoi_api_tests folder)
    foreach(module IN LISTS ARGN)
        nesoi_python_test(api_${folder}_${module} ${folder}/${module}.py)
        # Some have very large data, and the first run of service_accounts installs Kubernetes.
        set_tests_properties(api_${folder}_${module} PROPERTIES TIMEOUT 900)
    endforeach()
endfunction()

nesoi_api_tests(discovery preference)
nesoi_api_tests(policies documents enforcement floors people proposals)
nesoi_api_tests(rollouts parts permissions routes)
nesoi_api_tests(schemas checks files hidden_parts)
nesoi_api_tests(secrets erasure key_files key_rotation pinning restores values)
nesoi_api_tests(status causes of_nodes of_resources)
nesoi_api_tests(tokens claims endings issuer_keys lifetimes providers rotation service_accounts validation)
nesoi_api_tests(transfer exports imports recovery restores)
nesoi_api_tests(writes batches edited_files limits merge_patches reasons)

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
    set(Python3_EXECUTABLE ${NESOI_JSONSCHEMA_PYTHON})
    nesoi_python_test(api_openapi openapi)
else()
    add_test(NAME api_openapi COMMAND ${CMAKE_COMMAND} -E echo "Skipped: No Python has the module jsonschema.")
    set_tests_properties(api_openapi PROPERTIES LABELS tests/api/openapi SKIP_REGULAR_EXPRESSION Skipped)
endif()
