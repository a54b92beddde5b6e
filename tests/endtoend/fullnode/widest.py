# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""For each row of the route table, the requests that select most on a node with the data of shapes.py."""

import json

from support.transfers import export_of

from .shapes import NOWHERE, VERSION, Request, instance, put, zeros

APP, HOST = "/app/values0", "/srv/shop/v0-0"
HOOK = "/srv/shop/web-hooks/mine"
PREFIX_HOOK = "/prefix-hooks/app.values/mine"
WITH_HISTORY = (APP, f"{APP}/config", "/app/schema0-0/schema", "/app/rolled0-0/rollout", HOST, "/tokens/t0-0",
                "/app/reviewed/rollout/proposal", "/srv/shop/m0-0/maintenance", HOOK, PREFIX_HOOK, "/policies/p0-0")
LARGE_APPLICATIONS = "values0", "text0", "folder0", "patched0-0"
MOST = "limit=100000"
FILES = [("json", zeros(500_000)), ("yaml", zeros(500_000)), ("toml", f"a = {zeros(500_000)}"),
         ("yaml", f"a: &a {zeros(500)}\nb: [{'*a,' * 500} 1]\n"), ("text", "x" * 1_000_000), ("json", zeros(60_000))]
MANY_VALUES = {"values": [0] * 500_000}


def get(*targets: str) -> list[Request]:
    return [Request("GET", target) for target in targets]


def batch(*requests: dict) -> Request:
    return Request("POST", "/batch", json.dumps({"requests": requests}))


def never_refused(versions: dict[str, str]) -> dict[str, list[Request]]:
    """Reads of one resource or service, probes, heartbeats and deletions. versions: one of each resource or secret."""
    return {
        "GET /app/{name}": get(APP, "/app/text0", f"{APP}?rollout_for={HOST}"),
        "GET /app/{name}/config": get(f"{APP}/config", "/app/text0/config", "/app/patched0-0/config"),
        "GET /app/{name}/files/{path}": get("/app/folder0/files/a.yaml"),
        "GET /app/{name}/schema": get("/app/schema0-0/schema"),
        "GET /app/{name}/policy": get("/app/reviewed/policy"),
        "GET /app/{name}/secrets": get(f"{APP}/secrets"),
        "GET /app/{name}/rollout": get("/app/rolled0-0/rollout", "/app/rolled0-0/rollout?for=/srv/rolled0/rolled0-0"),
        "GET /app/{name}/rollout/turns": get("/app/watched/rollout/turns"),
        "GET /app/{name}/rollout/readings": get("/app/measured/rollout/readings"),
        "GET /app/{name}/rollout/proposal": get("/app/reviewed/rollout/proposal"),
        "GET /srv/{name}": get("/srv/shop", *(f"/srv/shop?{query}" for query in (
            "alive=true", "since=0", "prefer=l0-0-0", "master=true", "election=v0-0", MOST))),
        "GET /srv/{name}/{host}": get(HOST),
        "GET /srv/{name}/{host}/report": get("/srv/r0/h0/report"),
        "GET /srv/{name}/{host}/maintenance": get("/srv/shop/m0-0/maintenance"),
        "GET /v1/{path}": get("/v1/health/service/shop", "/v1/health/service/shop?tag=l0-0-0&pretty",
                              "/v1/catalog/service/shop", "/v1/kv/app/values0?raw"),
        "GET /instances": get("/instances?path=/srv/shop", f"/instances?path={HOST}"),
        "GET /{subject}/web-hooks/{hook}": get(HOOK),
        "GET /{subject}/web-hooks/{hook}/deliveries": get(f"{HOOK}/deliveries"),
        "GET /prefix-hooks/{prefix}/{hook}": get(PREFIX_HOOK),
        "GET /prefix-hooks/{prefix}/{hook}/deliveries": get(f"{PREFIX_HOOK}/deliveries"),
        "GET /tokens/{name}": get("/tokens/t0-0"),
        "GET /policies/{name}": get("/policies/p0-0"),
        "GET /secrets/{name}": get("/secrets/s0-0"),
        "GET /secrets/{name}/{version}": get(f"/secrets/s0-0/{versions['/secrets/s0-0']}"),
        "GET /secret-values": get(f"/secret-values?pin=s0-0:{versions['/secrets/s0-0']}"),
        "GET /": get("/"),
        "GET /ui": get("/ui/"),
        "GET /ui/{file}": get("/ui/sign-in.json"),
        "GET /livez": get("/livez"),
        "GET /readyz": get("/readyz"),
        "GET /metrics": get("/metrics"),
        "GET /cluster": get("/cluster"),
        "GET /openapi.json": get("/openapi.json"),
        "POST /srv/{name}/{host}/keep-alive": [
            Request("POST", "/srv/shop/alive/keep-alive", fields={"If-Match": versions["heartbeat"]})],
        "PUT /srv/{name}/{host}": [put("/srv/shop/h0-0", **instance())],
        "DELETE /app/{name}": [Request("DELETE", "/app/patched0-1")],
        "DELETE /app/{name}/schema": [Request("DELETE", "/app/schema0-1/schema")],
        "DELETE /srv/{name}/{host}": [Request("DELETE", "/srv/shop/v0-1")],
        "DELETE /srv/{name}/{host}/health": [Request("DELETE", "/srv/r0/h1/health")],
        "DELETE /srv/{name}/{host}/maintenance": [Request("DELETE", "/srv/shop/m0-1/maintenance")],
        "DELETE /{subject}/web-hooks/{hook}": [Request("DELETE", "/app/s0-1/web-hooks/h")],
        "DELETE /tokens/{name}": [Request("DELETE", "/tokens/t0-1")],
        "DELETE /prefix-hooks/{prefix}/{hook}": [Request("DELETE", "/prefix-hooks/app.values/deleted")],
        "DELETE /policies/{name}": [Request("DELETE", "/policies/p0-1")],
        "DELETE /secrets/{name}/{version}": [Request("DELETE", f"/secrets/s0-1/{versions['/secrets/s0-1']}")],
        "POST /app/{name}/rollout/abort": [Request("POST", "/app/rolled0-1/rollout/abort")],
    }


