# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi get PATH KEY."""

import json

from support.client.changes import CONFIG, SHOP, ChangeTest


class SingleValues(ChangeTest):
    def store(self, kind, text):
        self.expect(0, "put", CONFIG, "--format", kind, text=text)

    def test_a_value_is_printed_bare(self):
        self.store("yaml", "server: {port: 8080, tls: false}\nhosts: [a, b c]\nnone: null\nempty: ''\n"
                           "spring.db: {url: 'x\"y'}\nrate: 1.50\n")
        for key, value in {"server.port": "8080", "server.tls": "false", "hosts[1]": "b c", "none": "null", "empty": "",
                           "spring.db.url": 'x"y', '"spring.db".url': 'x"y', "rate": "1.50"}.items():
            for path in SHOP, CONFIG:
                result = self.expect(0, "get", path, key)
                self.assertEqual((result.stdout, result.stderr), (value + "\n", ""))
        self.assertEqual(self.expect(0, "get", SHOP, "hosts[0]", "--json").stdout, '"a"\n')
        self.assertEqual(json.loads(self.expect(0, "get", SHOP, "hosts").stdout), ["a", "b c"])
        self.assertEqual(json.loads(self.expect(0, "get", SHOP, ".").stdout), self.config())

    def test_get_reads_what_set_has_written_in_each_format(self):
        for kind, text in {"json": '{"a": 1}', "yaml": "a: 1\n", "toml": "a = 1\n", "properties": "a=1\n",
                           "ini": "[main]\na=1\n"}.items():
            self.store(kind, text)
            self.expect(0, "set", SHOP, "pool.size.max=thirty")
            self.assertEqual(self.expect(0, "get", SHOP, "pool.size.max").stdout, "thirty\n", kind)

    def test_a_missing_key_fails_without_output(self):
        self.store("yaml", "server: {port: 8080}\nhosts: [a]\n")
        for key, hint in {"server.prot": " Did you mean server.port?", "server.port.x": "", "hosts[1]": "",
                          "database": ""}.items():
            result = self.expect(1, "get", SHOP, key)
            self.assertEqual((result.stdout, result.stderr), ("", f"nesoi: There is no key {key}.{hint}\n"))
        for key in "", "server..port", "server.port=1":
            self.assertIn("Write a KEY", self.expect(2, "get", SHOP, key).stderr)

    def test_patches_and_hosts_have_values_too(self):
        self.store("yaml", "max: 20\n")
        self.expect(0, "set", SHOP, "--for", "eu", "max=50")
        self.node.put("/srv/shop/eu1", {"endpoints": {"http": "http://eu1/"}, "labels": ["eu"]})
        for options, value in ([], "20\n"), (["--label", "eu"], "50\n"), (["--host", "eu1"], "50\n"):
            self.assertEqual(self.expect(0, "get", SHOP, "max", *options).stdout, value)
        self.assertEqual(self.expect(0, "get", "/srv/shop/eu1", "endpoints.http").stdout, "http://eu1/\n")
