# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# nesoi, the client for application hosts and containers. It needs no Qt, and of core only result.h and common.

# The decisions of `nesoi run`. The simulator links them without the rest of the client.
file(GLOB_RECURSE rules CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} base/offer.cpp rules/*.cpp)
list(REMOVE_ITEM rules rules/masterrule.cpp) # It needs base/document.
add_library(nesoi-rules STATIC ${rules})
nesoi_options(nesoi-rules)
nesoi_optimize(nesoi-rules)
target_include_directories(nesoi-rules PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-rules PUBLIC nesoi-common)

# Everything else but main(), so that unit tests can link it.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
list(REMOVE_ITEM sources main.cpp ${rules})
add_library(nesoi-client STATIC ${sources})
nesoi_options(nesoi-client)
target_include_directories(nesoi-client SYSTEM PUBLIC ${NESOI_MUSTACHE_INCLUDE})
target_link_libraries(nesoi-client
    PUBLIC nesoi-rules CURL::libcurl
    PRIVATE nesoi-build-version CLI11::CLI11 OpenSSL::Crypto)

add_executable(nesoi main.cpp)
nesoi_options(nesoi)
target_link_libraries(nesoi PRIVATE nesoi-client)
set_target_properties(nesoi-rules nesoi-client nesoi PROPERTIES AUTOMOC OFF)
install(TARGETS nesoi COMPONENT nesoi-client)
