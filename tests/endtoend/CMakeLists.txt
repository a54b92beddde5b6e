# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Rollouts with real nodes.
set(run Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run
    --nesoid $<TARGET_FILE:nesoid> --nesoi $<TARGET_FILE:nesoi>)
add_test(NAME rollouts_routes COMMAND ${run} routes)
add_test(NAME rollouts_parts COMMAND ${run} parts)
add_test(NAME rollouts_permissions COMMAND ${run} permissions)

# These also have twelve real instances and HAProxy. They mostly wait, so each entry runs several fleets at a time.
add_test(NAME rollouts_fleet_good COMMAND ${run} --jobs 4 fleet.GoodChanges fleet.GoodChangesWithKilledLeader)
add_test(NAME rollouts_fleet_bad COMMAND ${run} --jobs 4 fleet.BadChanges fleet.BadChangesWithKilledLeader)
add_test(NAME rollouts_fleet_abort COMMAND ${run} --jobs 3
    fleet.Abort fleet.AbortWithKilledLeader fleet.AbortWithoutNodes)

# These fleets have secure nodes, a policy and Prometheus.
add_test(NAME rollouts_fleet_approved COMMAND ${run} --jobs 4 protected.Approved protected.ApprovedWithKilledLeader)
add_test(NAME rollouts_fleet_metrics COMMAND ${run} --jobs 3 protected.Metrics)

get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES TIMEOUT 600)
