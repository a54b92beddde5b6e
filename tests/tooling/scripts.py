# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The strict build, new sources in an existing build, and the stages of a release."""

import json
import os

from support.needs import needs

from .trees import TreeTest


class StrictBuild(TreeTest):
    copied = ["cmake/keep-warnings", "scripts/build", "scripts/compilers"]

    def test_a_warning_stops_only_a_strict_build(self):
        self.write("scripts/packages", "#!/bin/sh")  # A test must install nothing.
        self.write("CMakePresets.json", json.dumps({
            "version": 3, "configurePresets": [{"name": "dev", "generator": "Ninja", "binaryDir": "build/dev"}],
            "buildPresets": [{"name": "dev", "configurePreset": "dev"}]}))
        self.write("CMakeLists.txt", """
            cmake_minimum_required(VERSION 4.4)
            project(sample CXX)
            set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/cmake/keep-warnings)
            add_library(sample OBJECT sample.cpp)
        """)
        self.write("sample.cpp", "#warning outdated")
        self.assertIn("outdated", self.expect(0, "scripts/build", "dev", CMAKE_CXX_COMPILER_LAUNCHER=""))
        for _ in range(2):
            self.assertIn("outdated", self.expect(1, "scripts/build", "--strict", "dev"))
        self.write("sample.cpp", "#error broken")
        self.assertIn("broken", self.expect(1, "scripts/build", "dev"))
        self.write("sample.cpp", "")
        self.expect(0, "scripts/build", "--strict", "dev")


@needs("long")
class NewSources(TreeTest):
    copied = ["cmake/NesoiTargets.cmake"]

    def test_an_existing_build_runs_moc_for_a_new_source(self):
        self.write("CMakeLists.txt", """
            cmake_minimum_required(VERSION 4.4)
            project(sample CXX)
            find_package(Qt6 REQUIRED COMPONENTS Core)
            set(CMAKE_AUTOMOC ON)
            include(cmake/NesoiTargets.cmake)
            file(GLOB sources CONFIGURE_DEPENDS *.cpp)
            add_library(sample STATIC ${sources})
            target_link_libraries(sample Qt6::Core)
            nesoi_target(sample)
        """)
        self.write("first.cpp", "")
        self.expect(0, "cmake", "-G", "Ninja", "-B", "build")
        self.expect(0, "cmake", "--build", "build")
        self.write("second.cpp", """
            #include <QObject>
            class Second : public QObject {
                Q_OBJECT
            };
            #include "second.moc"
        """)
        self.expect(0, "cmake", "--build", "build")


class OldTools(TreeTest):
    copied = ["cmake/NesoiCompiler.cmake", "scripts/build"]

    def test_an_old_cmake_gets_advice(self):
        self.write("scripts/packages", "#!/bin/sh")
        self.write("old/cmake", "#!/bin/sh\necho cmake version 3.31.6")
        output = self.expect(1, "scripts/build", "dev", PATH=f"{self.root}/old:{os.environ['PATH']}")
        self.assertIn("CMake 4.4 or later, or put scripts/toolchain", output)

    def test_an_old_compiler_gets_advice(self):
        self.write("old/g++", "#!/bin/sh\necho 14")
        output = self.expect(1, "cmake", "-D", "CMAKE_CXX_COMPILER_ID=GNU", "-D", "CMAKE_CXX_COMPILER=old/g++",
                             "-P", "cmake/NesoiCompiler.cmake")
        self.assertIn("Nesoi needs GCC 16", output)


class ReleaseStages(TreeTest):
    copied = [".ci/stages.sh", "scripts/check-release"]

    def list_stages(self, *arguments: str) -> list[str]:
        return [line.split()[0] for line in self.expect(0, "scripts/check-release", "--list", *arguments).splitlines()]

    def test_names_choose_the_stages(self):
        stages = self.list_stages()
        self.assertEqual(self.list_stages("asan", "gate"), ["gate", "asan"])
        self.assertEqual(self.list_stages("--from", "unstable"), stages[stages.index("unstable"):])
        self.assertIn("There is no stage fuz.", self.expect(2, "scripts/check-release", "gate", "fuz"))

    def test_a_failure_says_how_to_continue(self):
        self.write("scripts/lint", "#!/bin/sh")
        self.write("scripts/fuzz", "#!/bin/sh\nexit 1")
        self.assertRegex(self.expect(0, "scripts/check-release", "lint"), r"\n1 of \d+ stages have run and passed")
        output = self.expect(1, "scripts/check-release", "lint", "fuzz", "images")
        self.assertIn(": scripts/check-release fuzz images\n", output)
        self.assertNotIn("== images", output)
        self.assertIn(": scripts/check-release --from fuzz\n",
                      self.expect(1, "scripts/check-release", "--from", "fuzz"))
