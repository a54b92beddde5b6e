# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

include(${PROJECT_SOURCE_DIR}/cmake/NesoiTests.cmake)

# Prefers the Python for which the system's packages install their modules.
set(Python3_ROOT_DIR /usr CACHE PATH "Where to look first for the Python of the tests")
find_package(Python3 3.11 COMPONENTS Interpreter)

# What the plain scripts/test builds. nesoi_tests() adds to it.
add_custom_target(plain-tests)
add_dependencies(plain-tests nesoid nesoi)

add_subdirectory(unit)
add_subdirectory(clientunit)
add_subdirectory(daemon)
add_subdirectory(simulation)
add_subdirectory(tsan)
if(Python3_FOUND)
    add_subdirectory(daemon/released)
endif()
if(NESOI_GUI)
    add_subdirectory(gui)
endif()
if(NESOI_FUZZ)
    add_subdirectory(fuzz)
endif()
add_subdirectory(support) # Last, because it completes the entries of the other folders.
