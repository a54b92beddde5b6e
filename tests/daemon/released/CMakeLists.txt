# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

set(samples ${CMAKE_CURRENT_SOURCE_DIR}/samples.py)

# The files of the releases from 0.2.0 on, in real nodes and instances.
add_test(NAME released_files COMMAND Python3::Interpreter ${samples} test $<TARGET_FILE:nesoid>)
set_tests_properties(released_files PROPERTIES COST 3 LABELS "plain;tests/daemon" TIMEOUT 600)
add_test(NAME released_files_long COMMAND Python3::Interpreter ${samples} test-long $<TARGET_FILE:nesoid>)
set_tests_properties(released_files_long PROPERTIES COST 3 LABELS "needs-faketime;needs-long;tests/daemon" TIMEOUT 900)
