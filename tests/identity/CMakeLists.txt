# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Sign-in with JWTs, and the rotation of a secret, with real nodes. The first run of service_accounts installs Kubernetes.
foreach(module claims issuer_keys lifetimes rotation service_accounts validation)
    add_test(NAME identity_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${module})
    set_tests_properties(identity_${module} PROPERTIES TIMEOUT 900)
endforeach()
