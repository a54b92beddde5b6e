# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The formats of configuration files, and the rules that the client shares with the nodes. So this library has no Qt.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
add_library(nesoi-common STATIC ${sources})
set_target_properties(nesoi-common PROPERTIES AUTOMOC OFF)
nesoi_options(nesoi-common)
target_include_directories(nesoi-common PUBLIC ${PROJECT_SOURCE_DIR}/core)
target_include_directories(nesoi-common SYSTEM PRIVATE ${NESOI_YAML_INCLUDE} ${NESOI_TOML_INCLUDE} ${DTL_INCLUDE_DIR})
target_link_libraries(nesoi-common PRIVATE pcre2-8 yaml) # By their names, so that -static picks the archives.

# itemchanges.cpp says why dtl needs this.
target_compile_options(nesoi-common PRIVATE
    "$<$<CXX_COMPILER_ID:Clang>:-fdelayed-template-parsing;-Wno-delayed-template-parsing-in-cxx20>")
