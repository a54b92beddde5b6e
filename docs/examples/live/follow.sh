#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Keeps shop.json up to date with long polls of the application "shop".
nodes="http://127.0.0.1:6553 http://127.0.0.1:6554 http://127.0.0.1:6555"
tag=
while true; do
    for node in $nodes; do
        # Stays with this node until it fails. -m 90: ends the request if the node's machine was switched off.
        while status=$(curl -s -m 90 -o shop.new -D shop.head -w '%{http_code}' \
            -H 'Prefer: wait=60' ${tag:+-H "If-None-Match: $tag"} "$node/app/shop"); do
            case $status in
                200)
                    tag=$(sed -n 's/^[Ee][Tt]ag: \(.*\)\r$/\1/p' shop.head)
                    mv shop.new shop.json
                    echo "changed: $tag (from $node)"
                    ;;
                304) ;; # Nothing has changed.
                404)
                    [ -z "$tag" ] || echo "deleted (from $node)"
                    tag=
                    ;;
                *) break ;;
            esac
        done
    done
    sleep 1 # No node is reachable.
done
