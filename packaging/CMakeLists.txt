# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# What is installed beside the programs, and the Debian packages (scripts/package). Each component is a package.

# nesoi_command(NAME PACKAGE SECTION SUMMARY [HELP-OPTION]): the manual page of a program, made from what its --help prints.
find_program(NESOI_HELP2MAN help2man)
function(nesoi_command name package section summary)
    if(NESOI_HELP2MAN)
        set(page ${CMAKE_CURRENT_BINARY_DIR}/${name}.${section})
        set(more ${CMAKE_CURRENT_SOURCE_DIR}/man/${name}.txt)
        string(JOIN " " command ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:${name}>)
        add_custom_command(OUTPUT ${page}.gz
            COMMAND ${NESOI_HELP2MAN} --locale=C.UTF-8 --no-info --section=${section} --name=${summary} --manual=Nesoi
                --include=${more} --output=${page} ${ARGN} ${command}
            COMMAND gzip --force --best --no-name ${page}
            DEPENDS ${name} ${more} VERBATIM)
        add_custom_target(${package}-manual ALL DEPENDS ${page}.gz)
        install(FILES ${page}.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section} COMPONENT ${package})
    endif()
endfunction()

# nesoi_manual(PACKAGE PAGE...): the manual and all that it links to, in the layout of the sources. Each package has its
# own copy, so none depends on another. Compat(0.2.0): Each PAGE below docs also gets a link in the package's folder.
function(nesoi_manual package)
    set(folder ${CMAKE_INSTALL_DATADIR}/doc/${package})
    set(top ${PROJECT_SOURCE_DIR})
    install(FILES copyright ${top}/ARCHITECTURE.md ${top}/CHANGELOG.md ${top}/CONTRIBUTING.md ${top}/README.md
                  ${top}/SECURITY.md
        DESTINATION ${folder} COMPONENT ${package})
    install(DIRECTORY ${top}/docs DESTINATION ${folder} COMPONENT ${package} PATTERN __pycache__ EXCLUDE)
    install(FILES ${top}/bench/README.md DESTINATION ${folder}/bench COMPONENT ${package})
    install(FILES ${top}/tests/README.md DESTINATION ${folder}/tests COMPONENT ${package})
    install(FILES nesoid.conf DESTINATION ${folder}/packaging COMPONENT ${package})
    install(DIRECTORY kubernetes prometheus run DESTINATION ${folder}/packaging COMPONENT ${package})
    foreach(page IN LISTS ARGN)
        cmake_path(GET page FILENAME name)
        file(CREATE_LINK docs/${page} ${CMAKE_CURRENT_BINARY_DIR}/${name} SYMBOLIC)
        install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${name} DESTINATION ${folder} COMPONENT ${package})
    endforeach()
endfunction()

nesoi_command(nesoid nesoid 8 "node of Nesoi, the configuration and service discovery server")
install(FILES completions/nesoid DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT nesoid)
nesoi_manual(nesoid reference/configuration.md)
install(FILES nesoid.conf nesoid.logrotate DESTINATION ${CMAKE_INSTALL_DATADIR}/nesoi COMPONENT nesoid)
install(FILES prometheus/nesoi.rules.yml DESTINATION ${CMAKE_INSTALL_DATADIR}/nesoi/prometheus COMPONENT nesoid)

