-- SPDX-FileCopyrightText: 2026 The Nesoi authors
-- SPDX-License-Identifier: Apache-2.0

-- Like many.lua, but only the requests of the last seconds count: FILE THREADS WARM-UP SECONDS.
require("many")

local ffi = require("ffi")
ffi.cdef("int clock_gettime(int clock, long *time);")
local time = ffi.new("long[2]")

local function now()
    ffi.C.clock_gettime(1, time) -- CLOCK_MONOTONIC
    return tonumber(time[0]) + tonumber(time[1]) / 1e9
end

local many = {setup = setup, init = init, request = request, done = done}
local threads, from = {}, 0
counted, seconds = 0, 0 -- Global, so that done() can read those of each thread.

function setup(thread)
    many.setup(thread)
    threads[#threads + 1] = thread
end

function init(args)
    many.init(args)
    from, seconds = now() + tonumber(args[3]), tonumber(args[4])
end

function request()
    local elapsed = now() - from
    if elapsed >= 0 and elapsed < seconds then
        counted = counted + 1
    end
    return many.request()
end

function done(summary, latency)
    summary.requests, summary.duration = 0, threads[1]:get("seconds") * 1e6
    for _, thread in ipairs(threads) do
        summary.requests = summary.requests + thread:get("counted")
    end
    many.done(summary, latency)
end
