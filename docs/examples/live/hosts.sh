#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Keeps hosts.json up to date: all hosts of the service "shop" that are alive.
nodes=(http://127.0.0.1:6553 http://127.0.0.1:6554 http://127.0.0.1:6555)
id=
event=

read_hosts() {
    curl -sS -f -m 10 -o hosts.new "$node/srv/shop?alive=true" && mv hosts.new hosts.json
}

process_line() {
    case $1 in
        "retry: "*) [[ -n $id ]] || read_hosts ;; # The first stream has begun.
        "id: "*) id=${1#id: } ;;
        "event: "*) event=${1#event: } ;;
        "data: "*)
            [[ $event != position ]] || return
            read_hosts
            echo "$event ${1#data: } (from $node)"
            ;;
    esac
}

while true; do
    for node in "${nodes[@]}"; do
        # --speed-time: ends the request if the node has sent nothing for 45 s.
        while IFS= read -r line; do
            process_line "$line"
        done < <(curl -sS -N -f --connect-timeout 5 --speed-limit 1 --speed-time 45 \
            ${id:+-H "Last-Event-ID: $id"} "$node/events?path=/srv/shop")
        echo "There is no stream of events from $node. Trying the next node." >&2
        sleep 1
    done
done
