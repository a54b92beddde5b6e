# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The rules by which scripts/lint checks docs/openapi.json. Each warning is an error.
extends:
  - recommended-strict
rules:
  # /srv/{name}/web-hooks/{hook} and /srv/{name}/{host}/history do not overlap: no host has the name web-hooks.
  no-ambiguous-paths: off
  operation-2xx-response: off # POST /cluster/catch-up only refuses.
