# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Real programs that find hosts: dig, dnsmasq, HAProxy and Prometheus.
add_test(NAME discovery COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run --nesoid $<TARGET_FILE:nesoid>)
set_tests_properties(discovery PROPERTIES TIMEOUT 600)
