# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Keys and JWTs, made with the program openssl. They share no code with the library that verifies them in nodes."""

import base64
import json
import secrets
import subprocess
from pathlib import Path

CURVES = {"ES256": ("P-256", 32), "ES384": ("P-384", 48), "ES512": ("P-521", 66)}  # with the bytes of a coordinate
ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", *CURVES)


def encode(value: object) -> str:
    """Returns bytes, or the JSON of another value, in base64url."""
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def read_claims(jwt: str) -> dict:
    return json.loads(base64.urlsafe_b64decode(jwt.split(".")[1] + "=="))


def without_none(fields: dict) -> dict:
    return {name: value for name, value in fields.items() if value is not None}


def openssl(*arguments: object, data: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *map(str, arguments)], input=data, capture_output=True, check=True).stdout


def _to_raw_signature(der: bytes, size: int) -> bytes:
    """Converts a sequence of two integers to the form of JWS, in which each has a fixed size."""
    rest = der[3 if der[1] & 0x80 else 2:]
    r, s = rest[2:2 + rest[1]], rest[4 + rest[1]:]
    return b"".join(int.from_bytes(number, "big").to_bytes(size, "big") for number in (r, s))


class Key:
    """A new private key. Its public part is in `jwk` and `pem`."""

    def __init__(self, folder: Path, algorithm: str = "ES256", bits: int = 2048):
        self.algorithm = algorithm
        self.id = secrets.token_hex(8)
        self._file = folder / f"{self.id}.key"
        if algorithm in CURVES:
            curve, size = CURVES[algorithm]
            openssl("genpkey", "-algorithm", "EC", "-pkeyopt", f"ec_paramgen_curve:{curve}", "-out", self._file)
            point = openssl("pkey", "-in", self._file, "-pubout", "-outform", "DER")[-2 * size:]
            public = {"kty": "EC", "crv": curve, "x": encode(point[:size]), "y": encode(point[size:])}
        else:
            openssl("genpkey", "-algorithm", "RSA", "-pkeyopt", f"rsa_keygen_bits:{bits}", "-out", self._file)
            modulus = openssl("rsa", "-in", self._file, "-noout", "-modulus").decode().partition("=")[2]
            public = {"kty": "RSA", "n": encode(bytes.fromhex(modulus)), "e": "AQAB"}
        self.jwk = public | {"kid": self.id, "use": "sig", "alg": algorithm}
        self.pem = openssl("pkey", "-in", self._file, "-pubout")

    def sign(self, claims: dict, algorithm: str | None = None, **header: object) -> str:
        """Returns a JWT. Claims and fields of the header are left out if they are None."""
        algorithm = algorithm or self.algorithm
        header = without_none({"alg": algorithm, "kid": self.id, "typ": "JWT"} | header)
        text = f"{encode(header)}.{encode(without_none(claims))}"
        padding = ["-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:digest"] if "PS" in algorithm else []
        signature = openssl("dgst", f"-sha{algorithm[2:]}", "-sign", self._file, *padding, data=text.encode())
        if algorithm in CURVES:
            signature = _to_raw_signature(signature, CURVES.get(self.algorithm, CURVES[algorithm])[1])
        return f"{text}.{encode(signature)}"
