# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Generates a client from the description, and sends it through the operations whose bodies are not plain JSON."""

import contextlib
import json
import sqlite3
import unittest

from support.fetched import node_modules
from support.initclusters import InitClusterTest
from support.needs import needs
from support.recipes import ROOT, recipe

YAML = "# Größe\nworkers: 4 # at least 1\n"
GENERATE = """
import { createClient } from '@hey-api/openapi-ts';
await createClient({ input: './openapi.json', output: { path: 'nesoi-api', module: { extension: '.ts' } },
                     logs: { file: false } });
"""
# Continues the program of the manual.
OPERATIONS = r"""
import assert from 'node:assert/strict';
import * as api from './nesoi-api/index.ts';

const call = async (operation, options) => (await api[operation](options)).data;
const read = async (operation, options) =>
  Buffer.from(await (await call(operation, { ...options, parseAs: 'blob' })).arrayBuffer());
const blob = (content) => new Blob([content]);
const config = async () => (await call('getApplication', { path })).config;

for (const [format, bytes] of Object.entries({
  json: Buffer.from('{"a": 1.10} // A comment'), toml: Buffer.from('a = 1\r\n'), env: Buffer.from('A=1'),
  properties: Buffer.from('a=\xe4\n', 'latin1'), ini: Buffer.from('\ufeffa=1\n', 'utf16le'), text: Buffer.from('"'),
})) {
  const path = { name: format };
  const { response } = await api.putFile({ path, query: { format }, body: blob(bytes) });
  assert.deepEqual(await read('getFile', { path }), bytes);
  const version = response.headers.get('ETag').replaceAll('"', '');
  assert.deepEqual(await read('getFileVersion', { path: { ...path, version } }), bytes);
}

await call('putFile', { path, body: blob('workers: 5\n') }); // The format stays.
await call('patchApplication', { path, body: { config: { debug: true } } });
assert.deepEqual(await config(), { workers: 5, debug: true });

const check = async (text, options) => (await call('checkChange', { path, body: blob(text), ...options })).config;
assert.deepEqual(await check('a: 1', { query: { format: 'yaml' } }), { a: 1 });
assert.deepEqual(await check('{"name": "shop", "config": {"a": 1}}'), { a: 1 });
assert.deepEqual(await check('{"config": {"debug": null}}',
                             { headers: { 'Content-Type': 'application/merge-patch+json' } }), { workers: 5 });

await call('putFile', { path: { name: 'web' }, query: { format: 'folder' }, body: blob('{"a.conf": "a"}') });
const file = { path: { name: 'web', path: 'sites/ä b.conf' } };
await call('putFolderFile', { ...file, body: blob('listen 80;\n') });
assert.equal(String(await read('getFolderFile', file)), 'listen 80;\n');
assert.deepEqual(Object.keys((await call('getApplication', file)).config), ['a.conf', 'sites/ä b.conf']);
await call('deleteFolderFile', file);

const { version } = await call('putSecret', { path: { name: 'db' }, body: 'pä"ss\n' });
assert.equal(await call('getSecretValue', { path: { name: 'db', version } }), 'pä"ss\n');

const exported = await call('export_', { query: { path: ['/app/shop'] } });
await call('deleteApplication', { path });
assert.deepEqual(await call('import_', { body: exported }), { '/app/shop': 'created' });
assert.deepEqual(await config(), { workers: 5, debug: true });
assert.deepEqual(await call('restore', { query: { path: ['/app/shop'] }, body: await openAsBlob('backup.db') }),
                 { '/app/shop': 'replaced' });
assert.deepEqual(await config(), { workers: 1 });

await call('putHost', { path: { name: 'shop', host: 'web1' },
                        body: { name: 'web1', endpoints: {}, nesoi_rollout: 1,
                                using: { '/app/shop': (await call('getApplication', { path })).updated_at } } });
await call('startRollout', { path, query: { format: 'yaml' }, body: blob('workers: 6\n') });
assert.deepEqual((await call('getRollout', { path })).application.config, { workers: 6 });

const end = new AbortController();
const { stream } = await api.followEvents({ query: { path: ['/app/json'] }, signal: end.signal });
await stream.next(); // The position
await call('deleteApplication', { path: { name: 'json' } });
for await (const event of stream) if (event.path === '/app/json') end.abort();
assert.match(await call('getMetrics'), /^# HELP /);
"""


class Bodies(unittest.TestCase):
    def test_each_request_body_has_one_media_type_that_generators_know(self):
        """Generators choose one of several types, and take an unknown one for JSON."""
        document = json.loads((ROOT / "docs/openapi.json").read_text("utf-8"))
        bodies = document["components"]["requestBodies"] | {
            operation["operationId"]: operation["requestBody"] for item in document["paths"].values()
            for operation in item.values() if "requestBody" in operation and "content" in operation["requestBody"]}
        for name, body in bodies.items():
            with self.subTest(name):
                [(media_type, content)] = body["content"].items()
                self.assertRegex(media_type, r"^(application/((merge-patch\+)?json|octet-stream)|text/plain)$")
                self.assertEqual(content["schema"].get("format") == "binary", media_type.endswith("octet-stream"))


@needs("nodejs", "openapi-ts")
class GeneratedClient(InitClusterTest):
    def test_it_stores_and_reads_files_byte_for_byte(self):
        [node] = self.init_cluster(1)
        node.put("/app/shop", {"config": {"workers": 1}})
        with contextlib.closing(sqlite3.connect(next(node.folder.rglob("*.db")))) as data_file:
            data_file.execute("VACUUM INTO ?", [str(self.folder / "backup.db")])
        (self.folder / "node_modules").symlink_to(node_modules("openapi-ts"))
        for name, text in {
            "openapi.json": node.request("GET", "/openapi.json")[1].decode(),
            "shop.yaml": YAML,
            "generate.mjs": GENERATE,
            "program.mjs": recipe("guides/your-program.md", "Generate a client",
                                  replace={"https://10.0.0.1:6553": node.url}) + OPERATIONS,
        }.items():
            (self.folder / name).write_text(text, "utf-8")
        self.shell("node generate.mjs")
        self.environment |= {"TOKEN": node.token, "NODE_EXTRA_CA_CERTS": str(node.certificate)}
        self.assertEqual(self.shell("node --no-warnings program.mjs"), YAML + "\n")
