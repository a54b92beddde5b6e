# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# nesoi, the client for application hosts and containers. It needs no Qt, and of core only the header result.h.
add_executable(nesoi
    main.cpp
    apipath.cpp
    arguments.cpp
    commands.cpp
    copies.cpp
    credentials.cpp
    differences.cpp
    document.cpp
    draft.cpp
    edit.cpp
    eventloop.cpp
    hosts.cpp
    membersplitter.cpp
    nodes.cpp
    options.cpp
    orderedwatch.cpp
    output.cpp
    proxy.cpp
    refusal.cpp
    watch.cpp
    watchposition.cpp

    # nesoi set, history and undo
    assignment.cpp
    history.cpp
    resourcechanges.cpp
    set.cpp
    undo.cpp

    # nesoi diff and apply
    apply.cpp
    folder.cpp
    plan.cpp
    schemabridge.cpp

    # nesoi rollout
    rollout.cpp
    rolloutfollower.cpp
    rolloutreport.cpp
    rolloutrecord.cpp

    # nesoi import and restore
    consulexport.cpp
    consulimport.cpp
    consulmapping.cpp
    progress.cpp
    restore.cpp
    upload.cpp
    uploadfile.cpp

    # nesoi run
    applicationset.cpp
    applicationwatch.cpp
    candidatewatch.cpp
    changesignal.cpp
    configuration.cpp
    environment.cpp
    filetoverify.cpp
    filewriter.cpp
    jobcontrol.cpp
    keeper.cpp
    localcopy.cpp
    masterelection.cpp
    masterrule.cpp
    offline.cpp
    processtable.cpp
    processtree.cpp
    program.cpp
    registration.cpp
    regularfile.cpp
    run.cpp
    runarguments.cpp
    trialcheck.cpp
    verifier.cpp
    verifycommand.cpp

    # nesoi run --template and nesoi render
    render.cpp
    template.cpp
    templatefile.cpp
    templatehosts.cpp
    templaterenderer.cpp
    templatesource.cpp
)
set_target_properties(nesoi PROPERTIES AUTOMOC OFF)
nesoi_options(nesoi)
target_include_directories(nesoi PRIVATE ${PROJECT_SOURCE_DIR}/core)
target_include_directories(nesoi SYSTEM PRIVATE ${NESOI_MUSTACHE_INCLUDE})
target_link_libraries(nesoi PRIVATE nesoi-build-version nesoi-config CURL::libcurl nlohmann_json::nlohmann_json CLI11::CLI11
    OpenSSL::Crypto)
install(TARGETS nesoi COMPONENT nesoi-client)
