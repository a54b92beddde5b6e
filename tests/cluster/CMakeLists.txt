# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Clusters of real nodes, each in a network namespace of its own. Sanitizers are left to the other tests.
if(NESOI_SANITIZE)
    return()
endif()

foreach(scenario
    nodes_agree_although_datagrams_and_segments_are_lost
    sides_of_seven_nodes_agree_after_a_partition
    sides_of_three_nodes_agree_after_a_partition
    a_master_that_is_cut_off_leaves_its_role_to_the_majority
    a_master_whose_node_is_cut_off_continues_with_another_one
    a_killed_leader_is_replaced
    a_rolling_restart_behind_a_proxy_fails_no_request
    a_rolling_restart_stops_no_writes
    kills_at_random_lose_nothing_that_was_acknowledged
    a_clock_an_hour_ahead_overrules_nobody
    a_late_joiner_fetches_everything
    a_node_that_leaves_has_left_for_all
    a_node_with_a_copied_data_file_takes_another_id
    a_new_node_waits_for_the_name_of_its_seed
    a_restored_backup_loses_nothing
    a_node_that_is_cut_off_keeps_its_hosts
    a_node_that_stays_cut_off_expires_hosts_and_warns_when_it_stops
    a_dead_member_counts_until_it_is_removed_or_replaced
    an_edit_in_a_partition_does_not_bring_a_secret_back
    clients_can_neither_see_nor_undo_a_revocation
    a_key_is_rotated_under_load
    nodes_with_other_keys_exchange_nothing
    recorded_and_altered_messages_change_nothing
    with_a_key_nothing_between_nodes_is_readable
    a_stream_of_a_client_that_vanished_ends
    a_killed_leader_is_followed_by_one_that_tells_what_it_had_not
    each_side_of_a_partition_tells_its_hooks_and_both_are_told_in_the_end
    a_hook_that_is_owed_something_is_told_after_all_nodes_were_down
)
    add_test(NAME cluster_${scenario}
             COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run --nesoid $<TARGET_FILE:nesoid>
                     --nesoi $<TARGET_FILE:nesoi> ${scenario})
    set_tests_properties(cluster_${scenario} PROPERTIES LABELS cluster SKIP_RETURN_CODE 77 TIMEOUT 600)
endforeach()
