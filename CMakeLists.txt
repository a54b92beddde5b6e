# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

cmake_minimum_required(VERSION 4.4)
project(nesoi VERSION 0.6.0 DESCRIPTION "Configuration and service discovery server" LANGUAGES CXX)

option(NESOI_GUI "Build nesoi-admin, the desktop console" ON)
option(NESOI_WERROR "Treat warnings as errors" OFF)
option(NESOI_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(NESOI_MIMALLOC "Link nesoid with mimalloc, which makes it faster (never with sanitizers, who have their own)" ON)
set(NESOI_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize, such as address,undefined or thread")
set(NESOI_SIMULATOR_FLAGS -O1 CACHE STRING "Further options for core and the simulator in a debug build")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # Otherwise a library is compiled only after those that it links.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/cmake/keep-warnings)

# mold links faster than the default linker.
find_program(NESOI_MOLD mold)
if(NESOI_MOLD)
    add_link_options(-fuse-ld=mold)
endif()

include(GNUInstallDirs)
include(CTest)
include(cmake/NesoiCompiler.cmake)
include(cmake/NesoiDependencies.cmake)
include(cmake/NesoiTargets.cmake)

# A library of one generated file, so that a new commit compiles nothing else.
set(NESOI_VERSION_FILE ${PROJECT_BINARY_DIR}/buildversion.cpp)
add_custom_target(nesoi-find-version
    COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D VERSION=${PROJECT_VERSION} -D OUTPUT=${NESOI_VERSION_FILE}
        -P ${PROJECT_SOURCE_DIR}/cmake/BuildVersion.cmake
    BYPRODUCTS ${NESOI_VERSION_FILE} COMMENT "Finding the version of this build" VERBATIM)
add_library(nesoi-build-version STATIC ${NESOI_VERSION_FILE})
add_dependencies(nesoi-build-version nesoi-find-version)
set_target_properties(nesoi-build-version PROPERTIES AUTOMOC OFF UNITY_BUILD OFF EXPORT_COMPILE_COMMANDS OFF)
target_include_directories(nesoi-build-version PUBLIC core)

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
