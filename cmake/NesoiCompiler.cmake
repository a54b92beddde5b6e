# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Checks the compiler, and lets its programs run on a system that has an older C++ library.

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    set(gcc ${CMAKE_CXX_COMPILER})
else()
    set(gcc g++) # Clang uses its library.
endif()
execute_process(COMMAND ${gcc} -dumpversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT gcc_version VERSION_GREATER_EQUAL 16)
    message(FATAL_ERROR "Nesoi needs GCC 16 or later, but ${gcc} has the version \"${gcc_version}\". Install it, or put "
        "scripts/toolchain before your command. Then delete ${PROJECT_BINARY_DIR}, which remembers the compiler.")
endif()

execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
else()
    # GCC 16.2 destroys a temporary in the range of a for loop even if && or || has skipped its construction. With this
    # option, temporaries inside that expression end before the loop, as in C++20.
    add_compile_options(-fno-range-for-ext-temps)
    add_link_options(-fno-link-libatomic) # The mold of Debian 13 cannot read the script that would add it.
endif()

# On Arm, char is unsigned by default. The tests have seen the code only with a signed one.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    add_compile_options(-fsigned-char)
endif()

execute_process(COMMAND ${gcc} -print-file-name=libstdc++.so OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE)
file(REAL_PATH ${library} library)
if(NOT library MATCHES "^/usr/lib") # It is not the system's own.
    if(NESOI_SANITIZE) # Sanitizers replace functions of the shared library.
        cmake_path(GET library PARENT_PATH CMAKE_BUILD_RPATH)
    else()
        add_link_options(-static-libstdc++)
    endif()
endif()
