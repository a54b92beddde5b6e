# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Writes the definition of buildVersion(). Each build runs this script; it touches OUTPUT only if the version differs.
#
#     cmake -D SOURCE=FOLDER -D VERSION=0.2.0 -D OUTPUT=FILE -P BuildVersion.cmake
#
#     0.2.0+1a2b3c4         this commit
#     0.2.0+1a2b3c4.dirty   this commit with changes
#     0.2.0+src.5d6e7f8     without git: a hash of the programs' sources
#
# Gossip carries at most 24 bytes of it.

set(folders cmake core daemon client admin-gui)
set(failed TRUE)
if(EXISTS ${SOURCE}/.git) # Otherwise git would find a repository in which an archive was unpacked.
    execute_process(COMMAND git rev-parse --verify HEAD
        WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE commit RESULT_VARIABLE failed ERROR_QUIET)
endif()

if(failed)
    list(TRANSFORM folders PREPEND ${SOURCE}/)
    list(TRANSFORM folders APPEND /*)
    file(GLOB_RECURSE files RELATIVE ${SOURCE} ${folders})
    set(hashes "")
    foreach(file CMakeLists.txt ${files})
        file(SHA1 ${SOURCE}/${file} hash)
        string(APPEND hashes "${hash} ${file}\n")
    endforeach()
    string(SHA1 hash "${hashes}")
    string(SUBSTRING ${hash} 0 7 build)
    string(PREPEND build src.)
else()
    string(SUBSTRING ${commit} 0 7 build)
    execute_process(COMMAND git --no-optional-locks status --porcelain -- CMakeLists.txt ${folders}
        WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE changes ERROR_QUIET)
    if(changes)
        string(APPEND build .dirty)
    endif()
endif()

file(CONFIGURE OUTPUT ${OUTPUT} @ONLY CONTENT [[
#include "buildversion.h"

const char *nesoi::buildVersion()
{
    return "@VERSION@+@build@";
}
]])
