# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# What the tests of a real nesoid share.
add_library(nesoi-test-support STATIC
    hookreceiver.cpp
    nodeprocess.cpp
    rawclient.cpp
)
nesoi_target(nesoi-test-support)
target_include_directories(nesoi-test-support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(nesoi-test-support PRIVATE
    HOOK_RECEIVER_PATH="${CMAKE_CURRENT_SOURCE_DIR}/hookreceiver.py"
    NESOID_PATH="$<TARGET_FILE:nesoid>")
target_link_libraries(nesoi-test-support PUBLIC Qt6::Core)
add_dependencies(nesoi-test-support nesoid)

nesoi_test(tst_logging nesoi-daemon)
nesoi_test(tst_network nesoi-daemon)
nesoi_test(tst_options nesoi-daemon)
nesoi_test(tst_dnszone nesoi-daemon)
nesoi_test(tst_program nesoi-test-support)
nesoi_test(tst_httpworker nesoi-daemon nesoi-test-support)

# What must not end or harm a node: bad clients, crashes, a full disk, being stopped.
nesoi_test(tst_hostile nesoi-test-support)
nesoi_test(tst_kill nesoi-test-support)
nesoi_test(tst_diskfull nesoi-test-support)
nesoi_test(tst_shutdown nesoi-test-support)
nesoi_test(tst_slowdisk nesoi-rest-support)
add_library(nesoi-hanging-disk MODULE hangingdisk.cpp)
nesoi_target(nesoi-hanging-disk)
set_target_properties(nesoi-hanging-disk PROPERTIES DISABLE_PRECOMPILE_HEADERS ON) # It is without Qt.
target_compile_definitions(tst_slowdisk PRIVATE HANGING_DISK_PATH="$<TARGET_FILE:nesoi-hanging-disk>")
add_dependencies(tst_slowdisk nesoi-hanging-disk)
if(NESOI_LIBSYSTEMD)
    nesoi_test(tst_systemd nesoi-test-support)
endif()

# The REST API's contract (docs/rest-api.md).
add_library(nesoi-rest-support STATIC
    eventclient.cpp
    prometheustext.cpp
    restclient.cpp
)
nesoi_target(nesoi-rest-support)
target_link_libraries(nesoi-rest-support PUBLIC nesoi-test-support nesoi-core)

nesoi_test(tst_rest nesoi-rest-support)
nesoi_test(tst_paths nesoi-rest-support)
nesoi_test(tst_json nesoi-rest-support)
nesoi_test(tst_configfiles nesoi-rest-support)
nesoi_test(tst_conditions nesoi-rest-support)
nesoi_test(tst_collections nesoi-rest-support)
nesoi_test(tst_status nesoi-rest-support Qt6::Network)
nesoi_test(tst_clusterapi nesoi-rest-support)
nesoi_test(tst_historyapi nesoi-rest-support)
nesoi_test(tst_importexport nesoi-rest-support)
nesoi_test(tst_search nesoi-rest-support)
nesoi_test(tst_hookapi nesoi-rest-support Qt6::Network)
nesoi_test(tst_allhooks nesoi-rest-support)
nesoi_test(tst_clusterview nesoi-rest-support nesoi-daemon)
nesoi_test(tst_longpolling nesoi-rest-support Qt6::Network)
nesoi_test(tst_events nesoi-rest-support)
nesoi_test(tst_crossorigin nesoi-rest-support)
nesoi_test(tst_access nesoi-rest-support nesoi-daemon)
find_package(ZLIB REQUIRED)
nesoi_test(tst_bodies nesoi-rest-support nesoi-daemon ZLIB::ZLIB)
nesoi_test(tst_proxies nesoi-rest-support Qt6::Network)
nesoi_test(tst_tls nesoi-rest-support nesoi-daemon Qt6::Network)

# Whole clusters of real nodes.
find_package(Qt6 6.4 REQUIRED COMPONENTS Network)
nesoi_test(tst_cluster nesoi-rest-support Qt6::Network)
target_compile_definitions(tst_cluster PRIVATE NESOID_PATH="$<TARGET_FILE:nesoid>")
nesoi_test(tst_keyfile nesoi-rest-support)
target_compile_definitions(tst_keyfile PRIVATE NESOID_PATH="$<TARGET_FILE:nesoid>")

# The data file.
find_package(SQLite3 3.40 REQUIRED)
nesoi_test(tst_sqlitelog nesoi-daemon SQLite::SQLite3 ZLIB::ZLIB)
target_sources(tst_sqlitelog PRIVATE faultyvfs.cpp)
nesoi_test(tst_writer nesoi-daemon SQLite::SQLite3 ZLIB::ZLIB)
target_sources(tst_writer PRIVATE faultyvfs.cpp)
nesoi_test(tst_merging nesoi-daemon SQLite::SQLite3 ZLIB::ZLIB)
target_sources(tst_merging PRIVATE faultyvfs.cpp)
nesoi_test(tst_historyreader nesoi-daemon SQLite::SQLite3)

# What changes, expires and comes back.
nesoi_test(tst_eventbuffer nesoi-daemon)
nesoi_test(tst_liveness nesoi-daemon)

# Web-hooks.
nesoi_test(tst_endpointpolicy nesoi-daemon)
nesoi_test(tst_hooksender nesoi-test-support nesoi-daemon)
nesoi_test(tst_webhooks nesoi-rest-support)
add_executable(bench-hooksender EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/bench/hooksender.cpp)
nesoi_target(bench-hooksender)
target_link_libraries(bench-hooksender PRIVATE nesoi-daemon)
