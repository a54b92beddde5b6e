# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The recipes for a database in guides/programs.md, with real PostgreSQL and Redis."""

import shutil
from pathlib import Path

from support.client.running import RunTest
from support.needs import needs
from support.patience import eventually
from support.processes import Client, free_port
from support.recipes import recipe

AS_POSTGRES = "setpriv --reuid postgres --regid postgres --clear-groups"


@needs("long", "postgresql", "root")
class PostgreSql(RunTest):
    def setUp(self):
        super().setUp()
        self.admit_user()
        self.port = free_port()
        self.data = self.temporary / "db"
        self.environment["PATH"] = f"{max(Path('/usr').glob('lib/postgresql/*/bin'))}:{self.environment['PATH']}"
        self.shell(f"{AS_POSTGRES} initdb --no-sync --auth trust {self.data}")
        self.psql = f"psql -h 127.0.0.1 -p {self.port} -U postgres -XAt"

    def store(self, connections: int) -> None:
        file = self.folder / "postgresql.conf"
        file.write_text(f"port = {self.port}\nlisten_addresses = '127.0.0.1'\nunix_socket_directories = ''\n"
                        f"dynamic_shared_memory_type = mmap\nshared_buffers = 1MB\nmax_connections = {connections}\n")
        self.shell(recipe("guides/programs.md", "Stop PostgreSQL cleanly", "nesoi put",
                          {"/var/lib/db/postgresql.conf": file}))

    def await_connections(self, connections: int) -> None:
        query = f"{self.psql} -c 'SHOW max_connections' || true"
        eventually(f"max_connections is {connections}", lambda: self.shell(query).stdout == f"{connections}\n")

    def open_connection(self) -> None:
        self.start(f"{self.psql} -c 'SELECT pg_sleep(3600)'")
        sleepers = f"""{self.psql} -c "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'\""""
        eventually("the connection is open", lambda: self.shell(sleepers).stdout == "1\n")

    def test_an_open_connection_delays_neither_a_restart_nor_a_stop(self):
        self.store(20)
        command = recipe("guides/programs.md", "Stop PostgreSQL cleanly", "nesoi run",
                         {"/var/lib/db": self.data, "5432": self.port})
        client = self.start(f"{AS_POSTGRES} {command}")
        self.await_connections(20)
        self.open_connection()
        self.store(30)
        self.await_connections(30)
        eventually("the host is registered", lambda: self.node.alive_hosts("db"))
        self.open_connection()
        self.assertEqual(client.stop(), 0)
        self.assertEqual(client.output().count("received fast shutdown request"), 2)
        self.assertNotRegex(client.output(), "killed|recovery")


@needs("long", "redis")
class Redis(RunTest):
    def setUp(self):
        super().setUp()
        self.ports = {"cache1": free_port(), "cache2": free_port()}

    def store(self, name: str, more: str = "") -> None:
        (self.folder / name).mkdir(exist_ok=True)
        (self.folder / "redis.conf").write_text(
            f"bind 127.0.0.1\nport {self.ports[name]}\ndir {self.folder / name}\nsave ''\n{more}\n")
        self.shell(f"nesoi put /app/{name}/config redis.conf --format text")

    def run_redis(self, name: str) -> Client:
        client = self.start(recipe("guides/programs.md", "Let Redis rewrite its file", "nesoi run",
                                   {"/var/lib/cache": self.folder / name, "cache1": name, "6379": self.ports[name]}))
        eventually(f"{name} responds", lambda: self.ask(name, "ping") == "PONG")
        return client

    def ask(self, name: str, command: str) -> str:
        """Returns the first line of the response."""
        result = self.shell(f"redis-cli -p {self.ports[name]} {command} || true")
        return result.stdout.partition("\n")[0]

    def roles(self) -> list[str]:
        return [self.ask(name, "role") for name in self.ports]

    def test_a_failover_survives_restarts_until_another_version_is_stored(self):
        self.store("cache1")
        self.store("cache2", f"replicaof 127.0.0.1 {self.ports['cache1']}")
        clients = [self.run_redis(name) for name in self.ports]
        self.assertEqual(self.roles(), ["master", "slave"])
        for name, master in ("cache2", "no one"), ("cache1", f"127.0.0.1 {self.ports['cache2']}"):
            self.assertEqual([self.ask(name, f"replicaof {master}"), self.ask(name, "config rewrite")], ["OK", "OK"])

        clients[1].stop()
        clients[1] = self.run_redis("cache2")
        self.assertEqual(self.roles(), ["slave", "master"])

        for client in clients:  # All machines reboot, and the node is the last to return.
            client.stop()
        self.node.kill()
        shutil.rmtree(self.folder / "cache")
        clients = [self.run_redis(name) for name in self.ports]
        self.node.start()
        eventually("both have the stored version",
                   lambda: self.node.get("/status?path=/app/cache2")["instances"]["current"] == 1
                   and self.node.get("/status?path=/app/cache1")["instances"]["current"] == 1)
        self.assertEqual(self.roles(), ["slave", "master"])
        self.assertNotIn("is restarted", clients[0].output() + clients[1].output())
        self.assertIn("Nothing needs attention", self.shell("nesoi status /srv/cache").stdout)

        self.store("cache1", "maxmemory 10mb")
        eventually("the stored version replaces the edit", lambda: self.ask("cache1", "role") == "master")
        (copy,) = self.folder.glob("cache/nesoi/run/edited-*")
        self.assertIn("replicaof", copy.read_text())
