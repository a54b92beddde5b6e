# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""A restore never lists a host whose ttl has passed."""

import contextlib
import json
import sqlite3

from support.patience import eventually
from support.transfers import TransferTest


class ExpiredHosts(TransferTest):
    def test_hosts_without_keep_alives_stay_expired_until_their_next_heartbeat(self) -> None:
        old, backup = self.start_with_key(), self.folder / "backup.db"
        for name, fields in ("new", {}), ("explained", {"Nesoi-Reason": "a move"}), ("refreshed", {}):
            host = json.dumps({"name": name, "endpoints": {}, "ttl": 2})
            self.send(201, old, "PUT", f"/srv/web/{name}", host, fields)
        old.put("/srv/web/refreshed", {"endpoints": {}, "ttl": 2})
        eventually("the hosts expire", lambda: not old.alive_hosts("web"))
        with contextlib.closing(sqlite3.connect(f"file:{old.data_file}?mode=ro", uri=True)) as file:
            file.execute("VACUUM INTO ?", [str(backup)])

        new = self.start_with_key()
        self.assertEqual(set(self.send(200, new, "POST", "/restore", backup.read_bytes()).json().values()), {"expired"})
        self.assertEqual(new.alive_hosts("web"), [])
        new.kill()
        new.start()
        self.assertEqual(new.alive_hosts("web"), [])
        self.assertEqual(new.get("/srv/web"), old.get("/srv/web"))
        self.assertEqual(new.get("/srv/web/explained/history")[0]["reason"], "a move")
        new.put("/srv/web/new", {"endpoints": {}, "ttl": 600})
        self.assertEqual(new.alive_hosts("web"), ["new"])
