# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The console's REST client. It needs no window.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-client STATIC ${sources})
nesoi_target(nesoi-console-client)
target_include_directories(nesoi-console-client PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-client PUBLIC nesoi-core Qt6::Network PRIVATE OpenSSL::Crypto)
