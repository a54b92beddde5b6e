# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_library(nesoi-test-needs STATIC needs.cpp)
nesoi_target(nesoi-test-needs)
target_include_directories(nesoi-test-needs PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(nesoi-test-needs
    PRIVATE PYTHON_PATH="${Python3_EXECUTABLE}" NEEDS_PATH="${PROJECT_SOURCE_DIR}/tests/needs")
target_link_libraries(nesoi-test-needs PRIVATE Qt6::Core)

if(NESOI_SANITIZE)
    set(without cluster) # Sanitizers are left to the other tests.
endif()

# Each run of ctest finds the Python tests, and gives all entries the labels and weights that follow from their needs.
string(CONFIGURE [=[
if(NOT @Python3_FOUND@ STREQUAL TRUE)
    message(FATAL_ERROR "The tests need Python 3.11 or later. Install it, and configure the build again.")
endif()
execute_process(COMMAND "@Python3_EXECUTABLE@" "@PROJECT_SOURCE_DIR@/tests/needs"
    --ctest "$<TARGET_FILE:nesoid>" "$<TARGET_FILE:nesoi>" --without @without@
    OUTPUT_VARIABLE entries COMMAND_ERROR_IS_FATAL ANY)
cmake_language(EVAL CODE "${entries}")
]=] script @ONLY)
file(GENERATE OUTPUT entries.cmake CONTENT "${script}")
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/entries.cmake)
