# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_library(nesoi-simulation STATIC
    approvalchecker.cpp
    brokenlinks.cpp
    clockchecker.cpp
    cluster.cpp
    curveplot.cpp
    cutoffchecker.cpp
    electorate.cpp
    eventstreamclient.cpp
    expirychecker.cpp
    faultinjector.cpp
    faults.cpp
    hostrefreshers.cpp
    instancechecker.cpp
    joinchecker.cpp
    keepalivechecker.cpp
    leaderwork.cpp
    linkchecker.cpp
    links.cpp
    liveclients.cpp
    longpollclient.cpp
    majoritychecker.cpp
    measurements.cpp
    mutant.cpp
    pausedmachines.cpp
    protectedrollouts.cpp
    racingclients.cpp
    receivers.cpp
    revertchecker.cpp
    rolloutchecker.cpp
    schedulefile.cpp
    simulatedhooks.cpp
    simulatedinstance.cpp
    simulatedlive.cpp
    simulatednetwork.cpp
    simulatednode.cpp
    simulatedprometheus.cpp
    simulatedreverts.cpp
    simulatedrollouts.cpp
    simulatedrunner.cpp
    simulatedsites.cpp
    simulatedwrites.cpp
    simulation.cpp
    sitechecker.cpp
    splitbrainchecker.cpp
    statereporter.cpp
    timeline.cpp
    tokenclients.cpp
    tracelog.cpp
    voteroperator.cpp
    workload.cpp
    writechecker.cpp
)
nesoi_target(nesoi-simulation)
nesoi_optimize(nesoi-simulation)
target_include_directories(nesoi-simulation PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-simulation PUBLIC nesoi-core nesoi-daemon nesoi-rules)

file(GLOB_RECURSE system_sources CONFIGURE_DEPENDS system/*.cpp)
add_library(nesoi-system-simulation STATIC ${system_sources})
nesoi_target(nesoi-system-simulation)
nesoi_optimize(nesoi-system-simulation)
target_link_libraries(nesoi-system-simulation PUBLIC nesoi-simulation)

add_executable(nesoi-sim main.cpp)
nesoi_target(nesoi-sim)
target_link_libraries(nesoi-sim PRIVATE nesoi-system-simulation)

nesoi_tests(simulation nesoi-system-simulation)
set_tests_properties(tst_simulation tst_simulatedreverts PROPERTIES TIMEOUT 1800) # For sanitizers

foreach(program nesoi-sim ${test_programs})
    target_compile_definitions(${program} PRIVATE SCHEDULES_DIR="${CMAKE_CURRENT_SOURCE_DIR}/schedules")
    nesoi_optimize(${program}) # The linker prefers the program's copies of inline functions.
    if(NESOI_MIMALLOC AND NOT NESOI_SANITIZE)
        target_link_libraries(${program} PRIVATE mimalloc)
    endif()
endforeach()
