# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The data files of the releases from 0.2.0 on, in a real node.
add_test(NAME released_files COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/samples.py test $<TARGET_FILE:nesoid>)
set_tests_properties(released_files PROPERTIES COST 3 LABELS "plain;tests/daemon" TIMEOUT 600)
