# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A refused version gets another trial when the old one stops working. See "Fallback" in docs/reference/run.md."""

from support.client.starting import StartTest
from support.needs import needs


@needs("long")
class MovedDatabases(StartTest):
    def test_an_address_that_was_stored_too_early_is_used_after_the_move(self):
        self.start_instance("--fallback 1h")
        self.await_serving(self.base)
        (self.folder / "broken-2").touch()
        version = self.store(2)
        self.await_refusal(version, "check")
        self.await_serving(self.base)
        self.assertEqual(self.starts(), [1, 2, 1])

        (self.folder / "broken-2").rename(self.folder / "broken-1")
        self.await_serving(version)
        self.assertEqual((self.starts(), self.refusal()), ([1, 2, 1, 2], None))
