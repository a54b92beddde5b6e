# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

get_target_property(moc Qt6::moc LOCATION)
configure_file(${CMAKE_CURRENT_LIST_DIR}/test-moc.in ${PROJECT_BINARY_DIR}/test-moc @ONLY)

add_custom_target(tests-autogen) # The output of moc, which linters need

# nesoi_test_program(PROGRAM SOURCES LIBRARIES...): one program, and one ctest entry for each of its sources.
# Each file has its class and its QTEST_MAIN in a namespace with the name of the file.
function(nesoi_test_program program sources)
    list(TRANSFORM sources REPLACE "\\.cpp$" "" OUTPUT_VARIABLE tests)
    list(JOIN tests ") X(" entries)
    file(CONFIGURE OUTPUT ${program}-list/testlist.h CONTENT "#define NESOI_TESTS(X) X(${entries})\n")

    add_executable(${program} ${sources} ${PROJECT_SOURCE_DIR}/tests/main.cpp)
    nesoi_target(${program})
    set_target_properties(${program} PROPERTIES AUTOMOC_EXECUTABLE ${PROJECT_BINARY_DIR}/test-moc)
    target_compile_options(${program} PRIVATE -include ${PROJECT_SOURCE_DIR}/tests/patience.h)
    target_compile_options(${program} PRIVATE $<$<CONFIG:Debug>:-O0>) # Tests compile a quarter faster than with -Og.
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${program}-list)
    target_link_libraries(${program} PRIVATE Qt6::Test nesoi-test-needs ${ARGN})
    add_dependencies(tests-autogen ${program}_autogen)
    if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
        target_compile_options(${program} PRIVATE -Wno-conversion) # The QTRY_ macros convert numbers.
    endif()
    if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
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

# nesoi_tests(NAME LIBRARIES...): the tst_*.cpp of this folder. Those with "// Needs: long" become the program
# NAME-long-tests, which the plain scripts/test does not build, and the others NAME-tests. Sets test_programs.
function(nesoi_tests name)
    file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tst_*.cpp)
    foreach(source IN LISTS sources)
        file(STRINGS ${source} is_long REGEX "^// Needs:.* long")
        if(is_long)
            list(APPEND long_sources ${source})
        else()
            list(APPEND plain_sources ${source})
        endif()
    endforeach()

    set(test_programs ${name}-tests)
    nesoi_test_program(${name}-tests "${plain_sources}" ${ARGN})
    add_dependencies(plain-tests ${name}-tests)
    if(long_sources)
        list(APPEND test_programs ${name}-long-tests)
        nesoi_test_program(${name}-long-tests "${long_sources}" ${ARGN})
    endif()
    return(PROPAGATE test_programs)
endfunction()
