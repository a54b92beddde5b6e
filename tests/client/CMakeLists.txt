# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The client nesoi with real nodes.
foreach(case
    Advice
    Applying
    ApplyingRollouts
    Approvals
    BareFiles
    BashCompletion
    CommandLine
    Commands
    Connections
    ConsulImport
    Contexts
    Differences
    DirectWrites
    Editing
    Environments
    FileWarnings
    FishCompletion
    FolderWarnings
    HiddenChanges
    HistorySearch
    LoggingIn
    Members
    Metrics
    NodeChoice
    Offers
    OtherReaders
    OtherRollouts
    Policies
    ProtectedWrites
    Rendering
    Restoring
    RollingOut
    RolloutBatches
    RolloutFailures
    RolloutList
    SecretCommands
    SecretPins
    SecretRotation
    Setting
    SettingFiles
    Slips
    StaleMarks
    StaleNodes
    TokenRenewal
    Tokens
    Transfers
    Undoing
    Versions
    Violations
    Watching
    Writes
    WrongClocks
    ZshCompletion

    # nesoi run
    Candidates
    CheckCommand
    Configuration
    Delivery
    DependentFiles
    Election
    FailingCandidates
    Failover
    Fallback
    FileKinds
    Followers
    Following
    KilledWriters
    LateHeartbeats
    ProcessTree
    Registration
    Reports
    SecretDelivery
    SecretFormats
    SilentNodes
    Supervision
    Templates
    TemplateValues
    Terminal
    Verifying
)
    string(TOLOWER client_${case} name)
    add_test(NAME ${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
        --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi> ${case})
    set_tests_properties(${name} PROPERTIES TIMEOUT 600)
endforeach()
