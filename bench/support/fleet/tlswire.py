# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A client of TLS 1.3 (RFC 8446) that costs the server a full handshake, and itself almost nothing.

With OpenSSL, a handshake costs the client as much as the server, so one process could not overload a node as a fleet
does. This client verifies nothing, and its private key is 1: its public key is the generator of the group, and the
shared secret is the server's public key. So it protects nothing, and is only good for generating load on loopback.
"""

import ctypes
import hashlib
import hmac
import os
import socket

# The code, the generator, and where a public key has its x coordinate
GROUPS = {
    "X25519": (b"\0\x1d", b"\x09" + bytes(31), slice(0, 32)),
    "P-384": (b"\0\x18", bytes.fromhex(
        "04aa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7"
        "3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5f"),
        slice(1, 49)),
}
HANDSHAKE, DATA = 22, 23  # types of records
FINISHED = b"\x14\0\0\x30"  # the head of that message
ZEROS = bytes(48)
NO_MESSAGES = hashlib.sha384().digest()
TAG_SIZE = 16
EVP_CTRL_GCM_GET_TAG = 0x10

_crypto = ctypes.CDLL("libcrypto.so.3")
_crypto.EVP_CIPHER_CTX_new.restype = _crypto.EVP_aes_256_gcm.restype = ctypes.c_void_p
_cipher = ctypes.c_void_p(_crypto.EVP_CIPHER_CTX_new())
_crypto.EVP_EncryptInit_ex(_cipher, ctypes.c_void_p(_crypto.EVP_aes_256_gcm()), None, None, None)
_output = ctypes.create_string_buffer(1 << 16)
_output_size = ctypes.byref(ctypes.c_int())


def _vector(data: bytes, width: int = 2) -> bytes:
    return len(data).to_bytes(width) + data


def _expand(secret: bytes, label: bytes, context: bytes = b"", size: int = 48) -> bytes:
    info = size.to_bytes(2) + _vector(b"tls13 " + label, 1) + _vector(context, 1)
    return hmac.digest(secret, info + b"\1", "sha384")[:size]


def _next_secret(secret: bytes, material: bytes) -> bytes:
    return hmac.digest(_expand(secret, b"derived", NO_MESSAGES), material, "sha384")


class _Keys:
    """Those of one direction, for TLS_AES_256_GCM_SHA384."""

    def __init__(self, secret: bytes, label: bytes, transcript: bytes):
        self.secret = _expand(secret, label, hashlib.sha384(transcript).digest())
        self._key = _expand(self.secret, b"key", size=32)
        self._iv = int.from_bytes(_expand(self.secret, b"iv", size=12))
        self._records = 0

    def apply(self, data: bytes, head: bytes = b"") -> bytes:
        """Encrypts or decrypts the next record, which is the same in GCM."""
        _crypto.EVP_EncryptInit_ex(_cipher, None, None, self._key, (self._iv ^ self._records).to_bytes(12))
        self._records += 1
        if head:
            _crypto.EVP_EncryptUpdate(_cipher, None, _output_size, head, len(head))
        _crypto.EVP_EncryptUpdate(_cipher, _output, _output_size, data, len(data))
        return ctypes.string_at(_output, len(data))

    def seal(self, kind: int, data: bytes) -> bytes:
        head = bytes([DATA, 3, 3]) + (len(data) + 1 + TAG_SIZE).to_bytes(2)
        record = head + self.apply(data + bytes([kind]), head)
        _crypto.EVP_EncryptFinal_ex(_cipher, _output, _output_size)
        _crypto.EVP_CIPHER_CTX_ctrl(_cipher, EVP_CTRL_GCM_GET_TAG, TAG_SIZE, _output)
        return record + ctypes.string_at(_output, TAG_SIZE)


class TlsSocket(socket.socket):
    """Takes over a connected socket that does not block. Only send() and recv() use TLS."""

    def __init__(self, plain: socket.socket, group: str):
        super().__init__(socket.AF_INET, socket.SOCK_STREAM | socket.SOCK_NONBLOCK, 0, plain.detach())
        self._group = code, generator, _ = GROUPS[group]
        # The groups, the signature algorithms, ALPN, the versions, the modes of resumption, and the key share
        extensions = {10: _vector(code), 13: _vector(b"\4\3"), 16: _vector(b"\x08http/1.1"), 43: b"\2\3\4",
                      45: b"\1\1", 51: _vector(code + _vector(generator))}
        hello = b"\3\3" + os.urandom(32) + b"\0" + _vector(b"\x13\2") + b"\1\0"
        hello += _vector(b"".join(kind.to_bytes(2) + _vector(value) for kind, value in extensions.items()))
        self._transcript = b"\1" + _vector(hello, 3)  # Empty after the handshake
        self._unsent = bytes([HANDSHAKE, 3, 1]) + _vector(self._transcript)
        self._unread = b""

    def send(self, data: bytes) -> int:  # type: ignore[override]
        """Raises BlockingIOError during the handshake. Call it again when the socket is readable."""
        if self._unsent:
            super().send(self._unsent)
            self._unsent = b""
        while self._transcript:
            self._read_records()
        return super().send(self._writing.seal(DATA, data))

    def recv(self, _size: int) -> bytes:  # type: ignore[override]
        """Returns all that has arrived."""
        if data := self._read_records():
            return data
        raise BlockingIOError

    def _read_records(self) -> bytes:
        if not (received := super().recv(1 << 16)):
            raise ConnectionResetError
        unread, data = self._unread + received, b""
        while len(unread) >= (end := 5 + int.from_bytes(unread[3:5])):
            kind, record, unread = unread[0], unread[5:end], unread[end:]
            if kind == HANDSHAKE:
                self._accept_hello(record)
            elif kind == DATA:
                content = self._reading.apply(record[:-TAG_SIZE])
                if content[-1] == DATA:
                    data += content[:-1]
                elif self._transcript:
                    self._accept_handshake(content[:-1])
        self._unread = unread
        return data

    def _accept_hello(self, hello: bytes) -> None:
        """OpenSSL puts the key share at its end."""
        _, generator, coordinate = self._group
        self._transcript += hello
        self._secret = _next_secret(hmac.digest(ZEROS, ZEROS, "sha384"), hello[-len(generator):][coordinate])
        self._reading = _Keys(self._secret, b"s hs traffic", self._transcript)
        self._writing = _Keys(self._secret, b"c hs traffic", self._transcript)

    def _accept_handshake(self, message: bytes) -> None:
        """OpenSSL sends each message in a record of its own."""
        self._transcript += message
        if not message.startswith(FINISHED):
            return
        transcript, self._transcript = self._transcript, b""
        proof = hmac.digest(_expand(self._writing.secret, b"finished"), hashlib.sha384(transcript).digest(), "sha384")
        super().send(self._writing.seal(HANDSHAKE, FINISHED + proof))
        secret = _next_secret(self._secret, ZEROS)
        self._reading = _Keys(secret, b"s ap traffic", transcript)
        self._writing = _Keys(secret, b"c ap traffic", transcript)
