# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Cross-compiles on a Debian that has the libraries of arm64 beside its own. scripts/release sets up such a system.

set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++-16)
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64) # The programs print their manual pages and completions.
set(QT_HOST_PATH /usr)
set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
