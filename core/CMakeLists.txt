# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_subdirectory(config)

add_library(nesoi-core STATIC
    access/clusterkeys.cpp
    access/envelope.cpp
    access/peersecurity.cpp
    access/rules.cpp
    access/token.cpp
    gossip/clockfilter.cpp
    gossip/comparecodec.cpp
    gossip/comparison.cpp
    gossip/datagrampacker.cpp
    gossip/digest.cpp
    gossip/election.cpp
    gossip/gossipexchange.cpp
    gossip/gossipnode.cpp
    gossip/gossiprecords.cpp
    gossip/membership.cpp
    gossip/networkaddress.cpp
    gossip/phidetector.cpp
    gossip/wirecodec.cpp
    hooks/checkpoint.cpp
    hooks/notification.cpp
    hooks/notificationqueue.cpp
    hooks/notifier.cpp
    resource/application.cpp
    resource/canonicaljson.cpp
    resource/document.cpp
    resource/hookregistration.cpp
    resource/pathfilter.cpp
    resource/problem.cpp
    resource/resourcepath.cpp
    store/entitytag.cpp
    store/expiryindex.cpp
    store/hybridclock.cpp
    store/partindex.cpp
    store/record.cpp
    store/store.cpp
    store/version.cpp
)
nesoi_target(nesoi-core)
nesoi_optimize(nesoi-core)
target_include_directories(nesoi-core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-core PUBLIC nesoi-config Qt6::Core PRIVATE ${NESOI_LIBSODIUM})
