# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""nesoi run gives its program the values of secrets."""

import json
import os
import random
import stat
import subprocess
import tomllib

from support.client.candidates import ROLLOUT
from support.client.readers import JAVA_READER, read_ini
from support.client.running import SHOP
from support.client.secret_delivery import FIRST, REFERENCE, SECOND, DeliveryTest
from support.needs import needs, optional_module
from support.patience import eventually
from support.processes import LIMIT

yaml = optional_module("yaml")


class SecretDelivery(DeliveryTest):
    def setUp(self):
        super().setUp()
        self.first = self.put_secret(FIRST)
        self.base = self.put_shop({"password": REFERENCE})

    def roll_out_shop(self, config: object) -> str:
        return self.send("POST", f"{ROLLOUT}?pin=latest&bake=600&timeout=600", json.dumps(config).encode())["version"]

    def assert_shows_no_value(self, client) -> None:
        self.assertNotIn("marker", client.output() + json.dumps(self.host()))

    def test_file_variables_and_commands_get_the_pinned_value(self):
        self.put_secret(SECOND)
        (self.folder / "check").write_text(f'test "$SHOP_PASSWORD" = "{FIRST}" && grep -q marker "${{1:-shop.json}}"')
        client = self.run_shop("--env SHOP_ --verify 'sh check' --check-command 'sh check'")
        started = self.await_event("started")
        self.assertEqual((started["config"], started["variables"]), ({"password": FIRST}, {"SHOP_PASSWORD": FIRST}))
        self.assertEqual(self.host()["nesoi_secrets"], 1)
        self.assertEqual(stat.S_IMODE(self.file.stat().st_mode), 0o600)
        self.assert_shows_no_value(client)

    def test_an_instance_needs_only_the_secrets_that_its_patches_leave(self):
        self.put_secret(SECOND, "forbidden")
        self.put_shop({"password": "nesoi-secret(forbidden)"}, **{"for": {"web1": {"password": f"<{REFERENCE}>"}}})
        self.run_shop("")
        self.assertEqual(self.configs("started"), [{"password": f"<{FIRST}>"}])

    def test_more_references_than_one_request_takes(self):
        names = [f"db{number}" for number in range(51)]
        for name in names:
            self.put_secret(name.upper(), name)
        self.put_shop([f"nesoi-secret({name})" for name in names])
        self.run_shop("")
        self.assertEqual(self.configs("started"), [[name.upper() for name in names]])

    def test_unchanged_pins_are_not_read_again(self):
        self.run_shop("--on-change HUP --splay 0")
        self.put_secret(SECOND)
        self.await_using(self.roll_out_shop({"password": REFERENCE}))
        self.allow("other")
        self.end_rollout("promote")
        self.await_using(self.put_shop({"password": REFERENCE, "port": 1}))
        self.await_event("reloaded", 2)
        self.assertEqual(self.configs("reloaded"), [{"password": SECOND}, {"password": SECOND, "port": 1}])

    def test_a_version_is_refused_until_the_token_may_read_its_secret(self):
        client = self.run_shop("--on-change HUP --splay 0 --verify true")
        self.put_secret(SECOND, "other")
        version = self.put_shop({"password": REFERENCE, "token": "nesoi-secret(other)"})
        self.await_refusal(version, "secret")
        self.assertEqual(self.host()["refused"][SHOP]["detail"],
                         "The secret other cannot be read: The token has no read permission on it. "
                         "Add that with `nesoi token set`.")
        self.assertEqual(json.loads(self.file.read_text()), {"password": FIRST})
        self.allow("other")
        self.await_using(version)
        self.assertEqual(self.await_event("reloaded")["config"], {"password": FIRST, "token": SECOND})
        self.assertNotIn("refused", self.host())
        self.assert_shows_no_value(client)

    def test_a_rollout_with_a_forbidden_secret_is_rolled_back(self):
        self.run_shop("--on-change HUP --splay 0")
        self.put_secret(SECOND, "other")
        version = self.roll_out_shop({"password": "nesoi-secret(other)"})
        self.await_state("taken-back")
        self.await_refusal(version, "secret")
        self.assertEqual(self.configs("reloaded"), [])

    def test_an_instance_starts_with_its_file_while_its_version_is_destroyed(self):
        self.run_shop("").stop()
        self.assertEqual(self.node.request("DELETE", f"/secrets/db/{self.first}?force=true")[0], 204)
        self.start(f"nesoi run --app shop=shop.json --srv shop/web1 --ttl 600 --on-change HUP --splay 0 "
                   f"-- {self.server} --config shop.json")
        self.assertEqual(self.await_event("started", 2)["config"], {"password": FIRST})
        self.await_refusal(self.base, "secret")
        self.assertIn("The secret db cannot be read: Its pinned version is destroyed.", json.dumps(self.host()))
        self.put_secret(SECOND)
        self.await_using(self.put_shop({"password": REFERENCE}))
        self.assertEqual(self.await_event("reloaded")["config"], {"password": SECOND})

    def test_a_rollout_outlasts_the_only_node_with_the_key(self):
        keyless = self.start_node("--seed", f"127.0.0.1:{self.node.port}", has_key=False)
        third = self.start_node("--seed", f"127.0.0.1:{self.node.port}", has_key=False)
        eventually("the others have the token", lambda: all(
            node.request("GET", "/tokens/web1")[0] == 200 for node in (keyless, third)), LIMIT)
        self.environment["NESOI_NODE"] = f"{keyless.url},{self.node.url}"
        client = self.run_shop("--on-change HUP --splay 0")
        second = self.put_secret(SECOND)
        eventually("the version is replicated", lambda: keyless.get("/secrets/db")["latest"] == second, LIMIT)
        keyed, self.node = self.node, keyless
        keyed.kill()
        version = self.roll_out_shop({"password": REFERENCE})
        client.await_output("The secrets of /app/shop cannot be read")
        keyed.start()
        self.await_using(version)
        self.assertEqual(self.await_event("reloaded")["config"], {"password": SECOND})
        self.assertEqual(self.node.get(ROLLOUT)["state"], "running")

    def test_a_value_that_the_file_cannot_have_is_refused(self):
        client = self.run_shop("")
        self.put_secret("marker\n[marker]")
        self.send("PUT", f"{SHOP}/config?format=ini&pin=latest", f"password = {REFERENCE}\n".encode())
        self.await_refusal(self.node.get(SHOP)["updated_at"], "secret")
        self.assert_shows_no_value(client)
        variable = self.shell("nesoi run --app shop --env '' -- printenv PASSWORD").stdout
        self.assertEqual(variable, "marker\n[marker]\n")

    def test_templates_resolve_only_the_values_of_applications(self):
        self.node.put("/srv/shop/other", {"endpoints": {}, "note": REFERENCE})
        (self.folder / "t").write_text("{{app/shop/password}} {{#srv/shop}}{{attributes.note}}{{/srv/shop}} "
                                       + REFERENCE)
        (self.folder / "out").touch()
        (self.folder / "out").chmod(0o644)
        result = self.shell("nesoi run --template t=out -- cat out")
        self.assertEqual(result.stdout, f"{FIRST} nesoi-secret%28db%29 {REFERENCE}")
        self.assertIn("is ordinary text", result.stderr)
        self.assertIn("its mode lets all users read it", result.stderr)
        self.assertEqual(self.shell("nesoi render t --show-secrets").stdout, result.stdout)
        self.assertEqual(self.shell("nesoi render t").stdout, result.stdout.replace(FIRST, REFERENCE))
        self.allow("other")
        self.assertIn("/secrets/db", self.shell("nesoi render t --show-secrets", 1).stderr)

    def test_each_mode_starts_without_a_node(self):
        (self.folder / "t").write_text("{{app/shop/password}}")
        commands = ["--app shop=shop.json -- cat shop.json", "--app shop --env '' -- printenv PASSWORD",
                    "--app shop=other.json --env '' --fallback 60 -- printenv PASSWORD",
                    "--app shop=/dev/stdout -- true", "--template t=out --fallback 60 -- cat out"]
        for _ in range(2):
            for command in commands:
                self.assertIn(FIRST, self.shell(f"nesoi run {command}").stdout, command)
            self.node.kill()
        self.assertEqual(self.shell("grep -rlZ marker . | xargs -0 stat -c %a | sort -u").stdout, "600\n")

    def test_a_copy_without_the_values_is_not_used(self):
        self.shell("nesoi run --app shop --env '' -- true")
        copy, = (self.folder / "cache/nesoi/run").glob("shop-*")
        copy.write_text(json.dumps(self.node.get(SHOP)))  # As release 0.2.0 writes it
        self.node.kill()
        client = self.start("nesoi run --app shop --env '' -- true")
        client.await_output("The program starts when it has a configuration")

    def test_fallback_returns_to_the_earlier_value_after_a_restart(self):
        def start_and_stop():
            client = self.start("nesoi run --app shop --env '' --fallback 60 -- "
                                "sh -c 'printenv PASSWORD | grep first && exec sleep 600'")
            client.await_output(FIRST)
            client.stop()
            return client.output()
        start_and_stop()
        self.put_secret(SECOND)
        self.put_shop({"password": REFERENCE})
        self.assertIn("is refused: The program exited", start_and_stop())
        self.assertIn("is still refused", start_and_stop())
        self.node.kill()
        start_and_stop()