# The unit names /usr/bin and /etc, so it and its settings file are of use to an installation below /usr only. The prefix
# is known when it is installed: a package is put together in a folder that ends in /usr.
install(CODE "
    if(CMAKE_INSTALL_PREFIX MATCHES \"^(.*)/usr$\")
        set(root \"\${CMAKE_MATCH_1}\")
        file(INSTALL DESTINATION \"\${root}/etc/nesoi\" TYPE DIRECTORY FILES \"\")
        file(INSTALL DESTINATION \"\${root}/etc/logrotate.d\" TYPE DIRECTORY FILES \"\")
        file(INSTALL \"${CMAKE_CURRENT_SOURCE_DIR}/nesoid.service\"
            \"${CMAKE_CURRENT_SOURCE_DIR}/nesoid-boot.target\" DESTINATION \"\${root}/usr/lib/systemd/system\")
        # A package must not contain these files, or it would overwrite them. Its postinst creates them.
        if(NOT CMAKE_INSTALL_COMPONENT AND NOT EXISTS \"\$ENV{DESTDIR}\${root}/etc/nesoi/nesoid.conf\")
            file(INSTALL \"${CMAKE_CURRENT_SOURCE_DIR}/nesoid.conf\" DESTINATION \"\${root}/etc/nesoi\")
            file(INSTALL \"${CMAKE_CURRENT_SOURCE_DIR}/nesoid.logrotate\" DESTINATION \"\${root}/etc/logrotate.d\" RENAME nesoid)
        endif()
    endif()
" COMPONENT nesoid)

nesoi_command(nesoi nesoi-client 1 "client of Nesoi, the configuration and service discovery server" --help-option=--help-all)
nesoi_manual(nesoi-client reference/client.md guides/run.md guides/files.md guides/apply.md)
file(CREATE_LINK packaging/run ${CMAKE_CURRENT_BINARY_DIR}/examples SYMBOLIC)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/examples DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/nesoi-client
    COMPONENT nesoi-client)
install(CODE "
    if(CMAKE_INSTALL_PREFIX MATCHES \"^(.*)/usr$\")
        set(root \"\${CMAKE_MATCH_1}\")
        file(INSTALL DESTINATION \"\${root}/etc/nesoi/run\" TYPE DIRECTORY FILES \"\")
        file(INSTALL \"${CMAKE_CURRENT_SOURCE_DIR}/nesoi@.service\" \"${CMAKE_CURRENT_SOURCE_DIR}/nesoi-drain@.service\"
            \"${CMAKE_CURRENT_SOURCE_DIR}/nesoi-ready@.target\" DESTINATION \"\${root}/usr/lib/systemd/system\")
    endif()
" COMPONENT nesoi-client)

add_custom_target(nesoi-completions ALL)
if(NESOI_HELP2MAN)
    add_dependencies(nesoi-client-manual nesoi-completions) # scripts/package builds only the first one.
endif()

# nesoi_completion(SHELL FOLDER FILE): installs the script that `nesoi completion SHELL` prints.
function(nesoi_completion shell folder file)
    set(script ${CMAKE_CURRENT_BINARY_DIR}/completion.${shell})
    add_custom_command(OUTPUT ${script} COMMAND nesoi completion ${shell} >${script} DEPENDS nesoi)
    target_sources(nesoi-completions PRIVATE ${script})
    install(FILES ${script} DESTINATION ${CMAKE_INSTALL_DATADIR}/${folder} RENAME ${file} COMPONENT nesoi-client)
endfunction()

nesoi_completion(bash bash-completion/completions nesoi)
nesoi_completion(zsh zsh/vendor-completions _nesoi)
nesoi_completion(fish fish/vendor_completions.d nesoi.fish)

if(NESOI_GUI)
    nesoi_command(nesoi-admin nesoi-admin 1 "desktop console of Nesoi clusters")
    install(FILES completions/nesoi-admin DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
        COMPONENT nesoi-admin)
    configure_file(desktop/org.nesoi.Console.metainfo.xml.in org.nesoi.Console.metainfo.xml @ONLY)
    install(FILES copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/nesoi-admin COMPONENT nesoi-admin)
    install(FILES desktop/org.nesoi.Console.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT nesoi-admin)
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/org.nesoi.Console.metainfo.xml
        DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo COMPONENT nesoi-admin)
    install(FILES desktop/org.nesoi.Console.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps
        COMPONENT nesoi-admin)
    install(FILES desktop/org.nesoi.Console-symbolic.svg
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/symbolic/apps COMPONENT nesoi-admin)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME nesoi)
set(CPACK_PACKAGE_VENDOR "The Nesoi authors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "") # Each component has its own.
set(CPACK_PACKAGE_CONTACT "The Nesoi authors <nesoi@localhost>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

# A package for a newer Debian has the higher version, so that it replaces the other one when the system is upgraded.
file(STRINGS /etc/os-release NESOI_DEBIAN REGEX "^VERSION_ID=")
string(REGEX REPLACE "[^0-9.]" "" NESOI_DEBIAN "${NESOI_DEBIAN}")
set(CPACK_DEBIAN_PACKAGE_RELEASE "1~deb${NESOI_DEBIAN}")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

set(CPACK_DEBIAN_NESOID_PACKAGE_NAME nesoid)
set(CPACK_DEBIAN_NESOID_PACKAGE_SECTION net)
set(CPACK_DEBIAN_NESOID_PACKAGE_DEPENDS "ca-certificates, passwd") # For https web-hooks, and useradd.
set(CPACK_DEBIAN_NESOID_PACKAGE_CONTROL_EXTRA
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoid/postinst
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoid/prerm
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoid/postrm)

set(CPACK_DEBIAN_NESOI-CLIENT_PACKAGE_NAME nesoi-client)
set(CPACK_DEBIAN_NESOI-CLIENT_PACKAGE_SECTION net)
set(CPACK_DEBIAN_NESOI-CLIENT_PACKAGE_DEPENDS ca-certificates)
set(CPACK_DEBIAN_NESOI-CLIENT_PACKAGE_CONTROL_EXTRA
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoi-client/postinst
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoi-client/prerm
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/nesoi-client/postrm)

set(CPACK_DEBIAN_NESOI-ADMIN_PACKAGE_NAME nesoi-admin)
set(CPACK_DEBIAN_NESOI-ADMIN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_NESOI-ADMIN_PACKAGE_DEPENDS ca-certificates)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
    # Draws the icons. On Debian 12, the library has it.
    string(APPEND CPACK_DEBIAN_NESOI-ADMIN_PACKAGE_DEPENDS ", qt6-svg-plugins")
endif()
# Has Qt's own texts, such as those of fields' menus.
set(CPACK_DEBIAN_NESOI-ADMIN_PACKAGE_RECOMMENDS qt6-translations-l10n)

include(CPack)
cpack_add_component(nesoid DESCRIPTION "Configuration and service discovery server
nesoid keeps the configuration of applications and the addresses of services.
It answers over a REST API and sends web-hooks when something changes. Several
nodes form a cluster: each one accepts writes and holds all data.")
cpack_add_component(nesoi-client DESCRIPTION "Client of Nesoi for application hosts and containers
nesoi runs any program as an instance of a service: it writes its configuration
to a file, reloads or restarts it after a change, and registers it while its
health check succeeds. It also reads and writes resources from the shell.")
if(NESOI_GUI)
    cpack_add_component(nesoi-admin DESCRIPTION "Desktop console of Nesoi clusters
nesoi-admin shows and edits the applications, services and web-hooks of a
cluster of nesoid nodes, and shows the health of those nodes.")
endif()
