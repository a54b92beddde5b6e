# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Everything but main(), so that tests can hold the parts in their hands.
add_library(nesoi-daemon STATIC
    discovery/dnsmessage.cpp
    discovery/dnsserver.cpp
    discovery/dnszone.cpp
    discovery/serviceendpoint.cpp
    endpoint.cpp
    gossip/clusterlogger.cpp
    gossip/compareclient.cpp
    gossip/compareserver.cpp
    gossip/gossiploop.cpp
    gossip/gossipservice.cpp
    gossip/hostaddress.cpp
    gossip/peerclient.cpp
    gossip/seedresolver.cpp
    gossip/udptransport.cpp
    history/historycodec.cpp
    history/historyloop.cpp
    history/historyservice.cpp
    hooks/addresslookup.cpp
    hooks/attemptlog.cpp
    hooks/checkpointexchange.cpp
    hooks/connectionpool.cpp
    hooks/endpointpolicy.cpp
    hooks/hookloop.cpp
    hooks/hooknetwork.cpp
    hooks/hookpeers.cpp
    hooks/hookreply.cpp
    hooks/hooksender.cpp
    hooks/hookservice.cpp
    hooks/httpresponseparser.cpp
    http/channel.cpp
    http/httpconnection.cpp
    http/httpmetrics.cpp
    http/httpserveradapter.cpp
    http/httpworker.cpp
    http/listener.cpp
    http/outgoing.cpp
    http/requestbody.cpp
    http/requesthead.cpp
    http/response.cpp
    http/textfile.cpp
    http/tlsserver.cpp
    keyfile.cpp
    live/eventbuffer.cpp
    live/expirythread.cpp
    live/liveness.cpp
    logging.cpp
    network.cpp
    node.cpp
    options.cpp
    rest/accesscontrol.cpp
    rest/applicationhandler.cpp
    rest/clusterhandler.cpp
    rest/collectionhandler.cpp
    rest/crossorigin.cpp
    rest/eventfilter.cpp
    rest/eventstreams.cpp
    rest/exportfile.cpp
    rest/historyhandler.cpp
    rest/hookhandler.cpp
    rest/importhandler.cpp
    rest/jsontext.cpp
    rest/longpolls.cpp
    rest/metricspage.cpp
    rest/peerhandler.cpp
    rest/prometheustargets.cpp
    rest/read.cpp
    rest/recordhandler.cpp
    rest/restapi.cpp
    rest/routing.cpp
    rest/searchhandler.cpp
    rest/statushandler.cpp
    rest/target.cpp
    rest/textsearch.cpp
    rest/tokenindex.cpp
    rest/workerinbox.cpp
    setting.cpp
    settingsfile.cpp
    stopsignals.cpp
    storage/batch.cpp
    storage/database.cpp
    storage/datafile.cpp
    storage/diskhealth.cpp
    storage/filelock.cpp
    storage/history.cpp
    storage/historyreader.cpp
    storage/logmaintenance.cpp
    storage/refreshbatcher.cpp
    storage/schema.cpp
    storage/sqlitelog.cpp
    storage/writer.cpp
)
nesoi_target(nesoi-daemon)
target_include_directories(nesoi-daemon PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-daemon
    PUBLIC nesoi-core Qt6::Network Qt6::HttpServer Threads::Threads
    PRIVATE SQLite::SQLite3 ZLIB::ZLIB OpenSSL::SSL)

add_executable(nesoid main.cpp)
nesoi_target(nesoid)
target_link_libraries(nesoid PRIVATE nesoi-daemon)
if(NESOI_MIMALLOC AND NOT NESOI_SANITIZE)
    target_link_libraries(nesoid PRIVATE mimalloc)
endif()
# Without it, a systemd unit with Type=notify does not learn that nesoid has started.
find_library(NESOI_LIBSYSTEMD systemd)
if(NESOI_LIBSYSTEMD)
    target_compile_definitions(nesoid PRIVATE NESOI_SYSTEMD)
    target_link_libraries(nesoid PRIVATE ${NESOI_LIBSYSTEMD})
endif()
install(TARGETS nesoid COMPONENT nesoid)
