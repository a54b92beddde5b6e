# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The shapes of resources that need most memory for their size. Each function makes one portion, by its number."""

import json
from collections.abc import Callable
from typing import NamedTuple

from support.transfers import export_of

VERSION = "2026-01-01 00:00:00.000000"
NOWHERE = "http://127.0.0.1:1/"


class Request(NamedTuple):
    method: str
    target: str
    body: str | bytes | None = None
    fields: dict[str, str] = {}


def document(path: str, **members: object) -> dict:
    return {"name": path.rpartition("/")[2]} | members


def put(path: str, **members: object) -> Request:
    return Request("PUT", path, json.dumps(document(path, **members), separators=(",", ":")))


def imported(documents: dict[str, dict]) -> list[Request]:
    resources = {path: document(path, **members) for path, members in documents.items()}
    return [Request("POST", "/import", export_of(resources))]


def instance(application: str = "/app/shop", **members: object) -> dict:
    return {"endpoints": {"http": "http://127.0.0.1:80/"}, "ttl": 3600, "using": {application: VERSION},
            "nesoi_rollout": 1, "nesoi_turns": 1, "nesoi_files": 1} | members


def zeros(count: int) -> str:
    return "[" + "0," * count + "0]"


def small_applications(number: int) -> list[Request]:
    return imported({f"/app/s{number}-{i}": {"config": i} for i in range(2000)})


def large_applications(number: int) -> list[Request]:
    return [Request("PUT", f"/app/text{number}/config?format=text", "line\n" * 100_000)]


def many_values(number: int) -> list[Request]:
    aliases = f"a: &a {zeros(200)}\nb: [{'*a,' * 300} 1]\n"
    file_format, text = [("json", zeros(60_000)), ("yaml", aliases), ("toml", f"a = {zeros(40_000)}"),
                         ("properties", "".join(f"{i}=\n" for i in range(40_000)))][number % 4]
    return [Request("PUT", f"/app/values{number}/config?format={file_format}", text)]


def folders(number: int) -> list[Request]:
    files = {f"{i}.conf": "line\n" * 20 for i in range(990)} | {"a.yaml": f"a: nesoi-secret(s0-0)\nb: {zeros(20_000)}"}
    return imported({f"/app/folder{number}": {"config": files, "config_file": {"nesoi_folder": 1}}})


def patches(number: int) -> list[Request]:
    return [put(f"/app/patched{number}-{i}", config={"a": 0}, **{"for": {f"h{k}": {"a": k} for k in range(5000)}})
            for i in range(4)]


def schemas(number: int) -> list[Request]:
    return [Request("PUT", f"/app/schema{number}-{i}/schema", json.dumps(
        {"properties": {f"{number}-{i}-{k}": {"minimum": k} for k in range(2000)}})) for i in range(4)]


def hosts_of_one_service(number: int) -> list[Request]:
    return imported({f"/srv/shop/h{number}-{i}": instance() for i in range(1000)})


def services(number: int) -> list[Request]:
    return imported({f"/srv/s{number}-{i}/h": {"endpoints": {"http": "127.0.0.1:80"}} for i in range(1000)})


def labels(number: int) -> list[Request]:
    return imported({f"/srv/shop/l{number}-{i}": instance(labels=[f"l{number}-{i}-{k}" for k in range(32)])
                     for i in range(200)})


def endpoints(number: int) -> list[Request]:
    many = {f"e{k}": f"a:{k + 1}" for k in range(100)}
    return imported({f"/srv/shop/e{number}-{i}": instance(endpoints=many) for i in range(100)})


def missing_applications(number: int) -> list[Request]:
    return imported({f"/srv/shop/u{number}-{i}": instance(using={f"/app/{number}-{i}-{k}": VERSION for k in range(60)})
                     for i in range(100)})


def hosts_with_many_values(number: int) -> list[Request]:
    return imported({f"/srv/shop/v{number}-{i}": instance(values=[0] * 40_000) for i in range(4)})


def expired_hosts(number: int) -> list[Request]:
    return imported({f"/srv/held{number}-{i % 100}/h{i}": instance(ttl=1) for i in range(1000)})


def maintenance(number: int) -> list[Request]:
    resources = {f"/srv/shop/m{number}-{i}/maintenance": {"host": f"m{number}-{i}"} for i in range(1000)}
    return [Request("POST", "/import", export_of(resources))]


def reports(number: int) -> list[Request]:
    refused = {f"/app/s0-{k}": {"version": VERSION, "cause": "exit", "detail": "x"} for k in range(60)}
    using = dict.fromkeys(refused, VERSION)
    return [request for i in range(25) for request in (
        Request("PUT", f"/srv/r{number}/h{i}/report", json.dumps({"refused": refused})),
        Request("PUT", f"/srv/r{number}/h{i}/health",
                json.dumps({"nesoi_state": "crashed", "reason": "x", "using": using})))]


def web_hooks(number: int) -> list[Request]:
    return imported({f"/app/s{number}-{i}/web-hooks/h": {"endpoint": NOWHERE} for i in range(300)})


def tokens(number: int) -> list[Request]:
    return [put(f"/tokens/t{number}-{i}", allow={f"/app/{k}": "read" for k in range(100)}) for i in range(40)]


def policies(number: int) -> list[Request]:
    return [put(f"/policies/p{number}-{i}", covers=f"/app/covered{number}-{i}", approvals=1,
                approvers=[f"t{k}" for k in range(30)]) for i in range(40)]


def secrets(number: int) -> list[Request]:
    return [Request("PUT", f"/secrets/s{number}-{i}", "x" * (65_536 if i < 8 else 1)) for i in range(40)]


def rollouts(number: int) -> list[Request]:
    paths = [f"/app/rolled{number}-{i}" for i in range(10)]
    return [request for path in paths for request in (
        put(path, config=0), put(f"/srv/rolled{number}/{path[5:]}", **instance(path)),
        Request("POST", f"{path}/rollout?timeout=3600", zeros(5000)),
        Request("PUT", f"{path}/acknowledgement", json.dumps({"until": VERSION})))]


def tombstones(number: int) -> list[Request]:
    paths = [f"/app/gone{number}-{i}" for i in range(500)]
    deletions = [{"method": "DELETE", "path": path} for path in paths]
    return imported({path: {"config": 0} for path in paths}) + [
        Request("POST", "/batch", json.dumps({"requests": deletions[i:i + 100]})) for i in range(0, len(paths), 100)]


SHAPES: list[Callable[[int], list[Request]]] = [
    small_applications, large_applications, many_values, patches, schemas, hosts_of_one_service, services, labels,
    endpoints, missing_applications, hosts_with_many_values, expired_hosts, maintenance, reports, web_hooks, tokens,
    policies, secrets, rollouts, tombstones, folders]
