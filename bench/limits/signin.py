#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Compares a GET with a JWT and with a secret, and measures heartbeats beside floods of invalid JWTs and secrets."""

import base64
import http.client
import itertools
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import median, quantiles

from support.api import Request
from support.commandline import main
from support.measure import repeat_many, repeat_one, write_requests
from support.servers import BenchError, NesoidWithTokens

ISSUER = "https://127.0.0.1:1"  # No node asks it, because the token has its keys.
ALLOW = {"/app/shop": "read", "/srv/shop": "write"}
GET = Request("GET", "/app/shop")
CONNECTIONS = 64
FLOOD_SIZE = 20_000  # different credentials
HOSTS = 50
HEARTBEAT_INTERVAL = 0.01  # seconds, among all hosts
MIN_RATIO = 0.9
MAX_DELAY = 10  # ms, by which invalid JWTs may raise the p99 of heartbeats above that beside wrong secrets


def encode(value: object) -> str:
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def openssl(*arguments: object, data: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *map(str, arguments)], input=data, capture_output=True, check=True).stdout


def bearer(credential: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {credential}"}


def unsigned(algorithm: str, number: int) -> str:
    """Returns a header and claims like those of a pod."""
    now, uid = int(time.time()), f"00000000-0000-0000-0000-{number:012}"
    claims = {"aud": ["nesoi"], "exp": now + 3600, "iat": now, "nbf": now, "iss": ISSUER, "jti": uid, "sub": "shop",
              "kubernetes.io": {kind: {"name": "web", "uid": uid} for kind in ("node", "pod", "serviceaccount")}}
    return f"{encode({'alg': algorithm, 'kid': algorithm})}.{encode(claims)}"


def forgery(algorithm: str, number: int) -> str:
    """The zeros keep the signature in the valid range, so that the node has to do the whole computation."""
    signature = b"\0" + os.urandom(255) if algorithm == "RS256" else b"\0" + os.urandom(31) + b"\0" + os.urandom(31)
    return f"{unsigned(algorithm, number)}.{encode(signature)}"


def put(node: NesoidWithTokens, path: str, **fields: object) -> bytes:
    return node.ask(Request("PUT", path, json.dumps({"name": Path(path).name, **fields}).encode(), "application/json"))


def trust_issuer(node: NesoidWithTokens) -> str:
    """Returns a valid JWT."""
    rsa = node.folder / "rsa.key"
    openssl("genrsa", "-out", rsa, 2048)
    modulus = bytes.fromhex(openssl("rsa", "-in", rsa, "-noout", "-modulus").decode().partition("=")[2])
    elliptic = openssl("ecparam", "-genkey", "-name", "prime256v1")
    point = openssl("pkey", "-pubout", "-outform", "DER", data=elliptic)[-64:]
    keys = [{"kid": "RS256", "kty": "RSA", "n": encode(modulus), "e": "AQAB"},
            {"kid": "ES256", "kty": "EC", "crv": "P-256", "x": encode(point[:32]), "y": encode(point[32:])}]
    put(node, "/tokens/pods", allow=ALLOW,
        trust={"issuer": ISSUER, "audience": "nesoi", "claims": {"sub": "shop"}, "keys": {"keys": keys}})
    text = unsigned("RS256", 0)
    return f"{text}.{encode(openssl('dgst', '-sha256', '-sign', rsa, data=text.encode()))}"


def exchange(connection: http.client.HTTPConnection, status: int, request: Request) -> tuple[str, bytes]:
    """Returns the entity tag and the body of the response, which must have this status."""
    connection.request(request.method, request.path, request.body or None, request.fields)
    response = connection.getresponse()
    body = response.read()
    if response.status != status:
        raise BenchError(f"The response to {request.method} {request.path} is {response.status}: {body[:500]!r}")
    return response.headers.get("ETag", ""), body


class Instance:
    """Sends keep-alives on its own connection."""

    def __init__(self, connection: http.client.HTTPConnection, name: str, jwt: str):
        self._connection, self._path, self._fields = connection, f"/srv/shop/{name}", bearer(jwt)
        body = json.dumps({"name": name, "endpoints": {}, "ttl": 600}).encode()
        for status in 201, 200:  # Only a heartbeat permits keep-alives.
            request = Request("PUT", self._path, body, fields=self._fields | {"Prefer": "keep-alive"})
            self._tag = exchange(connection, status, request)[0]

    def send_heartbeat(self) -> None:
        request = Request("POST", f"{self._path}/keep-alive", fields=self._fields | {"If-Match": self._tag})
        self._tag = exchange(self._connection, 204, request)[0]


def time_heartbeats(instances: list[Instance], is_over: Callable[[], bool]) -> list[float]:
    """Returns milliseconds. A slow response is also charged to the heartbeats that were due in the meantime."""
    times: list[float] = []
    begin = time.perf_counter()
    for number, instance in enumerate(itertools.cycle(instances)):
        due = begin + number * HEARTBEAT_INTERVAL
        time.sleep(max(0, due - time.perf_counter()))
        instance.send_heartbeat()
        times.append((time.perf_counter() - due) * 1000)
        if number and is_over():
            break
    return times


def compare_reads(node: NesoidWithTokens, secret: str, jwt: str, rounds: int) -> bool:
    def measure_rate(credential: str) -> float:
        node.fields = bearer(credential)
        sample = repeat_one(node, GET, CONNECTIONS, 1)
        if sample.errors:
            raise BenchError(f"The node has refused {sample.errors} reads.")
        return sample.rate

    turns = [(measure_rate(secret), measure_rate(jwt)) for _ in range(rounds)]
    ratio = median(with_jwt / with_secret for with_secret, with_jwt in turns)
    print(f"| `GET` a second with a secret | with a JWT of {len(jwt)} bytes | Ratio | Must |\n|---:|---:|---:|---|")
    print(f"| {' | '.join(f'{median(rates):,.0f}' for rates in zip(*turns))} | {ratio:.2f} | "
          f"≥ {MIN_RATIO}{'' if ratio >= MIN_RATIO else ': MISSED'} |\n", flush=True)
    return ratio >= MIN_RATIO


def compare_floods(node: NesoidWithTokens, secret: str, jwt: str, seconds: int) -> bool:
    floods = {"wrong secrets": [f"{secret[:-8]}{number:08x}" for number in range(FLOOD_SIZE)],
              **{f"invalid JWTs, {algorithm}": [forgery(algorithm, number) for number in range(FLOOD_SIZE)]
                 for algorithm in ("RS256", "ES256")}}
    node.fields = {}
    results = []
    limit = None

    def show(what: str, rate: str, times: list[float]) -> float:
        p99 = quantiles(times, n=100, method="inclusive")[-1]
        results.append(limit is None or p99 <= limit)
        must = "" if limit is None else f"p99 ≤ {limit:.1f}{'' if results[-1] else ': MISSED'}"
        print(f"| {what} | {rate} | {median(times):.1f} | {p99:.1f} | {max(times):.1f} | {must} |", flush=True)
        return p99

    print("| Heartbeats beside | Refusals a second | p50, ms | p99, ms | max, ms | Must |")
    print("|---|---:|---:|---:|---:|---|")
    with ExitStack() as stack, ThreadPoolExecutor(1) as pool:
        instances = [Instance(stack.enter_context(closing(node.connect(60))), f"web{number}", jwt)
                     for number in range(HOSTS)]
        show("nothing", "", time_heartbeats(instances, pool.submit(time.sleep, seconds).done))
        for what, credentials in floods.items():
            requests = [Request(GET.method, GET.path, fields=bearer(credential)) for credential in credentials]
            with closing(node.connect(60)) as connection:
                problem = exchange(connection, 401, requests[0])[1]
            if "JWT" in what and b"signature" not in problem:
                raise BenchError(f"The node refuses the flood for another reason than its signatures: {problem!r}")
            write_requests(node.folder / "flood", node, requests)
            os.sync()  # Otherwise the flood would begin late.
            flood = pool.submit(repeat_many, node, node.folder / "flood", CONNECTIONS, seconds)
            times = time_heartbeats(instances, flood.done)
            p99 = show(what, f"{flood.result().rate:,.0f}", times)
            limit = limit or p99 + MAX_DELAY
    return all(results)


def run(program: str, work: Path, is_quick: bool) -> bool:
    with NesoidWithTokens(program, work / "nesoid") as node:
        put(node, GET.path, config="x" * 130)
        secret = json.loads(put(node, "/tokens/shop", allow=ALLOW))["token"]
        jwt = trust_issuer(node)
        rounds, seconds = (1, 1) if is_quick else (15, 10)
        return all([compare_reads(node, secret, jwt, rounds), compare_floods(node, secret, jwt, seconds)])


if __name__ == "__main__":
    sys.exit(main(__doc__, run, ["wrk", "openssl"]))
