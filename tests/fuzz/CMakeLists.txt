# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# nesoi_fuzzer(fuzz_AREA LIBRARIES...): one libFuzzer program, fuzz_AREA.cpp. ctest runs it over corpus/AREA alone; to look
# for more, give it a directory of your own before that: `fuzz_AREA FINDINGS tests/fuzz/corpus/AREA`.
function(nesoi_fuzzer name)
    add_executable(${name} ${name}.cpp)
    nesoi_target(${name})
    target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    target_link_libraries(${name} PRIVATE ${ARGN})
    string(REPLACE "fuzz_" "" area ${name})
    add_test(NAME ${name} COMMAND ${name} -runs=0 ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${area})
endfunction()

nesoi_fuzzer(fuzz_resource nesoi-core nlohmann_json::nlohmann_json)
nesoi_fuzzer(fuzz_config nesoi-core nlohmann_json::nlohmann_json)
nesoi_fuzzer(fuzz_access nesoi-core)
nesoi_fuzzer(fuzz_compare nesoi-core)
nesoi_fuzzer(fuzz_dns nesoi-daemon)
nesoi_fuzzer(fuzz_editing nesoi-core)
nesoi_fuzzer(fuzz_envelope nesoi-core)
nesoi_fuzzer(fuzz_gossip nesoi-core)
nesoi_fuzzer(fuzz_history nesoi-daemon)
nesoi_fuzzer(fuzz_hooks nesoi-daemon)
nesoi_fuzzer(fuzz_request nesoi-daemon)
nesoi_fuzzer(fuzz_schema nesoi-core)
nesoi_fuzzer(fuzz_settings nesoi-daemon)
nesoi_fuzzer(fuzz_writes nesoi-core)
