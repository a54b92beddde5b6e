# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The formats of configuration files, and the rules that the client shares with the nodes. So this library has no Qt.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
add_library(nesoi-config STATIC ${sources})
set_target_properties(nesoi-config PROPERTIES AUTOMOC OFF)
nesoi_options(nesoi-config)
target_include_directories(nesoi-config PUBLIC ${PROJECT_SOURCE_DIR}/core)
target_include_directories(nesoi-config SYSTEM PRIVATE ${NESOI_YAML_INCLUDE} ${NESOI_TOML_INCLUDE} ${DTL_INCLUDE_DIR})
target_link_libraries(nesoi-config PRIVATE yaml) # By its name, so that -static picks the archive.
