# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Rollouts to twelve real instances behind HAProxy. They mostly wait, so each entry runs several fleets at a time.
nesoi_python_test(endtoend_fleet_good rollouts/fleet.py --jobs 4 --only GoodChanges GoodChangesWithKilledLeader)
nesoi_python_test(endtoend_fleet_bad rollouts/fleet.py --jobs 4 --only BadChanges BadChangesWithKilledLeader)
nesoi_python_test(endtoend_fleet_abort rollouts/fleet.py --jobs 3 --only Abort AbortWithKilledLeader AbortWithoutNodes)

# These fleets have secure nodes, a policy and Prometheus.
nesoi_python_test(endtoend_fleet_approved rollouts/protected.py --jobs 4 --only Approved ApprovedWithKilledLeader)
nesoi_python_test(endtoend_fleet_metrics rollouts/protected.py --jobs 4 --only Metrics)
nesoi_python_test(endtoend_fleet_victoria rollouts/protected.py --jobs 2 --only ApprovedWithVictoriaMetrics)

# Trouble of Nesoi itself, beside a fleet with a floor.
nesoi_python_test(endtoend_outages outages/events.py --jobs 4)

# Three sites in network namespaces, as in the guide.
nesoi_python_test(endtoend_sites sites/waves.py --jobs 6)

# Scrapes and TLS handshakes have deadlines of about a second, which a small machine misses beside five other entries.
set_tests_properties(endtoend_fleet_approved endtoend_fleet_metrics endtoend_fleet_victoria endtoend_outages
    endtoend_sites PROPERTIES RUN_SERIAL ON)

# Secrets with three nodes and real instances.
nesoi_python_test(endtoend_secrets_marker secrets/marker.py)
nesoi_python_test(endtoend_secrets_redis secrets/redis.py)
