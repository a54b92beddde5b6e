# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Everything that a program could use in a release is still there. The programs of the release say what that is."""

import http.client
import json
import re
import shutil
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

from support.namespaces.network import inside
from support.namespaces.node import LOOPBACK, PORT, Answer, Node
from support.namespaces.workload import application, host
from support.patience import PATIENCE, eventually

from .contents import CHAT, SCHEMA, SLOW_ROLLOUT, Contents, await_rollout, instance, report
from .releases import Build, ReleaseTest, for_each_release, get_json, run

NO_SETTINGS = {"config", "new-cluster-key", "new-secrets-key", "init", "join", "dir", "restore"}
LEAVE = "/cluster/leave"
SEEN_ONLY_BY_CHANCE = {"status", "version"}  # labels of metrics whose values are not compared
FRAMING = {"content-length", "transfer-encoding", "connection"}  # HTTP lets a server choose among these fields.
# Values for the placeholders of the manual: for paths, and for parameters.
PLACEHOLDERS = {"/app/NAME": "/app/shop", "/srv/NAME": "/srv/web", "HOST": "timed", "HOOK": "signed", "PATH": "/app",
                "TEXT": "count", "TIME": "2100-01-01T00:00:00Z", "FORMAT": "yaml"}
OPENAPI_PLACEHOLDERS = {"/app/{name}": "/app/NAME", "/srv/{name}": "/srv/NAME", "/tokens/{name}": "/tokens/NAME",
                        "{host}": "HOST", "{hook}": "HOOK", "{version}": "previous", "{id}": "0000000000000001",
                        "{path}": "status/leader", "/policies/{name}": "/policies/NAME",
                        "/secrets/{name}": "/secrets/NAME"}
# _write_level_1() and the functions _use_level_N() write to these paths.
WRITTEN_APART = re.compile(r"/(config|schema|check|rollout|maintenance|batch|restore|v1"
                           r"|keep-alive|policies|reencrypt|report|rotate|secrets|acknowledgement|health)\b")
READS_AT_LEVEL_1 = ["/app/file.yaml", "/app/file.ini/config", "/app/taken-back/rollout", "/app/running/rollout",
                    "/app/promoted/rollout/history", "/srv/web/repaired/maintenance", "/v1/agent/self", CHAT]
CONSUL_READS = ["catalog/services", "catalog/service/web", "catalog/nodes", "catalog/datacenters", "health/service/web",
                "health/service/web?passing", "health/service/db?tag=main", "health/checks/web", "health/state/any",
                "kv/?keys", "kv/app/shop", "kv/app/shop/count?raw", "kv/app/file.yaml?recurse", "kv/app/none",
                "status/leader", "status/peers", "session/list"]
DNS_QUESTIONS = ["_sql._tcp.db.srv SRV", "_http._tcp.web.srv SRV", "_sql._tcp.db.master SRV", "db.srv A", "db.srv AAAA",
                 "db.master A", "db.master AAAA", "running.srv CNAME", "0a000007.addr A", "ns A", "none.srv A"]
FAULTY_REQUESTS = [
    ("GET", "/nothing"), ("GET", "/app/nothing"), ("GET", "/app/a%20b"), ("GET", "/app?limit=x"), ("PATCH", "/app"),
    ("PUT", "/app/a", b"{"), ("PUT", "/app/a", b"[]"), ("PUT", "/app/a", {"name": "a"}),
    ("PUT", "/app/a", application("b", 1)), ("PUT", "/srv/a/b", {"name": "b", "endpoints": 1}),
    ("PUT", "/app/a/web-hooks/b", {"name": "b", "endpoint": "b"}),
    ("PUT", "/app/shop", application("shop", 1), {"If-None-Match": "*"}),
    ("GET", "/app/shop", None, {"If-Match": "x"}), ("GET", "/app/nothing", None, {"Prefer": "wait=1"})]


