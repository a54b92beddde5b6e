// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The parts of the node's responses that the page uses. docs/reference/openapi.md describes them. Only the type checker
// reads this file.

export type Index = { token?: { name: string, subject?: string }, other_tokens?: string[], writable?: string[] };
export type Cluster = { cluster: string, open: boolean, cut_off: boolean, stale?: boolean, members: { state: string }[],
  self: { address: string } };
export type Gap = { reason: string, summary: string };

export type StatusEntry = { type: string, severity: string, path: string, since: string, summary: string,
  next_step: string, details: Record<string, string | number> };
export type Status = { entries: StatusEntry[], counts: Record<string, number>, incomplete: Gap[] };

export type InstanceGroup = { state: string, status?: string, count: number, hosts: string[] };
export type OverviewList = { count: number, entries: { path: string, instances: InstanceGroup[] }[] };
export type Instance = { host: string, state: string, since: string, reason: string, labels: string[],
  out_of_service: boolean, conditions: Record<string, string>,
  applications: Record<string, { status: string, version?: string }> };
export type Instances = { instances: Instance[], counts?: Record<string, number>, incomplete: Gap[], next?: string };
export type Host = { endpoints: Record<string, string>, master?: boolean };
export type Hook = { endpoint: string, failures?: number, last_delivery?: string | null,
  last_status?: string | number | null };

export type ConfigFile = { path: string, format: string, encoding: string, text: string };
export type Contents = { etag: string, folder: boolean, masked: boolean, files: ConfigFile[], patches?: string };
export type Differences = { lines: { text: string, place?: string, before?: string, after?: string }[], masked: boolean,
  warnings: string[], pins?: string[], restore?: boolean, id?: string, approval_refusal?: string,
  rejection_refusal?: string };
export type Version = { path: string, etag: string, replaces: string | null, event: string, by: string | null,
  updated_at: string, reason?: string, approved_by?: string[], keys?: string[], rollout?: { state: string },
  reverted_at?: string, emergency?: true, revert?: true, untested?: true, overwritten?: true };

export type RolloutHost = { host: string, cause: string, detail?: string };
export type Rollout = { version: string, base_tag: string, state: string, client: string, reason?: string,
  approved_by?: string[], step: number, steps: string[][], bake: number, skipped: RolloutHost[],
  tolerated?: RolloutHost[], failure?: RolloutHost, proposal?: string, urgent?: true, metrics?: unknown[],
  waves?: { sites: { label: string, hosts: string[] }[] } };
export type Proposal = { id: string, state: string, client: string, created_at: string, reason?: string,
  approvals: number, approved_by: string[], options: Record<string, string>, rejected_by?: string, detail?: string };
export type Turns = { version: string, phase: string, lost?: string[], awaited_service?: string };
export type Reading = { step: number, name: string, limit: number, verdict: string, value?: number, problem?: string };