def may_be_refused(versions: dict[str, str], backup: bytes) -> dict[str, list[Request]]:
    large_import = export_of({f"/app/new{i}": {"name": f"new{i}", "config": [0] * 500_000} for i in range(2)})
    return {
        "GET /app": get("/app", f"/app?{MOST}"),
        "GET /srv": get("/srv", "/srv?hosts=false", f"/srv?{MOST}"),
        "GET /maintenance": get("/maintenance"),
        "GET /web-hooks": get("/web-hooks"),
        "GET /prefix-hooks": get("/prefix-hooks"),
        "GET /{subject}/web-hooks": get("/srv/shop/web-hooks"),
        "GET /tokens": get("/tokens"),
        "GET /policies": get("/policies"),
        "GET /secrets": get("/secrets"),
        "GET /secret-keys": get("/secret-keys"),
        "GET /leftovers": get("/leftovers?token=admin"),
        "GET /status": get(f"/status?{MOST}", "/status?path=/app/shop"),
        "GET /instances": get(f"/instances?{MOST}", f"/instances?path=/app/shop&{MOST}"),
        "GET /overview": get(f"/overview?{MOST}"),
        "GET /app/{name}/contents": get(*(f"/app/{name}/contents" for name in LARGE_APPLICATIONS)),
        "GET /app/{name}/differences": get(*(f"/app/{name}/differences?from=none" for name in LARGE_APPLICATIONS),
                                           "/app/rolled0-0/differences?of=rollout",
                                           "/app/reviewed/differences?of=proposal"),
        "POST /app/{name}/differences": [put(APP, config=[1] * count)._replace(
            method="POST", target=f"{APP}/differences") for count in (5000, 500_000)],
        "GET /discovery/prometheus": get("/discovery/prometheus?endpoint=http"),
        "GET /v1/{path}": get("/v1/kv/?recurse", "/v1/kv/?keys", "/v1/catalog/services", "/v1/catalog/nodes",
                              "/v1/health/state/any"),
        "GET /export": get("/export"),
        "GET /search": get("/search?q=0&limit=1000", "/search?q=nothing"),
        "GET /events": get("/events?refreshes=true"),
        "GET /history": get("/history?limit=1000&keys=true&rollouts=true", "/history?limit=1000&keys=true&path=/app",
                            f"/history?at={versions['now']}&partial=true"),
        "GET /{resource}/history": get(*(f"{path}/history?limit=1000" for path in WITH_HISTORY)),
        "GET /{resource}/history/{version}": get(*(f"{path}/history/{versions[path]}" for path in WITH_HISTORY)),
        "POST /batch": [batch(*({"method": "GET", "path": f"/app/{name}{i}"} for i in range(50)
                                for name in ("text", "values"))),
                        batch(*({"method": "PUT", "path": f"/app/new{i}", "body": put(f"/app/new{i}", config=[
                            0] * 500_000).body} for i in range(15)))],
        "POST /import": [Request("POST", f"/import?dry_run={is_dry}", large_import) for is_dry in ("true", "false")],
        "POST /restore": [Request("POST", f"/restore?{query}", backup) for query in ("prune=true&dry_run=true", "")],
        "PUT /app/{name}": [put("/app/new", config=[0] * 500_000)],
        "PUT /app/{name}/config": [Request("PUT", f"/app/new/config?format={name}", text) for name, text in FILES]
        + [Request("PUT", "/app/folder0/config?format=folder", json.dumps({"a.yaml": zeros(500_000)}))],
        "PUT /app/{name}/files/{path}": [Request("PUT", f"/app/folder0/files/new?format={name}", text)
                                         for name, text in FILES],
        "DELETE /app/{name}/files/{path}": [Request("DELETE", "/app/folder0/files/0.conf")],
        "PUT /app/{name}/schema": [Request("PUT", f"{APP}/schema", json.dumps({"not": {"enum": list(range(130_000))}})),
                                   Request("PUT", f"{APP}/schema", '{"items": {"type": "string"}}')],
        "PATCH /app/{name}": [Request("PATCH", f"/app/values{i}", '{"config": {"b": 1}}') for i in (1, 2, 3)]
        + [Request("PATCH", APP, json.dumps(MANY_VALUES, separators=(",", ":")))],
        "POST /app/{name}/check": [Request("POST", f"{APP}/check?format={name}", text) for name, text in FILES],
        "POST /app/{name}/rollout": [Request("POST", f"{path}/rollout?format={name}&dry_run=true", text)
                                     for name, text in FILES for path in (APP, "/app/shop")]
        + [Request("POST", "/app/shop/rollout?allow_untested=true", "1")],
        "POST /app/{name}/rollout/promote": [Request("POST", "/app/shop/rollout/promote")],
        "POST /app/{name}/rollout/approve": [Request("POST", f"/app/reviewed/rollout/approve?{versions['proposal']}")],
        "POST /app/{name}/rollout/reject": [
            Request("POST", f"/app/reviewed/rollout/reject?{versions['proposal']}", fields={"Nesoi-Reason": "no"})],
        "PUT /app/{name}/acknowledgement": [Request("PUT", f"{APP}/acknowledgement", json.dumps({"until": VERSION}))],
        "PUT /srv/{name}/{host}": [put("/srv/shop/new", **instance(**MANY_VALUES))],
        "PATCH /srv/{name}/{host}": [Request("PATCH", HOST, '{"b": 1}')],
        "PUT /srv/{name}/{host}/report": [put("/srv/shop/new/report", **MANY_VALUES)],
        "PUT /srv/{name}/{host}/health": [put("/srv/shop/new/health", detail="x", **MANY_VALUES)],
        "PUT /srv/{name}/{host}/maintenance": [Request("PUT", f"{HOST}/maintenance", "{}")],
        "POST /{subject}/web-hooks": [put("/srv/shop/web-hooks/new", endpoint=NOWHERE)._replace(
            method="POST", target="/srv/shop/web-hooks")],
        "PUT /{subject}/web-hooks/{hook}": [put(f"{APP}/web-hooks/new", endpoint=NOWHERE, **MANY_VALUES)],
        "POST /{subject}/web-hooks/{hook}/test": [Request("POST", f"{HOOK}/test")],
        "PUT /prefix-hooks/{prefix}/{hook}": [put("/prefix-hooks/app.values/new", endpoint=NOWHERE, **MANY_VALUES)],
        "POST /prefix-hooks/{prefix}/{hook}/test": [Request("POST", f"{PREFIX_HOOK}/test")],
        "PUT /tokens/{name}": [put("/tokens/new", allow={"/app": "read"}, **MANY_VALUES)],
        "POST /tokens/{name}/rotate": [Request("POST", "/tokens/t0-2/rotate")],
        "PUT /policies/{name}": [put("/policies/new", covers="/srv/s*", floor="50%")],
        "PUT /secrets/{name}": [Request("PUT", "/secrets/s0-2", "y" * 65_536)],
        "POST /secret-keys/reencrypt": [Request("POST", "/secret-keys/reencrypt")],
        "PUT /cluster/acknowledgement": [Request("PUT", "/cluster/acknowledgement", json.dumps({"until": VERSION}))],
        "PUT /cluster/voters": [Request("PUT", "/cluster/voters", json.dumps({"voters": [0] * 300_000}))],
        "DELETE /cluster/voters": [Request("DELETE", "/cluster/voters")],
        "DELETE /cluster/members/{id}": [Request("DELETE", "/cluster/members/" + "1" * 16)],
        **{f"{method} /v1/{{path}}": [Request(method, "/v1/kv/a", "x" * 1_000_000)]
           for method in ("PUT", "POST", "DELETE")},
        # These refuse all but nodes. A second node calls them in earnest when it joins.
        **{f"POST /cluster/{name}": [Request("POST", f"/cluster/{name}", "x" * 1_000_000)]
           for name in ("catch-up", "compare", "hooks", "history", "writes", "secret-keys", "status")},
    }
