# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
    return() # The symbols below are those of Qt 6.4.
endif()

add_library(nesoi-qt-ordering STATIC EXCLUDE_FROM_ALL qtordering.cpp)
nesoi_target(nesoi-qt-ordering)
target_compile_options(nesoi-qt-ordering PRIVATE -fno-sanitize=thread) # It reads events before they are ordered.
target_link_libraries(nesoi-qt-ordering PUBLIC Qt6::Core)

function(nesoi_wrap name symbol)
    target_compile_definitions(nesoi-qt-ordering PRIVATE NESOI_QT_${name}="${symbol}")
    target_link_options(nesoi-qt-ordering INTERFACE LINKER:--wrap=${symbol},--undefined=__wrap_${symbol})
endfunction()
nesoi_wrap(INVOKE _ZN11QMetaObject16invokeMethodImplEP7QObjectPN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPv)
nesoi_wrap(ACTIVATE _ZN11QMetaObject8activateEP7QObjectPKS_iPPv)
nesoi_wrap(CONSTRUCT _ZN7QThreadC1EP7QObject)
nesoi_wrap(QUIT _ZN7QThread4quitEv)
nesoi_wrap(START _ZN7QThread5startENS_8PriorityE)
nesoi_wrap(WAIT _ZN7QThread4waitE14QDeadlineTimer)
nesoi_wrap(START_TASK _ZN11QThreadPool5startESt8functionIFvvEEi)
nesoi_wrap(WAIT_FOR_TASKS _ZN11QThreadPool11waitForDoneEi)

add_executable(tsan-race EXCLUDE_FROM_ALL race.cpp)
nesoi_target(tsan-race)
target_link_libraries(tsan-race PRIVATE nesoi-qt-ordering)

if(NOT NESOI_SANITIZE STREQUAL thread)
    return() # Other builds have the targets only for the linters.
endif()

target_link_libraries(nesoi-daemon INTERFACE nesoi-qt-ordering)
set_target_properties(tsan-race PROPERTIES EXCLUDE_FROM_ALL OFF)
foreach(way signal call)
    add_test(NAME tsan_ordered_${way} COMMAND tsan-race ${way} ordered)
    add_test(NAME tsan_racy_${way} COMMAND tsan-race ${way} racy)
    set_tests_properties(tsan_racy_${way} PROPERTIES PASS_REGULAR_EXPRESSION "data race.*Counter::increment"
        ENVIRONMENT_MODIFICATION "TSAN_OPTIONS=string_append::log_path=stderr")
endforeach()
