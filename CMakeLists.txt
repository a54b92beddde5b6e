# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

cmake_minimum_required(VERSION 3.25)
project(nesoi VERSION 0.1.0 DESCRIPTION "Coordination and configuration manager" LANGUAGES CXX)

option(NESOI_GUI "Build nesoi-admin, the desktop console" ON)
option(NESOI_WERROR "Treat warnings as errors" OFF)
option(NESOI_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(NESOI_MIMALLOC "Link nesoid with mimalloc, which makes it faster (never with sanitizers, who have their own)" ON)
set(NESOI_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize, such as address,undefined or thread")
set(NESOI_SIMULATOR_FLAGS -O1 CACHE STRING "Further options for core and the simulator in a debug build")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # Otherwise a library is compiled only after those that it links.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# mold links faster than the default linker.
find_program(NESOI_MOLD mold)
if(NESOI_MOLD)
    add_link_options(-fuse-ld=mold)
endif()

include(GNUInstallDirs)
include(CTest)
include(cmake/NesoiDependencies.cmake)
include(cmake/NesoiTargets.cmake)

add_subdirectory(core)
add_subdirectory(daemon)
add_subdirectory(client)
if(NESOI_GUI)
    add_subdirectory(translations)
    add_subdirectory(admin-gui)
endif()
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
add_subdirectory(packaging)
