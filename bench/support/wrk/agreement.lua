-- SPDX-FileCopyrightText: 2026 The Nesoi authors
-- SPDX-License-Identifier: Apache-2.0

-- Writes that need other nodes: FILE THREADS SERVER LOAD. Each response is checked, and a wrong one counts as an error.
--
-- For the load "copies", the file is that of many.lua. For "swap", it has its format, and six texts for each key: the
-- name by which a response identifies the key, its tag, and two requests, each as the parts before and after the tag.
require("many")
local many = {setup = setup, init = init, done = done}

local threads = {}
failures = 0  -- Global, so that done() can get it from each thread.

-- Return whether a write has succeeded.
local has_copies = {
    ["nesoid"] = function(headers) return (tonumber(headers["Nesoi-Copies"]) or 0) >= 2 end,
    ["etcd-v2"] = function(headers) return headers["X-Etcd-Index"] end,
    ["etcd-v3"] = function(_, body) return body:find('"revision"', 1, true) end,
}

-- Return the key and its new tag if a conditional write has succeeded.
local parse_swap = {
    ["nesoid"] = function(headers, body)
        return headers["Nesoi-Decided-By"] == "leader" and body:match('"name": "([^"]+)"'), headers["ETag"]
    end,
    ["etcd-v2"] = function(_, body)
        return body:match('"key":"/app/([^"]+)"'), body:match('"modifiedIndex":(%d+)')
    end,
    ["etcd-v3"] = function(_, body)
        -- The tag is in the body of the request, whose length must not change: see TAG in agreement.py.
        return body:find('"succeeded":true', 1, true) and body:match('"key":"([^"]+)"'),
               string.format("%20s", body:match('"revision":"(%d+)"') or "")
    end,
}

-- wrk does not say which connection has called. So each request takes a key that no request in flight has.
local function init_swap(path, thread_count, parse)
    local texts, keys, unused, key = read_texts(path), {}, {}, nil
    for first = 1 + 6 * number, #texts, 6 * thread_count do
        keys[texts[first]] = {tag = texts[first + 1], parts = {unpack(texts, first + 2, first + 5)}, next = 1}
        unused[#unused + 1] = keys[texts[first]]
    end

    function request()
        key = table.remove(unused) or key  -- Keys run out only after failures.
        key.next = 4 - key.next
        return key.parts[key.next] .. key.tag .. key.parts[key.next + 1]
    end

    return function(headers, body)
        local name, tag = parse(headers, body)
        if name then
            keys[name].tag = tag
            unused[#unused + 1] = keys[name]
        end
        return name
    end
end

local has_succeeded

function setup(thread)
    many.setup(thread)
    threads[#threads + 1] = thread
end

function init(args)
    if args[4] == "swap" then
        has_succeeded = init_swap(args[1], tonumber(args[2]), parse_swap[args[3]])
    else
        many.init(args)
        has_succeeded = has_copies[args[3]]
    end
end

function response(status, headers, body)
    if status < 400 and not (status < 300 and has_succeeded(headers, body)) then  -- wrk counts the others itself.
        failures = failures + 1
    end
end

function done(summary, latency)
    for _, thread in ipairs(threads) do
        summary.errors.status = summary.errors.status + thread:get("failures")
    end
    many.done(summary, latency)
end
