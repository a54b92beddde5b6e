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

stage_times=()
trap 'printf "%5d s  %s\n" "${stage_times[@]}" "$SECONDS" "all of $0"' EXIT
export STRICT_SKIPS=1
