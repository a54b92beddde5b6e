# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""Checks HTTP messages against an OpenAPI 3.1 description, and notes which parts of it they have used.

It is stricter than OpenAPI: a parameter, a header field of a response or an attribute that is not described is an
error. The description itself allows other attributes, because clients must accept those of later versions.
"""

import json
import re
import urllib.parse
from collections.abc import Iterator
from dataclasses import dataclass
from email.message import Message

from support.needs import optional_module

jsonschema = optional_module("jsonschema")

METHODS = ("get", "put", "patch", "post", "delete")
# The header fields that the introduction describes, or HTTP itself.
GENERAL_REQUEST_FIELDS = {"accept", "authorization", "content-type", "content-encoding"}
GENERAL_RESPONSE_FIELDS = {"cache-control", "connection", "content-length", "content-type", "date", "nesoi-cut-off",
                           "nesoi-stale", "transfer-encoding"}


@dataclass
class Response:
    status: int
    fields: Message
    body: bytes

    def json(self):
        return json.loads(self.body)


def closed(value):
    """Returns a copy in which each schema of an object allows only the attributes that it names."""
    if isinstance(value, list):
        return [closed(item) for item in value]
    if not isinstance(value, dict):
        return value
    is_object = value.get("type") == "object" and "properties" in value
    return ({"additionalProperties": False} if is_object else {}) | {key: closed(item) for key, item in value.items()}


def validate_content(validator, schema, text, _parent):
    """Makes `contentSchema` a rule. In JSON Schema, it is only a note."""
    yield from validator.descend(json.loads(text), schema)


def parse_events(text: str) -> list[dict[str, str]]:
    return [dict(line.split(": ", 1) for line in event.splitlines()) for event in text.split("\n\n") if event]


class Description:
    def __init__(self, document: dict):
        self.document = closed(document)
        self._used: set[str] = set()
        self._validator = jsonschema.validators.extend(jsonschema.Draft202012Validator,
                                                       {"contentSchema": validate_content})
        for schema in document["components"]["schemas"].values():
            jsonschema.Draft202012Validator.check_schema(schema)

    def operations(self) -> Iterator[tuple[str, str, dict]]:
        """Yields the method, the template and the description of each operation."""
        for template, item in self.document["paths"].items():
            yield from ((method.upper(), template, item[method]) for method in METHODS if method in item)

    def template_of(self, path: str) -> str:
        matching = [template for template in self.document["paths"]
                    if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", template.replace("{path}", ".*")) + "/?", path)]
        assert matching, f"{path} is not described."
        return min(matching, key=lambda template: [segment.startswith("{") for segment in template.split("/")])

    def check(self, method: str, target: str, fields: dict[str, str], body: bytes, response: Response) -> None:
        """Checks a response. If the node has accepted the request, it checks this, too."""
        name, operation = self._operation(method, target)
        responses = operation["responses"]
        status = next((key for key in (str(response.status), f"{response.status // 100}XX") if key in responses), None)
        assert status, f"{name} has no response {response.status}."
        self.check_response(responses[status], response)
        self._used.add(f"the response {status} of {name}")
        if response.status >= 400:
            return
        given = {("query", key): values
                 for key, values in urllib.parse.parse_qs(urllib.parse.urlsplit(target).query).items()}
        given |= {("header", key.lower()): [value] for key, value in fields.items()
                  if key.lower() not in GENERAL_REQUEST_FIELDS}
        self._check_parameters(name, operation, given)
        needs_body = self._resolve(operation.get("requestBody", {})).get("required")
        assert body or not needs_body, f"{name} works without a body."
        if body:
            self.check_request_body(method, target, body)

    def check_request_body(self, method: str, target: str, body: bytes) -> None:
        content = self._resolve(self._operation(method, target)[1]["requestBody"])["content"]
        if "application/json" in content:
            self._validate(content["application/json"]["schema"], json.loads(body))

    def check_response(self, described: dict, response: Response) -> None:
        described = self._resolve(described)
        headers = {name.lower(): self._resolve(header) for name, header in described.get("headers", {}).items()}
        present = {name.lower() for name in response.fields}
        unknown = present - headers.keys() - GENERAL_RESPONSE_FIELDS
        assert not unknown, f"These header fields are not described: {unknown}"
        missing = {"date", "cache-control", *(name for name in headers if headers[name].get("required"))} - present
        assert not missing, f"These header fields are missing: {missing}"
        for name in present & headers.keys():
            self._validate_texts(headers[name]["schema"], [", ".join(response.fields.get_all(name))])
        if "content" in described:
            self._check_body(described["content"], response)
        else:
            assert not response.body and "content-type" not in present, "The response is described without a body."

    def check_notification(self, fields: Message, body: bytes) -> None:
        operation = self.document["webhooks"]["notification"]["post"]
        given = {("header", key.lower()): [value] for key, value in fields.items() if key.lower().startswith("webhook")}
        self._check_parameters("the notification", operation, given)
        self._validate(operation["requestBody"]["content"][fields.get_content_type()]["schema"], json.loads(body))

    def unused(self) -> list[str]:
        """Returns the responses and parameters that no message has had. 5XX needs a fault, so it is left out."""
        operations = [(f"{method} {template}", operation) for method, template, operation in self.operations()]
        wanted = {f"the response {status} of {name}" for name, operation in operations
                  for status in operation["responses"] if status != "5XX"}
        operations.append(("the notification", self.document["webhooks"]["notification"]["post"]))
        wanted |= {self._name_of(parameter, name) for name, operation in operations
                   for parameter in operation.get("parameters", [])}
        return sorted(wanted - self._used)

    def _operation(self, method: str, target: str) -> tuple[str, dict]:
        template = self.template_of(urllib.parse.urlsplit(target).path)
        return f"{method} {template}", self.document["paths"][template][method.lower()]

    def _name_of(self, parameter: dict, operation_name: str) -> str:
        return f"the parameter {self._resolve(parameter)['name']} of {operation_name}"

    def _check_parameters(self, name: str, operation: dict, given: dict[tuple[str, str], list[str]]) -> None:
        for parameter in map(self._resolve, operation.get("parameters", [])):
            texts = given.pop((parameter["in"], parameter["name"].lower()), None)
            assert texts or not parameter.get("required"), f"{name} lacks {parameter['name']}."
            if texts:
                self._validate_texts(parameter["schema"], texts)
                self._used.add(self._name_of(parameter, name))
        assert not given, f"{name} does not describe {list(given)}."

    def _check_body(self, content: dict, response: Response) -> None:
        media_type = response.fields.get("Content-Type", "").partition(";")[0]
        assert media_type in content, f"The media type {media_type} is not described."
        if "schema" not in content[media_type] or content[media_type]["schema"].get("format") == "binary":
            return
        text = response.body.decode()
        parse = json.loads if media_type.endswith("json") else parse_events if "event-stream" in media_type else str
        self._validate(content[media_type]["schema"], parse(text))
        if media_type == "application/problem+json":
            assert response.json()["status"] == response.status, "The problem has another status than the response."

    def _validate_texts(self, schema: dict, texts: list[str]) -> None:
        """Validates the values of a parameter or a header field."""
        kind = self._resolve(schema).get("type")
        for value in [texts] if kind == "array" else texts:
            self._validate(schema, json.loads(value) if kind in ("integer", "number", "boolean") else value)

    def _validate(self, schema: dict, value: object) -> None:
        validator = self._validator(schema | {"components": self.document["components"]})
        if error := jsonschema.exceptions.best_match(validator.iter_errors(value)):
            raise AssertionError(f"At {list(error.absolute_path)}: {error.message}")

    def _resolve(self, value: dict) -> dict:
        if "$ref" not in value:
            return value
        _, _, kind, name = value["$ref"].split("/")
        return self.document["components"][kind][name]
