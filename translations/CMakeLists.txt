# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The console's languages, embedded as :/i18n/nesoi-admin_LANGUAGE.qm. An object library: a static one would lose the
# resources, which nothing refers to by name.
qt_add_translation(qm_files
    nesoi-admin_de.ts
    nesoi-admin_en.ts
    nesoi-admin_es.ts
    nesoi-admin_fr.ts
    nesoi-admin_ja.ts
    nesoi-admin_sv.ts
    nesoi-admin_zh_CN.ts
)
add_library(nesoi-translations OBJECT)
qt_add_resources(nesoi-translations translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${qm_files})
target_link_libraries(nesoi-translations PRIVATE Qt6::Core)
