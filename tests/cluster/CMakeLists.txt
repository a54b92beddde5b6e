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
    later_heartbeats_on_the_other_side_leave_a_host_out_of_service
    one_of_the_two_masters_of_a_partition_stays
    a_master_whose_node_is_cut_off_continues_with_another_one
    a_killed_leader_is_replaced
    a_rolling_restart_behind_a_proxy_fails_no_request
    a_rolling_restart_stops_no_writes
    kills_at_random_lose_nothing_that_was_acknowledged
    a_clock_an_hour_ahead_overrules_nobody
    a_late_joiner_fetches_everything
    a_node_that_leaves_has_left_for_all
    a_replaced_node_does_not_count_after_restarts
    a_node_with_a_copied_data_file_takes_another_id
    a_cloned_machine_finds_its_original_without_the_seeds
    a_new_node_waits_for_the_name_of_its_seed
    a_restored_backup_loses_nothing
    a_node_that_is_cut_off_keeps_its_hosts
    a_node_that_stays_cut_off_expires_hosts_and_warns_when_it_stops
    a_node_that_returns_from_a_long_cut_has_reaped_no_host
    a_leader_that_returns_from_a_long_cut_has_reaped_no_host
    a_node_that_cannot_send_is_cut_off
    a_leader_that_cannot_receive_is_replaced
    a_restart_lets_no_wrong_clock_win_while_a_node_is_down
    a_restarted_node_learns_of_a_policy_before_it_accepts_a_write
    a_dead_member_counts_until_it_is_removed_or_replaced
    keep_alives_need_no_disk_and_a_crash_neither_expires_nor_revives_hosts
    a_host_that_dies_with_all_nodes_expires_and_stays_expired
    masters_and_copies_need_a_put
    keep_alives_in_a_partition_do_not_bring_a_deleted_host_back
    an_edit_in_a_partition_does_not_bring_a_secret_back
    a_rotation_in_a_partition_does_not_resume_an_overlap
    a_revocation_ends_an_overlap_although_a_later_one_is_disregarded
    clients_can_neither_see_nor_undo_a_revocation
    counters_through_three_nodes_are_exact
    each_race_of_three_nodes_has_one_winner
    the_leader_decides_conditions_with_a_cluster_key
    a_tag_from_one_node_is_accepted_by_another_at_once
    counters_are_exact_although_datagrams_are_lost_and_repeated
    no_node_decides_alone_when_the_leader_stops_normally
    a_node_decides_alone_while_the_leader_is_frozen
    a_counter_through_one_node_is_exact_while_the_leader_freezes_and_thaws
    a_cut_off_node_says_that_it_decides_alone
    patches_through_three_nodes_all_survive
    patches_with_a_slow_check_all_survive
    a_node_without_a_leader_accepts_a_patch
    a_write_with_copies_survives_the_loss_of_its_node
    a_write_with_impossible_copies_is_not_stored
    frozen_members_confirm_no_copies
    members_with_a_full_disk_confirm_no_copies
    dead_members_count_for_the_majority_and_those_that_left_do_not
    the_setting_copies_is_the_default_for_all_but_heartbeats
    only_the_majority_promotes_and_a_late_abort_undoes_nothing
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