class Settings(ReleaseTest):
    @for_each_release()
    def test_each_setting_is_accepted_as_an_option_a_variable_and_a_key(self, release: Build):
        settings = self._make_settings(release)
        self.assertGreater(len(settings), 25)
        file = self.folder / "settings.conf"
        file.write_text("".join(f"{name} = {value}\n" for name, value in settings.items()))
        for build in release, self.present:
            for result in (
                run(build.nesoid, "--check", *(f"--{name}={value}" for name, value in settings.items())),
                run(build.nesoid, "--check", variables={f"NESOI_{name.upper().replace('-', '_')}": value
                                                        for name, value in settings.items()}),
                run(build.nesoid, "--check", "--config", file),
            ):
                self.assertEqual(result.returncode, 0, f"{build}: {result.stderr}")

    @for_each_release()
    def test_each_option_without_a_value_is_accepted(self, release: Build):
        settings = [f"--{name}={value}" for name, value in self._make_settings(release).items()]
        options = re.findall(r"^  (--[\w-]+)  ", release.help, re.MULTILINE)
        self.assertIn("--version", options)
        for option in options:
            arguments = {"--check"} if option == "--open" else set()  # All others end the program.
            old, new = (run(build.nesoid, *settings, *arguments, option) for build in (release, self.present))
            self.assertEqual(new.returncode, old.returncode, f"{option}: {new.stderr}")

    @for_each_release()
    def test_the_settings_file_of_the_package_is_accepted(self, release: Build):
        result = run(self.present.nesoid, "--config", release.sources / "packaging/nesoid.conf", "--check",
                     "--data-file", self.folder / "nesoi.db")
        self.assertEqual(result.returncode, 0, result.stderr)

    @for_each_release()
    def test_errors_have_the_same_exit_codes(self, release: Build):
        (self.folder / "damaged.db").write_text("no database" * 100)
        valid = ["--check", "--address", LOOPBACK, "--port", str(PORT), "--data-file"]
        for exit_code, arguments in (2, []), (2, ["--no-such-option"]), (1, [*valid, self.folder / "damaged.db"]):
            for build in release, self.present:
                self.assertEqual(run(build.nesoid, *arguments).returncode, exit_code, f"{build}: {arguments}")

    @for_each_release(lambda release: "--init" in release.help)
    def test_each_release_joins_and_restores_what_the_other_has_set_up(self, release: Build):
        backup = shutil.copy(self.present.sources / "tests/daemon/released/0.4.0/instances/node.db", self.folder)
        for one, other in (release, self.present), (self.present, release):
            first, second = self.folder / f"first of {one}", self.folder / f"second of {other}"
            for build, *arguments in (
                (one, "--init", "127.0.0.1:7001,127.0.0.1:7002", "--dir", first),
                (other, "--config", first / "nesoid.conf", "--check"),
                (other, "--join", first / "nesoi.join", "--port", "7002", "--dir", second),
                (one, "--config", second / "nesoid.conf", "--restore", backup),
                (other, "--config", second / "nesoid.conf", "--check"),
            ):
                result = run(build.nesoid, *arguments)
                self.assertEqual(result.returncode, 0, f"{build}, {arguments}: {result.stderr}")

    @for_each_release(lambda release: "--short-certificate" in release.help)
    def test_a_short_certificate_can_still_be_asked_for(self, release: Build):
        for build in release, self.present:
            first, second = self.folder / f"first of {build}", self.folder / f"second of {build}"
            for folder, *arguments in ((first, "--init", "127.0.0.1:7001,127.0.0.1:7002"),
                                       (second, "--join", first / "nesoi.join", "--port", "7002")):
                run(build.nesoid, *arguments, "--dir", folder, "--short-certificate").check_returncode()
                result = run("openssl", "x509", "-in", folder / "cert.pem", "-noout", "-checkend", str(825 * 86400))
                self.assertEqual(result.stdout, "Certificate will expire\n", f"{build}: {arguments}")

    @for_each_release()
    def test_the_version_differs(self, release: Build):
        self.assertNotEqual(*(run(build.nesoid, "--version").stdout for build in (release, self.present)))

    def _make_settings(self, release: Build) -> dict[str, str]:
        """Returns a valid value for each setting in the help."""
        samples = {"IP": LOOPBACK, "PORT": "6553", "HOST:PORT": "127.0.0.1:6554", "ADDRESS": LOOPBACK,
                   "NETWORK": "10.0.0.0/8", "URL": "https://nesoi.example", "ORIGIN": "https://page.example",
                   "FOLDER": str(self.folder), "N": "3", "SECONDS": "60", "HOURS": "24",
                   "URL=FILE": f"https://127.0.0.1:1={self.folder}/issuer.token"}
        settings = {}
        for name, kind, text in re.findall(r"^  --([\w-]+) ([A-Z:=]+)(.*\n(?:   .*\n)*)", release.help, re.MULTILINE):
            if default := re.search(r"Default: (\S+)\.$", text, re.MULTILINE):
                settings[name] = default[1]
            elif name not in NO_SETTINGS:
                settings[name] = str(self.folder / name) if kind == "FILE" else samples[kind]
        if release.has_keys and not Path(settings["cluster-key-file"]).exists():
            run(self.present.nesoid, "--new-cluster-key", settings["cluster-key-file"]).check_returncode()
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                "-subj", "/CN=nesoi", "-keyout", settings["tls-key"], "-out", settings["tls-cert"]).check_returncode()
        if release.has_secrets:
            run(release.nesoid, "--new-secrets-key", settings["secrets-key-file"]).check_returncode()
        if "prometheus-ca" in settings:
            settings |= {"prometheus-ca": settings["tls-cert"], "prometheus-proxy": "http://127.0.0.1:1"}
            Path(settings["prometheus-headers-file"]).write_text("X-Scope-OrgID: shop\n")
            (self.folder / "issuer.token").write_text("token-of-a-test")
        return settings


