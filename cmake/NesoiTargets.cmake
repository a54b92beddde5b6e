# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# nesoi_options(NAME): the warnings, sanitizers and definitions of every library and program of the project.
function(nesoi_options name)
    target_compile_options(${name} PRIVATE -Wall -Wextra -Wpedantic -Wconversion)
    # In a unity build, these two warnings are about the other files of a batch. scripts/lint sees each file alone.
    if(CMAKE_UNITY_BUILD)
        target_compile_options(${name} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Wshadow=local;-Wno-subobject-linkage>")
        # A batch needs this many KiB anyway. Collecting garbage before that would only cost time.
        target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1200000>)
    else()
        target_compile_options(${name} PRIVATE -Wshadow)
    endif()
    target_compile_definitions(${name} PRIVATE NESOI_VERSION="${PROJECT_VERSION}")
    if(NESOI_WERROR)
        target_compile_options(${name} PRIVATE -Werror)
    endif()
    if(NESOI_SANITIZE)
        target_compile_options(${name} PRIVATE -fsanitize=${NESOI_SANITIZE} -fno-omit-frame-pointer)
        target_link_options(${name} PRIVATE -fsanitize=${NESOI_SANITIZE})
    endif()
    if(NESOI_FUZZ)
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer-no-link)
    endif()
endfunction()

# nesoi_target(NAME): the same for those that use Qt.
function(nesoi_target name)
    target_compile_definitions(${name} PRIVATE
        QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_FOREACH QT_NO_KEYWORDS QT_NO_URL_CAST_FROM_STRING)
    nesoi_options(${name})

    # CMake runs moc again if an input of the configuration has changed, but not if a glob finds a new source.
    get_target_property(sources ${name} SOURCES)
    set(list ${CMAKE_CURRENT_BINARY_DIR}/${name}-sources.txt)
    file(CONFIGURE OUTPUT ${list} CONTENT "${sources}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
endfunction()

# nesoi_optimize(NAME): the simulator spends its time in this target, so it is optimized even in a debug build.
function(nesoi_optimize name)
    target_compile_options(${name} PRIVATE $<$<CONFIG:Debug>:${NESOI_SIMULATOR_FLAGS}>)
endfunction()
