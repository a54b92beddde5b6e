# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The console's REST client. It needs no window.
add_library(nesoi-console-client STATIC
    apirequest.cpp
    applicationcatalog.cpp
    catalog.cpp
    catalogpart.h
    changeevent.cpp
    clusterclient.cpp
    clusterparser.cpp
    collectionparser.cpp
    collectionreader.cpp
    collectionwatch.cpp
    eventfeed.cpp
    eventparser.cpp
    hookcatalog.cpp
    httpclient.cpp
    jobs/applicationfile.cpp
    jobs/comparisonjob.cpp
    jobs/copyjob.cpp
    jobs/deletionjob.cpp
    jobs/deliveries.cpp
    jobs/exportjob.cpp
    jobs/exportparser.cpp
    jobs/importjob.cpp
    jobs/recordsreader.cpp
    jobs/resourcetexts.cpp
    jobs/searchjob.cpp
    metricsreader.cpp
    nodeaddress.cpp
    nodemetrics.cpp
    nodenetwork.cpp
    rowparser.cpp
    servicecatalog.cpp
    servicereader.cpp
    sortedtable.h
    timeparser.cpp
)
nesoi_target(nesoi-console-client)
target_include_directories(nesoi-console-client PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-client PUBLIC nesoi-core Qt6::Network)