class Api(ReleaseTest):
    @for_each_release()
    def test_each_route_member_field_and_metric_is_still_there(self, release: Build):
        with self.cluster(release, 2, release.has_keys, release.has_secrets) as cluster:
            node = cluster.nodes[0]
            contents = Contents(self, cluster).fill()
            contents.check_secrets(node)  # Now there are deliveries.
            routes = find_routes(release, node)
            self.assertGreater(len(routes), 20)
            self._level = release.level
            missing = set(self._observe(node, routes))
            self.assertGreater(len(missing), 500)

            self.restart(self.present, *cluster.nodes)
            cluster.await_meeting()
            contents.check_secrets(node)

            def update_missing() -> list[tuple]:  # Some facts take a moment, such as the offset of a clock.
                missing.difference_update(self._observe(node, routes))
                return sorted(missing, key=str)

            self.await_equal("nothing is missing", update_missing, [])
            if LEAVE in routes:
                answer = node.ask("POST", LEAVE)
                self.assertEqual((answer.status, json.loads(answer.body)), (202, {"status": "leaving"}))
                self.assertEqual(node.exit_code(), 0)

    @for_each_release(lambda release: release.level >= 1)
    def test_dns_prometheus_and_consuls_clients_get_the_same_responses(self, release: Build):
        def read_all() -> dict[str, object]:
            return {**{question: ask_dns(node, question) for question in questions},
                    **{target: read_consul(node, target) for target in CONSUL_READS},
                    "prometheus": get_json(node, "/discovery/prometheus")}

        questions = DNS_QUESTIONS + (["db.one.prefer A", "db.two.prefer A"] if release.level >= 3 else [])
        with self.cluster(release, 1) as cluster:
            [node] = cluster.nodes
            Contents(self, cluster).fill()
            for name, address, is_master in ("one", "10.0.0.7", True), ("two", "[fd00::7]", False):
                node.put(f"/srv/db/{name}", {"name": name, "endpoints": {"sql": f"tcp://{address}:5432"},
                                             "master": is_master, "tags": ["main"], "labels": [name], "zone": "a"})
            self.restart(release, node, NESOI_DNS_PORT="53")
            cluster.await_leader()
            expected = read_all()
            self.assertIn("10.0.0.7", str(expected["db.master A"]))
            self.restart(self.present, node, NESOI_DNS_PORT="53")
            cluster.await_leader()
            self.assertEqual(set(list_values(expected)) - set(list_values(read_all())), set())

    def _observe(self, node: Node, routes: dict[str, list[str]]) -> Iterator[tuple]:
        """Uses each route, and yields facts about the responses. Afterwards the same resources exist as before."""
        for target, methods in routes.items():
            yield from ((target, "allows", method) for method in read_methods(node, target))
            for method in methods:
                # The routes below /cluster end the node, or are for other nodes.
                if target.startswith("/cluster/") or (method, target) == ("GET", "/events"):
                    continue
                if method in ("GET", "HEAD", "OPTIONS") or not (method == "PATCH" or WRITTEN_APART.search(target)):
                    yield from self._use(node, method, target)
        if self._level >= 1:
            for target in READS_AT_LEVEL_1:
                yield from self._use(node, "GET", target)
            for number, answer in enumerate(self._write_level_1(node)):
                yield from describe(f"write {number} of level 1", answer)
        if self._level >= 2:
            for number, answer in enumerate(self._use_level_2(node)):
                yield from describe(f"request {number} of level 2", answer)
        if self._level >= 3:
            for number, answer in enumerate(self._use_level_3(node)):
                yield from describe(f"request {number} of level 3", answer)
        if self._level >= 4:
            for number, answer in enumerate(self._use_level_4(node)):
                yield from describe(f"request {number} of level 4", answer)
        for number, request in enumerate(FAULTY_REQUESTS):
            answer = node.ask(*request)
            yield from describe(f"{request[:2]} {number}", answer)
            yield request[:2], number, json.loads(answer.body)["type"]
        yield from describe_event(node)
        yield from describe_metrics(node.get("/metrics").decode())

    def _use(self, node: Node, method: str, target: str) -> Iterator[tuple]:
        what = f"{method} {target}"
        if method in ("PUT", "DELETE"):  # Both use a neighbour, because the resource itself must stay.
            target = target.rsplit("/", 1)[0] + "/scratch"
            created = node.ask("PUT", target, self._make_document(target))
            deleted = node.ask("DELETE", target)
            yield from describe(what, created if method == "PUT" else deleted)
        elif method == "POST" and target.endswith("/web-hooks"):
            yield from describe(what, node.ask(method, target, self._make_document(f"{target}/scratch")))
            node.delete(f"{target}/scratch")
        elif method == "POST" and target.startswith("/import"):
            file = {"nesoi_export": 1, "resources": {"/app/scratch": application("scratch", 1)}}
            yield from describe(what, node.ask(method, target, file))
            node.ask("DELETE", "/app/scratch")
        else:
            answer = None

            def is_answered() -> bool:  # A web-hook may have a delivery in flight, or no leader for a moment.
                nonlocal answer
                answer = node.ask(method, target, b"" if method == "POST" else None)
                return answer.status not in (409, 503)

            eventually(what, is_answered)
            yield from describe(what, answer)

    def _ask(self, node: Node, status: int, *request) -> Answer:
        answer = node.ask(*request)
        self.assertEqual(answer.status, status, f"{request}: {answer.body}")
        return answer

    def _write_level_1(self, node: Node) -> Iterator[Answer]:
        """Uses each write that level 1 has added, with and without success."""
        ask = partial(self._ask, node)
        path, maintenance = "/app/scratch", "/srv/scratch/one/maintenance"
        yield ask(201, "PUT", f"{path}/schema", SCHEMA)
        yield ask(400, "PUT", f"{path}/schema", {"type": 1})
        yield ask(400, "PUT", f"{path}/config?format=yaml", b"[")
        yield ask(422, "PUT", f"{path}/config?format=yaml", b"count: -1")
        yield ask(201, "PUT", f"{path}/config?format=yaml&copies=2", b"count: 1", {"Nesoi-Reason": "why"})
        yield ask(200, "POST", f"{path}/check", application("scratch", 1))
        yield ask(409, "PATCH", path, {"config": None})
        yield ask(200, "PATCH", path, {"owner": "me"})
        yield ask(409, "POST", f"{path}/rollout", {"count": 2})
        report(node, "scratch", get_json(node, path)["updated_at"])
        for end, status, state in ("abort", 200, "aborted"), ("promote", 202, "promoted"):
            yield ask(201, "POST", f"{path}/rollout{SLOW_ROLLOUT}", {"count": 2})
            yield ask(409, "POST", f"{path}/rollout", {"count": 3})
            yield ask(status, "POST", f"{path}/rollout/{end}")
            await_rollout(node, "scratch", state)
        yield ask(409, "POST", f"{path}/rollout/abort")
        yield ask(200, "PATCH", "/srv/scratch/one", {"zone": 1})
        yield ask(201, "PUT", maintenance, {"reason": "new disk"})
        yield ask(204, "DELETE", maintenance)
        yield ask(204, "DELETE", f"{path}/schema")
        yield ask(200, "POST", "/batch", {"requests": [
            {"method": "GET", "path": "/app/shop"}, {"method": "DELETE", "path": "/srv/scratch/one"},
            {"method": "DELETE", "path": path, "if_match": "*"}]})
        file = {"nesoi_export": 1, "resources": {path: application("scratch", 1)}}
        yield ask(200, "POST", "/import?dry_run=true", file, {"Accept": "application/x-ndjson"})
        yield ask(400, "POST", "/restore", b"no backup")
        yield ask(400, "PUT", "/v1/kv/app/scratch", b"1")
        yield ask(409, "DELETE", f"/cluster/members/{next(iter(node.members().keys() - {node.id}))}")

    def _use_level_2(self, node: Node) -> Iterator[Answer]:
        """Uses secrets, keep-alives, reports, policies, proposals and the rotation of a token."""
        ask = partial(self._ask, node)
        path, own, policy = "/app/guarded", "/srv/guarded/one", "/policies/scratch"
        yield (stored := ask(201, "PUT", "/secrets/db", b"hunter2"))
        version = json.loads(stored.body)["version"]
        yield ask(409, "PUT", f"{path}/config", b'"nesoi-secret(none)"')
        yield ask(201, "PUT", f"{path}/config", b'"nesoi-secret(db)"')
        yield ask(409, "DELETE", f"/secrets/db/{version}")
        yield ask(200, "POST", "/secret-keys/reencrypt")
        heartbeat = instance("guarded", get_json(node, path)["updated_at"]) | {"ttl": 600, "nesoi_secrets": 1}
        node.put(own, heartbeat)
        yield (beat := ask(200, "PUT", own, heartbeat, {"Prefer": "keep-alive"}))
        yield ask(204, "POST", f"{own}/keep-alive", None, {"If-Match": beat.fields["ETag"]})
        node.put("/srv/running/one/report", {"stopped": {}})
        yield ask(200, "PUT", "/srv/running/one/report", {"stopped": {"/app/running": ""}})
        yield ask(201, "PUT", policy, {"name": "scratch", "covers": path, "approvals": 1})
        yield ask(409, "PUT", f"{path}/config", b"1")
        yield (proposed := ask(202, "POST", f"{path}/rollout", b"2"))
        for target in ("/secrets", "/secrets/db", "/secrets/db/latest", f"/secret-values?pin=db:{version}", "/policies",
                       policy, f"{path}/secrets", f"{path}/policy", f"{path}/rollout/proposal",
                       "/srv/running/one/report"):
            yield ask(200, "GET", target)
        query = f"?proposal={json.loads(proposed.body)['id']}"
        yield ask(403, "POST", f"{path}/rollout/approve{query}")
        yield ask(200, "POST", f"{path}/rollout/reject{query}", None, {"Nesoi-Reason": "why"})
        node.put("/tokens/scratch", self._make_document("/tokens/scratch"))
        yield ask(200, "POST", "/tokens/scratch/rotate", {"overlap": 60})
        for target in "/tokens/scratch", policy, own, path, f"/secrets/db/{version}?force=true":
            yield ask(204, "DELETE", target)

    def _use_level_3(self, node: Node) -> Iterator[Answer]:
        """Uses patches, waves, urgent rollouts, acknowledgements, floors, preferred sites and health reports."""
        ask = partial(self._ask, node)
        path, own = "/app/sited", "/srv/sited/one"
        node.put(f"{path}/config?format=env", b"count=1\n")
        yield ask(400, "PATCH", path, {"for": {"eu": {"count": [2]}}})
        yield ask(200, "PATCH", path, {"for": {"us": {"count": 2}}})
        report(node, "sited", get_json(node, path)["updated_at"], labels=["eu"],
               nesoi_turns=1, nesoi_sites=1, nesoi_files=1)
        yield ask(201, "PUT", "/policies/sites", {"name": "sites", "covers": path, "waves": "eu", "wave_steps": "1",
                                                  "auto_revert": True, "forbid_untested": True})
        query = "&waves=eu&wave_steps=1&tolerate_sites=0&urgent=true&retry=true&document=true"
        yield ask(201, "POST", f"{path}/rollout{SLOW_ROLLOUT}{query}",
                  get_json(node, path) | {"for": {"eu": {"count": 3}, "us": {"count": 2}}}, {"Nesoi-Reason": "why"})
        yield ask(200, "POST", f"{path}/rollout/abort?now=true")
        await_rollout(node, "sited", "aborted")
        yield node.ask("GET", f"{path}/rollout/turns?for={own}")
        node.put(f"{path}/acknowledgement", {})
        yield ask(200, "PUT", f"{path}/acknowledgement", {}, {"Nesoi-Reason": "why"})
        yield ask(200, "GET", "/srv/sited?alive=true&prefer=eu")
        yield ask(201, "PUT", "/policies/floor", {"name": "floor", "covers": "/srv/sited", "floor": "100%"})
        yield ask(409, "PUT", f"{own}/maintenance", {})
        yield ask(201, "PUT", f"{own}/maintenance?force=true", {})
        yield ask(201, "PUT", f"{own}/health", {"detail": "It fails.", "duration_ms": 1000, "ttl": 300})
        for target in f"{own}/health", f"{own}/maintenance", "/policies/floor", "/policies/sites", own, path:
            yield ask(204, "DELETE", target)

    def _use_level_4(self, node: Node) -> Iterator[Answer]:
        """Uses spellings, warnings with fields, restart budgets, turns in a service, and the states of instances."""
        ask = partial(self._ask, node)
        path, own, policy = "/app/budgeted", "/srv/budgeted/one", "/policies/budget"
        used = json.loads(node.put(f"{path}/config?format=env", b"DATA=/data\n"))["updated_at"]
        report(node, "budgeted", used, nesoi_turns=1, nesoi_files=1)
        yield ask(201, "PUT", policy, {"name": "budget", "covers": "/srv/budgeted", "restart_budget": "25%"})
        yield (stored := ask(200, "PATCH", path,
                             {"for": {"eu": {"DATA": "~/eu"}}, "nesoi_spelling": {"eu": "DATA=~/eu\n"}}))
        turn = {"version": json.loads(stored.body)["updated_at"], "state": "waiting"}
        report(node, "budgeted", used, nesoi_turns=1, nesoi_files=1, nesoi_budget=1, nesoi_turn={path: turn})
        place = f"{path}/rollout/turns?for={own}&in=service"
        eventually("the instance has its place", lambda: "batches_ahead" in get_json(node, place))
        for target in place, f"{path}?rollout_for={own}", f"/instances?path={path}&limit=1":
            yield ask(200, "GET", target)
        yield ask(200, "PATCH", path, {"config": {"DATA": "/other"}},
                  {"Nesoi-Emergency": "true", "Nesoi-Reason": "why"})
        yield ask(200, "GET", f"{path}/history?limit=1")
        node.delete(own)
        yield ask(201, "PUT", f"{own}/health", {"nesoi_state": "crashed", "reason": "It has exited.", "duration_ms": 1,
                                                "uptime_ms": 1000, "nesoi_unplanned": True, "using": {path: used}})
        eventually("the crash is listed", lambda: get_json(node, f"/instances?path={own}")["counts"] == {"crashed": 1})
        for target in f"/instances?path={own}", "/status?path=/srv/budgeted&used_in=true":
            yield ask(200, "GET", target)
        node.put("/cluster/acknowledgement", {})
        yield ask(200, "PUT", "/cluster/acknowledgement", {}, {"Nesoi-Reason": "why"})
        yield ask(409, "PUT", "/cluster/voters", {"voters": ["0000000000000001"]})
        for target in f"{own}/health", policy, path:
            yield ask(204, "DELETE", target)

    def _make_document(self, path: str) -> dict:
        if "/web-hooks/" in path:
            return {"name": "scratch", "endpoint": self.receiver.url("scratch"), "secret": "s" * 32}
        if path.startswith("/tokens/"):
            return {"name": "scratch", "allow": {"/srv": "read"}, "expires": "2100-01-01 00:00:00"}
        return application("scratch", 1) if path.startswith("/app/") else host("scratch", 1)


