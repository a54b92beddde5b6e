# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
include(${PROJECT_SOURCE_DIR}/cmake/NesoiTests.cmake)

add_subdirectory(unit)
add_subdirectory(daemon)
add_subdirectory(simulation)
add_subdirectory(cluster)
add_subdirectory(discovery)
add_subdirectory(client)
if(NESOI_GUI)
    add_subdirectory(gui)
endif()
if(NESOI_FUZZ)
    add_subdirectory(fuzz)
endif()
