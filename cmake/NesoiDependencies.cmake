# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Finds all libraries. If some are missing, one message names them all.

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_LIST_DIR})
set(missing "")

# nesoi_find_package(DEBIAN-PACKAGE NAME [VERSION])
macro(nesoi_find_package debian name)
    find_package(${name} ${ARGN} QUIET)
    if(NOT ${name}_FOUND)
        string(JOIN " " title ${name} ${ARGN})
        string(APPEND missing "  ${title} (${debian})\n")
    endif()
endmacro()

# nesoi_find_qt(DEBIAN-PACKAGE MODULE...)
macro(nesoi_find_qt debian)
    foreach(module ${ARGN})
        find_package(Qt6 6.4 QUIET COMPONENTS ${module})
        if(NOT Qt6${module}_FOUND)
            string(APPEND missing "  Qt ${module} 6.4 (${debian})\n")
        endif()
    endforeach()
endmacro()

# nesoi_find_file(DEBIAN-PACKAGE path|library VARIABLE NAME)
macro(nesoi_find_file debian kind variable name)
    cmake_language(CALL find_${kind} ${variable} ${name})
    if(NOT ${variable})
        string(APPEND missing "  ${name} (${debian})\n")
    endif()
endmacro()

find_package(Threads REQUIRED)
nesoi_find_qt(qt6-base-dev Core Network)
nesoi_find_qt("qt6-httpserver-dev, qt6-websockets-dev" HttpServer)
nesoi_find_package(libcli11-dev CLI11 2.1)
nesoi_find_package(libcurl4-openssl-dev CURL 7.87)
nesoi_find_package(libssl-dev OpenSSL 3.0)
nesoi_find_package(libsqlite3-dev SQLite3 3.40)
nesoi_find_package(zlib1g-dev ZLIB)
nesoi_find_file(libdtl-dev path DTL_INCLUDE_DIR dtl/dtl.hpp)
nesoi_find_file(libjansson-dev library NESOI_LIBJANSSON jansson)
nesoi_find_file(libjose-dev library NESOI_LIBJOSE jose)
nesoi_find_file(libkainjow-mustache-dev path NESOI_MUSTACHE_INCLUDE kainjow/mustache.hpp)
nesoi_find_file(libpcre2-dev library NESOI_LIBPCRE2 pcre2-8)
nesoi_find_file(libsodium-dev library NESOI_LIBSODIUM sodium)
nesoi_find_file(libtomlplusplus-dev path NESOI_TOML_INCLUDE toml++/toml.h) # Only its headers: tomlparser.cpp says why.
nesoi_find_file(libyaml-dev path NESOI_YAML_INCLUDE yaml.h)
if(NESOI_MIMALLOC AND NOT NESOI_SANITIZE)
    nesoi_find_package(libmimalloc-dev mimalloc)
endif()

if(NESOI_GUI)
    nesoi_find_qt(qt6-base-dev DBus PrintSupport Widgets) # QScintilla needs PrintSupport.
    nesoi_find_qt(qt6-svg-dev Svg)
    nesoi_find_qt("qt6-tools-dev, qt6-tools-dev-tools, qt6-l10n-tools" LinguistTools)
    nesoi_find_package(qtkeychain-qt6-dev Qt6Keychain)
    nesoi_find_package(libqscintilla2-qt6-dev QScintilla 2.13)
endif()

if(BUILD_TESTING)
    nesoi_find_qt(qt6-base-dev Test)
endif()

if(NESOI_FUZZ)
    nesoi_find_package(nlohmann-json3-dev nlohmann_json 3.11) # A second parser to compare with.
endif()

if(missing)
    message(FATAL_ERROR "These libraries are missing or too old (with their package on Debian):\n${missing}"
        "Install them with their headers, or name their folders in CMAKE_PREFIX_PATH.")
endif()
