# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_subdirectory(common)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
list(FILTER sources EXCLUDE REGEX ^common/)
add_library(nesoi-core STATIC ${sources})
nesoi_target(nesoi-core)
nesoi_optimize(nesoi-core)
target_include_directories(nesoi-core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-core PUBLIC nesoi-common Qt6::Core PRIVATE ${NESOI_LIBSODIUM})
