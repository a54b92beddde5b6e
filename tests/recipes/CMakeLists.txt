# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The recipes of the manual with Debian's programs. scripts/check-release runs the files release_*.py.
file(GLOB files CONFIGURE_DEPENDS test_*.py)
foreach(file ${files})
    cmake_path(GET file STEM module)
    string(REGEX REPLACE ^test_ recipes_ name ${module})
    nesoi_python_test(${name} ${file})
endforeach()
