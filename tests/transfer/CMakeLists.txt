# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Exports, imports and restores of real nodes, at sizes that do not fit into one response or request. Also
# batches, merge patches, reasons, schemas, the limits of the storage, the end of a token, the audit log, and
# the keys, erasure and restores of secrets.
foreach(module batches edited_files exports hidden_parts imports limits merge_patches reasons restores schema_files
        schemas secret_erasure secret_keys secret_restores token_endings)
    add_test(NAME transfer_${module} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${module})
    set_tests_properties(transfer_${module} PROPERTIES TIMEOUT 900)
endforeach()
