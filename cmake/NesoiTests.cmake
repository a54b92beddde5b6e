# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

get_target_property(moc Qt6::moc LOCATION)
configure_file(${CMAKE_CURRENT_LIST_DIR}/test-moc.in ${PROJECT_BINARY_DIR}/test-moc @ONLY)

# nesoi_tests(PROGRAM LIBRARIES...): one program with all tst_*.cpp of this folder, and one ctest entry for each of them.
# Each file has its class and its QTEST_MAIN in a namespace with the name of the file.
function(nesoi_tests program)
    file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tst_*.cpp)
    list(TRANSFORM sources REPLACE "\\.cpp$" "" OUTPUT_VARIABLE tests)
    list(JOIN tests ") X(" entries)
    file(CONFIGURE OUTPUT testlist.h CONTENT "#define NESOI_TESTS(X) X(${entries})\n")

    add_executable(${program} ${sources} ${PROJECT_SOURCE_DIR}/tests/main.cpp)
    nesoi_target(${program})
    set_target_properties(${program} PROPERTIES AUTOMOC_EXECUTABLE ${PROJECT_BINARY_DIR}/test-moc)
    target_compile_options(${program} PRIVATE -include ${PROJECT_SOURCE_DIR}/tests/patience.h)
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${program} PRIVATE Qt6::Test ${ARGN})
    if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
        target_compile_options(${program} PRIVATE -Wno-conversion) # The QTRY_ macros convert numbers.
    endif()
    if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
        target_compile_options(${program} PRIVATE -Wno-dangling-reference) # It suspects helpers that look things up.
    endif()

    foreach(test IN LISTS tests)
        add_test(NAME ${test} COMMAND ${program} ${test})
        # Nodes keep sending to the port of a member that has ended. A node of another test may get it and must not join.
        set_tests_properties(${test} PROPERTIES ENVIRONMENT_MODIFICATION NESOI_CLUSTER=set:${test})
    endforeach()
    # Qt Test's own limit for a function is for all its rows together.
    set_tests_properties(${tests} PROPERTIES LABELS ${program} TIMEOUT 900 ENVIRONMENT
        "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=850000")
endfunction()

# nesoi_python_test(NAME PATH ARGUMENT...): a ctest entry that calls tests/run with a path below this folder.
# Its label is the folder of the tests, such as tests/api/secrets.
function(nesoi_python_test name path)
    get_filename_component(path ${path} ABSOLUTE)
    add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${path} ${ARGN})
    file(RELATIVE_PATH label ${PROJECT_SOURCE_DIR} ${path})
    string(REGEX REPLACE "/[^/]*\\.py$" "" label ${label})
    set_tests_properties(${name} PROPERTIES LABELS ${label} SKIP_RETURN_CODE 77 TIMEOUT 600)
endfunction()