# In each file, @ stands for a reference. The key a must get the value, b must get it in "<…>", and z must stay.
FILES = {
    "json": ['{"a": "@", "b": "<@>", "z": "é"}', '{\r\n  "a": "@",\r\n  "b": "\\u003c@>",\r\n  "z": "é"\r\n}'],
    "yaml": ["a: @ # c\nb: <@>\nz: é\n", "{a: @, b: '<@>', z: é}", 'a: |-\n  @\nb: "<@>"\nz: é\n',
             "a: &a !!str @\r\nb: >-\r\n    <@>\r\n  # c\r\nz: é\r\n", "<<: {a: @}\nb:\n  <@>\nz: é"],
    "toml": ["a = \"@\" # c\nb = '<@>'\nz = 'é'\n", "a = '''@'''\r\nb = \"\"\"\r\n<@>\"\"\"\r\nz = 'é'\r\n"],
    "properties": ["a=@\nb : <@>\nz=\\u00e9\n", "a @\r\nb=<\\\r\n  @>\r\nz=\\u00e9"],
    "env": ["a='@' # c\nb=\"<@>\"\nz=é\n", "export a=@\nb='<'\"@>\"\nz=é"],
    "ini": ["[s]\na = @\nb: <@>\nz = é\n", "[s]\r\n  a=@\r\n  b=<@>\r\n  z=é"],
    "text": ["@\0<@>\0é"],
}
PIECES = [*"\"'\\`$#;:=,&*!|>%@-?~[]{}()/ ", *" \t\n\n", "\r\n", "\r", "\x01", "\x7f", "\x85", "\xa0", "\u2028",
          "\ufeff", "é", "€", "😀", ": ", " #", "\\n", "\\u0041", "${z}", "$(echo)", "'''", '"""', "\nz: 1", "\nz=1",
          "\n[s]", "\n---\n", "nesoi-secret(db0)"]
