# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The pages of the sidebar and the classes that they share. Each page has its own folder and does not depend on other
# pages.
add_library(nesoi-console-pages STATIC
    applications/applicationlist.cpp
    applications/applicationspage.cpp
    bulk/bulkchange.cpp
    bulk/bulkdialog.cpp
    bulk/bulkoperations.cpp
    changes/changespage.cpp
    changes/versionlist.cpp
    cluster/clusterrecorder.cpp
    compare/comparedialog.cpp
    compare/comparewithdialog.cpp
    form/documenteditor.cpp
    form/membertable.cpp
    form/resourceform.cpp
    hooks/deliveriespane.cpp
    hooks/hookdelegate.cpp
    hooks/hookdeliveries.cpp
    hooks/hookform.cpp
    hooks/hooklist.cpp
    hooks/hookspage.cpp
    hooks/hooktexts.cpp
    hooks/subjectfield.cpp
    members/memberdetail.cpp
    members/memberspage.cpp
    overview/firststeps.cpp
    overview/issuebutton.cpp
    overview/issuelist.cpp
    overview/overviewpage.cpp
    overview/overviewtiles.cpp
    overview/tilerow.cpp
    places.cpp
    resource/changedialog.cpp
    resource/checkedfield.cpp
    resource/createdialog.cpp
    resource/deletedialog.cpp
    resource/drafts.cpp
    resource/editeddelegate.cpp
    resource/elidedlabel.cpp
    resource/fileexchange.cpp
    resource/importdialog.cpp
    resource/importmodel.cpp
    resource/mergedialog.cpp
    resource/namefield.cpp
    resource/renamedialog.cpp
    resource/resourcebrowser.cpp
    resource/resourceeditor.cpp
    resource/resourceheader.cpp
    resource/resourcelist.cpp
    resource/resourceoperations.cpp
    resource/resourcewatch.cpp
    resource/resourcewriter.cpp
    resource/secretdialog.cpp
    resource/snapshot.cpp
    resource/unsavedguard.cpp
    search/matchdelegate.cpp
    search/searchpage.cpp
    services/hostform.cpp
    services/hostlist.cpp
    services/serviceheader.cpp
    services/servicelist.cpp
    services/servicespage.cpp
    services/statedelegate.cpp
    tokens/accesscheck.cpp
    tokens/tokenform.cpp
    tokens/tokenspage.cpp
)
nesoi_target(nesoi-console-pages)
target_include_directories(nesoi-console-pages PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-pages PUBLIC
    nesoi-console-charts nesoi-console-client nesoi-console-editor nesoi-console-models nesoi-console-shell)
