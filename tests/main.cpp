// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The entry of each test program. Its first argument selects a test class; the others are those of Qt Test.

#include "testlist.h"

#include <cstdio>
#include <map>
#include <string>

#ifdef __GLIBC__
#include <nss.h>
#endif

#define NESOI_DECLARE_TEST(name)                                                                                       \
    namespace name                                                                                                     \
    {                                                                                                                  \
    int main(int argc, char *argv[]);                                                                                  \
    }
NESOI_TESTS(NESOI_DECLARE_TEST)

#define NESOI_TEST_ENTRY(name) {#name, name::main},

int main(int argc, char *argv[])
{
#ifdef __GLIBC__
    __nss_configure_lookup("hosts", "files"); // No test depends on a name server.
#endif
    const std::map<std::string, int (*)(int, char **)> tests{NESOI_TESTS(NESOI_TEST_ENTRY)};
    if (argc > 1 && tests.contains(argv[1]))
        return tests.at(argv[1])(argc - 1, argv + 1);

    std::fprintf(stderr, "Usage: %s TEST [ARGUMENT OF QT TEST]...\nThe tests are:\n", argv[0]);
    for (const auto &[name, entry] : tests)
        std::fprintf(stderr, "  %s\n", name.c_str());
    return 2;
}