WHOLE_VALUES = ["0123", "1e3", "0x1F", "1:30", "2026-01-01", "true", "no", "null", "~", ".inf", "<<", "=", " ", "\n",
                "-----BEGIN KEY-----\nAAAA\nBB==\n-----END KEY-----\n", "x" * 65536]


def random_value(chance: random.Random) -> str:
    return "".join(chance.choice(PIECES if chance.random() < 0.5 else "abcXYZ019") for _ in range(chance.randint(1, 8)))


@needs("long")
class SecretFormats(DeliveryTest):
    """NESOI_SECRET_SEED allows other searches."""

    def read(self, name: str, data: bytes) -> object:
        if name == "env":
            script = f"set -a\n{data.decode()}\nexec /usr/bin/env -0 -u PWD"
            output = subprocess.check_output(["sh"], input=script.encode(), env={}, cwd=self.folder).decode()
            return dict(entry.split("=", 1) for entry in output.split("\0")[:-1])
        return {"json": json.loads, "yaml": lambda _: yaml.safe_load(data),
                "toml": lambda _: tomllib.loads(data.decode()),
                "ini": lambda _: {key: value for _, items in read_ini(data) for key, value in items},
                "text": lambda _: dict(zip("abz", data.decode().split("\0"), strict=True))}[name](data)

    def deliver(self, name: str, max_refused: float = 0) -> list[tuple[bytes, dict[str, str]]]:
        """Returns the files that were not refused, each with the values that it must have."""
        chance = random.Random(f"{os.environ.get('NESOI_SECRET_SEED', 1)} {name}")
        values = WHOLE_VALUES + [random_value(chance) for _ in range(100)]
        for number, value in enumerate(values):
            self.put_secret(value, f"db{number}")
            text = chance.choice(FILES[name]).replace("@", f"nesoi-secret(db{number})")
            self.send("PUT", f"/app/a{number}/config?format={name}", text.encode())
            (self.folder / f"a{number}").write_text("{}")
        options = " ".join(f"--app a{number}=a{number}" for number in range(len(values)))
        log = self.shell(f"nesoi run {options} -- true").stderr
        delivered = []
        for number, value in enumerate(values):
            if (data := (self.folder / f"a{number}").read_bytes()) == b"{}":
                self.assertIn(f"The secret db{number} cannot be written into the file. ", log)
            else:
                delivered.append((data, {"a": value, "b": f"<{value}>", "z": "é"}))
        self.assertLessEqual(1 - len(delivered) / len(values), max_refused, log)
        return delivered

    def check(self, name: str, max_refused: float = 0) -> None:
        for data, expected in self.deliver(name, max_refused):
            self.assertEqual(self.read(name, data), expected, data)

    def test_json_as_python_reads_it(self):
        self.check("json")

    @needs("yaml")
    def test_yaml_as_pyyaml_reads_it(self):
        self.check("yaml")

    def test_toml_as_tomllib_reads_it(self):
        self.check("toml")

    def test_env_as_a_shell_reads_it(self):
        self.check("env", 0.15)  # Carriage returns

    def test_ini_as_configparser_reads_it(self):
        self.check("ini", 0.6)  # It has no escapes, and half of all characters are special ones.

    def test_text_as_it_is(self):
        self.check("text")

    @needs("java")
    def test_properties_as_java_reads_them(self):
        delivered = self.deliver("properties")
        (self.folder / "Read.java").write_text(JAVA_READER)
        readings = subprocess.check_output(["java", self.folder / "Read.java"], text=True,
                                           input="".join(data.hex() + "\n" for data, _ in delivered)).splitlines()
        for (data, expected), reading in zip(delivered, readings, strict=True):
            entries = (f"{key}\0{value}".encode("utf-16-le") for key, value in expected.items())
            printed = "".join(str(memoryview(entry).cast("H").tolist()) for entry in entries)
            self.assertEqual(reading, f"{printed};{printed};", data)
