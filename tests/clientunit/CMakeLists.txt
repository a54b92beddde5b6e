# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The world in which tst_sequences drives the Controller
add_library(nesoi-run-model STATIC model/checker.cpp model/instance.cpp model/sequence.cpp)
nesoi_options(nesoi-run-model)
nesoi_optimize(nesoi-run-model)
set_target_properties(nesoi-run-model PROPERTIES AUTOMOC OFF)
target_include_directories(nesoi-run-model PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-run-model PUBLIC nesoi-rules)

nesoi_tests(client nesoi-client nesoi-run-model)
foreach(program IN LISTS test_programs)
    nesoi_optimize(${program}) # The linker prefers the program's copies of inline functions.
endforeach()
