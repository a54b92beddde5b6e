// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The parts of the node's responses that the page uses. docs/reference/openapi.md describes them.

/**
 * @typedef {{token?: {name: string, subject?: string}, other_tokens?: string[], writable?: string[], page?: string}} Index
 * @typedef {{cluster: string, open: boolean, cut_off: boolean, stale?: boolean, members: {state: string}[],
 *   self: {address: string, version: string}}} Cluster
 * @typedef {{reason: string, summary: string}} Gap
 *
 * @typedef {{type: string, severity: string, path: string, since: string, summary: string, next_step: string,
 *   details: Record<string, string | number>}} StatusEntry
 * @typedef {{entries: StatusEntry[], related?: StatusEntry[], counts: Record<string, number>, incomplete: Gap[]}} Status
 *
 * @typedef {{state: string, status?: string, count: number, hosts: string[]}} InstanceGroup
 * @typedef {{count: number, entries: {path: string, instances: InstanceGroup[]}[]}} OverviewList
 * @typedef {{host: string, state: string, since: string, reason: string, labels: string[], out_of_service: boolean,
 *   conditions: Record<string, string>, applications: Record<string, {status: string, version?: string}>}} Instance
 * @typedef {{instances: Instance[], counts?: Record<string, number>, incomplete: Gap[], next?: string}} Instances
 * @typedef {{endpoints: Record<string, string>, master?: boolean}} Host
 * @typedef {{endpoint: string, failures?: number, last_delivery?: string | null, last_status?: string | number | null}} Hook
 *
 * @typedef {{path: string, format: string, encoding: string, text: string}} ConfigFile
 * @typedef {{etag: string, folder: boolean, masked: boolean, files: ConfigFile[], patches?: string}} Contents
 * @typedef {{lines: {text: string, place?: string, before?: string, after?: string}[], masked: boolean,
 *   warnings: string[], pins?: string[], restore?: boolean, id?: string, approval_refusal?: string,
 *   rejection_refusal?: string}} Differences
 * @typedef {{path: string, etag: string, replaces: string | null, event: string, by: string | null, updated_at: string,
 *   reason?: string, approved_by?: string[], keys?: string[], rollout?: {state: string}, reverted_at?: string,
 *   emergency?: true, revert?: true, untested?: true, overwritten?: true}} Version
 *
 * @typedef {{host: string, cause: string, detail?: string}} RolloutHost
 * @typedef {{version: string, state: string, client: string, reason?: string, approved_by?: string[], step: number,
 *   steps: string[][], bake: number, skipped: RolloutHost[], tolerated?: RolloutHost[], failure?: RolloutHost,
 *   proposal?: string, urgent?: true, metrics?: unknown[], waves?: {sites: {label: string, hosts: string[]}[]}}} Rollout
 * @typedef {{id: string, state: string, client: string, created_at: string, reason?: string, approvals: number,
 *   approved_by: string[], options: Record<string, string>, rejected_by?: string, detail?: string}} Proposal
 * @typedef {{version: string, phase: string, lost?: string[], awaited_service?: string}} Turns
 * @typedef {{step: number, name: string, limit: number, verdict: string, value?: number, problem?: string}} Reading
 */

export {};
