# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Everything but main(), so that tests can hold the parts in their hands.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
list(REMOVE_ITEM sources main.cpp)
add_library(nesoi-daemon STATIC ${sources})
nesoi_target(nesoi-daemon)
qt_add_resources(nesoi-daemon openapi PREFIX / BASE ${PROJECT_SOURCE_DIR}/docs FILES ${PROJECT_SOURCE_DIR}/docs/openapi.json)
# --init replaces the settings file only if it has the same settings as this one.
qt_add_resources(nesoi-daemon settings PREFIX / BASE ${PROJECT_SOURCE_DIR}/packaging FILES ${PROJECT_SOURCE_DIR}/packaging/nesoid.conf)
file(GLOB page CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/*.html ${PROJECT_SOURCE_DIR}/web/*.css ${PROJECT_SOURCE_DIR}/web/*.js)
set(icon ${PROJECT_SOURCE_DIR}/packaging/desktop/org.nesoi.Console.svg)
set_source_files_properties(${icon} PROPERTIES QT_RESOURCE_ALIAS icon.svg)
qt_add_resources(nesoi-daemon web PREFIX /ui BASE ${PROJECT_SOURCE_DIR}/web FILES ${page} ${icon})
target_include_directories(nesoi-daemon PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-daemon
    PUBLIC nesoi-core nesoi-build-version Qt6::Network Qt6::HttpServer Threads::Threads
    PRIVATE SQLite3::SQLite3 ZLIB::ZLIB OpenSSL::SSL ${NESOI_LIBJOSE} ${NESOI_LIBJANSSON})

add_executable(nesoid main.cpp)
nesoi_target(nesoid)
target_link_libraries(nesoid PRIVATE nesoi-daemon ${CMAKE_DL_LIBS})
if(NESOI_MIMALLOC AND NOT NESOI_SANITIZE)
    target_link_libraries(nesoid PRIVATE mimalloc)
endif()
# Without it, a systemd unit with Type=notify does not learn that nesoid has started.
find_library(NESOI_LIBSYSTEMD systemd)
if(NESOI_LIBSYSTEMD)
    target_compile_definitions(nesoid PRIVATE NESOI_SYSTEMD)
    target_link_libraries(nesoid PRIVATE ${NESOI_LIBSYSTEMD})
endif()
install(TARGETS nesoid COMPONENT nesoid)