def find_routes(release: Build, node: Node) -> dict[str, list[str]]:
    """Returns the methods of each target. The manual of the release names targets; its node says what they allow."""
    manual = next(release.sources.glob("docs/**/rest-api.md")).read_text("utf-8")
    targets = set(get_json(node, "/")["resources"])
    named = re.findall(r"`(?:GET|HEAD|PUT|POST|DELETE) ([/…][^` ]*)`", manual)
    if release.level >= 1:
        named += [re.sub("|".join(OPENAPI_PLACEHOLDERS), lambda found: OPENAPI_PLACEHOLDERS[found[0]], path)
                  for path in get_json(node, "/openapi.json")["paths"]]
    for target in named:
        target = target.replace("/tokens/NAME", "/tokens/reader")
        if "ETAG" in target:
            target = target.replace("ETAG", get_json(node, "/app/shop/history")[1]["etag"].strip('"'))
        for subject in ("/app/NAME", "/srv/NAME/HOST" if "/history" in target else "/srv/NAME"):
            targets.add(re.sub("|".join(PLACEHOLDERS), lambda found: PLACEHOLDERS[found[0]],
                               target.replace("…", subject)))
    return {target: methods for target in sorted(targets) if (methods := read_methods(node, target))}


def read_methods(node: Node, target: str) -> list[str]:
    return re.findall(r"\w+", node.ask("OPTIONS", target).fields.get("Allow", ""))


