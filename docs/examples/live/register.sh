#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Keeps this machine registered while a command runs: ./register.sh my-server --port 8080
nodes=(http://127.0.0.1:6553 http://127.0.0.1:6554 http://127.0.0.1:6555)
name=$(hostname)
body='{"name": "'$name'", "endpoints": {"http": "http://'$name':8080/"}, "ttl": 30, "reap": 3600}'

# Sends a request to the first node that accepts it.
send() {
    local node
    for node in "${nodes[@]}"; do
        curl -sS -f -o /dev/null --connect-timeout 2 -m 5 "$@" "$node/srv/shop/$name" && return
    done
    echo "No node has accepted the request for the host $name." >&2
    return 1
}

deregister() {
    # shellcheck disable=SC2046 # One argument for each job.
    kill $(jobs -p) 2>/dev/null
    kill -KILL "$heartbeat" 2>/dev/null # A subshell that has only just started can miss SIGTERM.
    wait "$heartbeat" 2>/dev/null # A heartbeat after the deletion would register the host again.
    send -X DELETE
}

trap deregister EXIT
trap 'exit 143' TERM
trap 'exit 130' INT
send -X PUT -d "$body"
while sleep 10; do send -X PUT -d "$body"; done &
heartbeat=$!
"$@" &
wait $!
