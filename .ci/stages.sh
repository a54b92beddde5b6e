# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# shellcheck shell=bash

# stage NAME COMMAND...: runs the command. The times of all stages are printed when the script ends.
stage() {
    local name=$1 begin=$SECONDS status=0
    shift
    echo "== $name"
    "$@" || status=$?
    [[ $status -eq 0 ]] || name+=" FAILED"
    stage_times+=("$((SECONDS - begin))" "$name")
    return "$status"
}

# in_background NAME COMMAND...: starts a command that gets only the processor time that other stages leave.
in_background() {
    local name=$1
    shift
    set -o monitor # Gives it a process group, so that all of it can be ended.
    chrt --idle 0 "$@" &>"$stage_logs/$name" </dev/null &
    set +o monitor
    background[$name]=$!
}

# wait_for NAME: waits for a command in the background, and prints its output.
wait_for() {
    stage "$1 (the rest)" finish "$1"
}

finish() {
    local status=0
    wait "${background[$1]}" || status=$?
    unset "background[$1]"
    cat "$stage_logs/$1"
    return "$status"
}

end_stages() {
    local group
    for group in "${background[@]}"; do
        kill -- "-$group" 2>/dev/null || true
    done
    rm -r "$stage_logs"
    printf '%5d s  %s\n' "${stage_times[@]}" "$SECONDS" "all of $0"
}

stage_times=()
stage_logs=$(mktemp -d)
declare -A background=()
trap end_stages EXIT
export STRICT_SKIPS=1