def describe(what: str, answer: Answer) -> Iterator[tuple]:
    yield what, answer.status, answer.fields.get_content_type()
    yield from ((what, "field", name.lower()) for name in answer.fields if name.lower() not in FRAMING)
    if not answer.body or not answer.fields.get_content_type().endswith("json"):
        return
    is_lines = answer.fields.get_content_type() == "application/x-ndjson"
    for value in map(json.loads, answer.body.splitlines() if is_lines else [answer.body]):
        if what == "GET /openapi.json":  # Its texts and the names of its components may change.
            value = {path: dict.fromkeys(operations) for path, operations in value["paths"].items()}
        if what == "GET /status":  # Only the entries of these rollouts are there at each moment.
            value |= {"incomplete": [], "entries": [entry for entry in value["entries"]
                                                    if entry["path"] in ("/app/running", "/app/taken-back")
                                                    and entry["type"].startswith("rollout-")]}
        if is_lines and "phase" in value:  # A quick import reports no progress.
            continue
        yield from ((what, *member) for member in describe_json(value))
        if answer.fields.get_content_type() == "application/problem+json":
            yield what, value["type"]


def describe_json(value, pointer: str = "") -> Iterator[tuple[str, str]]:
    """Yields the place and the type of each value. All elements of an array have the same place."""
    yield pointer, "exists"
    if value is not None:
        yield pointer, "number" if type(value) in (int, float) else type(value).__name__
    if isinstance(value, dict):
        for key, member in value.items():
            yield from describe_json(member, f"{pointer}/{key}")
    elif isinstance(value, list):
        for element in value:
            yield from describe_json(element, f"{pointer}/*")


