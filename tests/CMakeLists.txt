# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

include(${PROJECT_SOURCE_DIR}/cmake/NesoiTests.cmake)

add_subdirectory(unit)
add_subdirectory(clientunit)
add_subdirectory(daemon)
add_subdirectory(simulation)
add_subdirectory(tsan)
find_package(Python3 3.11 COMPONENTS Interpreter)
foreach(folder api client cluster daemon/released endtoend manual recipes)
    if(Python3_FOUND)
        add_subdirectory(${folder})
    else()
        add_test(NAME ${folder} COMMAND ${CMAKE_COMMAND} -E echo "Skipped: There is no Python 3.11 or later.")
        set_tests_properties(${folder} PROPERTIES SKIP_REGULAR_EXPRESSION Skipped)
    endif()
endforeach()
if(NESOI_GUI)
    add_subdirectory(gui)
endif()
if(NESOI_FUZZ)
    add_subdirectory(fuzz)
endif()

# Each test has its folder as a label, such as tests/unit.
get_property(folders DIRECTORY PROPERTY SUBDIRECTORIES)
foreach(folder ${folders})
    cmake_path(GET folder FILENAME name)
    set_property(DIRECTORY ${folder} PROPERTY LABELS tests/${name})
endforeach()