def list_values(value, pointer: str = "") -> Iterator[tuple]:
    """Yields the place and the value of each scalar. Consul's indexes count from the start of a node."""
    if isinstance(value, dict | list):
        yield pointer, len(value) if isinstance(value, list) else "object"
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            yield from list_values(member, f"{pointer}/{key}")
    else:
        yield pointer, "an index" if pointer.endswith("Index") else value


def read_consul(node: Node, target: str) -> dict:
    answer = node.ask("GET", f"/v1/{target}")
    is_json = answer.fields.get_content_type() == "application/json"
    return {"status": answer.status, "fields": {name: None for name in answer.fields if name.startswith("X-Consul")},
            "body": None if answer.status != 200 else json.loads(answer.body) if is_json else answer.body}


def ask_dns(node: Node, question: str) -> dict:
    name, kind = question.split()
    result = run(*node.host.command("dig", "+tcp", "+noall", "+comments", "+answer", f"@{LOOPBACK}",
                                    f"{name}.nesoi.internal", kind))
    result.check_returncode()
    return {"status": re.search(r"status: (\w+)", result.stdout)[1],
            "records": sorted(re.findall(r"^[^;\n].*", result.stdout, re.MULTILINE))}


def describe_event(node: Node) -> Iterator[tuple]:
    with closing(http.client.HTTPConnection(LOOPBACK, PORT, timeout=PATIENCE)) as connection:
        with inside(node.host.namespace):
            connection.connect()
        connection.request("GET", "/events?path=/app/event",
                           headers={"Authorization": f"Bearer {node.token}"} if node.token else {})
        with connection.getresponse() as stream:
            node.put("/app/event", application("event", 1))
            node.delete("/app/event")
            for event in ("created", "deleted"):
                assert f"event: {event}\n".encode() in iter(stream.readline, b""), f"There is no event {event}."
                data = json.loads(stream.readline().removeprefix(b"data:"))
                yield from ((event, *member) for member in describe_json(data))


def describe_metrics(page: str) -> Iterator[tuple]:
    yield from re.findall(r"^# TYPE (\S+) (\S+)", page, re.MULTILINE)
    for name, labels in re.findall(r"^(\w+)(\{.*\})? \S+$", page, re.MULTILINE):
        yield (name,)
        for label, value in re.findall(r'(\w+)="([^"]*)"', labels):
            yield (name, label) if label in SEEN_ONLY_BY_CHANCE else (name, label, value)
