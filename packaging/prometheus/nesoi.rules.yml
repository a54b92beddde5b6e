# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Alerts for the nodes of Nesoi. Scrape each cluster in a job whose name begins with "nesoid". If several clusters share
# a job, give their targets the label "cluster". docs/operating/production.md has an example.

groups:
  - name: nesoi-cluster
    rules:
      - alert: NesoiNotScraped
        expr: absent(up{job=~"nesoid.*"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Prometheus scrapes no node of Nesoi.
          description: Add the nodes to a job whose name begins with nesoid.

      - alert: NesoiNodeDown
        expr: up{job=~"nesoid.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not respond."
          description: Start the node, and read its log. If it runs, check the network and the token of Prometheus.

      - alert: NesoiMemberDead
        expr: max by (job, cluster) (nesoi_cluster_members{state="dead"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Dead nodes in {{ $labels.job }}: {{ $value }}."
          description: Find them with nesoi members. Start them, or remove them with nesoi members --remove ID.

      - alert: NesoiNodeCutOff
        expr: nesoi_cluster_cut_off == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees no majority, and may serve stale data."
          description: Check the other nodes, the network, the seeds and the cluster key.

      - alert: NesoiNoLeader
        expr: nesoi_cluster_has_leader == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader, so web-hooks and rollouts wait."
          description: Check /readyz and --priority of the nodes. At least one must be able to lead.

      - alert: NesoiSeveralLeaders
        expr: sum by (job, cluster) (nesoi_cluster_is_leader) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The nodes of {{ $labels.job }} form {{ $value }} clusters."
          description: Check the network, the seeds and the cluster key. If this is intended, give each cluster a job.

      - alert: NesoiNodeBehind
        expr: nesoi_cluster_compared_seconds > 60 and ignoring (state) nesoi_cluster_members{state="alive"} > 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot compare its data with the other nodes, and may lack changes."
          description: Read its log. Allow TCP between the nodes, and check its disk.

      - alert: NesoiClockWrong
        expr: abs(nesoi_cluster_clock_offset_seconds) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster's time by {{ $value | humanizeDuration }}."
          description: Run NTP or chrony on all machines.

  - name: nesoi-storage
    rules:
      - alert: NesoiDiskRefusesWrites
        expr: nesoi_storage_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its data file, and serves stale data."
          description: Its /readyz and its log say what to do.

      - alert: NesoiDataFileDamaged
        expr: max by (job, cluster) (nesoi_status_entries{type="node-file-damaged"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nodes with a damaged data file in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of these nodes before you stop them.

      # An upgrade needs room for a copy of the data file.
      - alert: NesoiDiskAlmostFull
        expr: nesoi_disk_free_bytes < nesoi_log_file_bytes + 256 * 1024 * 1024
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left."
          description: Free some space, or enlarge the disk.

      - alert: NesoiStorageAlmostFull
        expr: nesoi_store_used_ratio > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of --max-storage."
          description: See who uses it in nesoi_store_client_bytes. Delete resources, or raise the limit on all nodes.

      - alert: NesoiMemoryAlmostFull
        expr: nesoi_memory_used_ratio > 0.6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory."
          description: It refuses new data from 70% of a hard limit on. Delete resources, or give all nodes more memory.

      - alert: NesoiSecretsKeyMissing
        expr: nesoi_secret_versions_without_key > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot decrypt some versions of secrets."
          description: Run nesoi secret keys, and add the missing key to the --secrets-key-file of this node.

      - alert: NesoiSecretNotErased
        expr: nesoi_secret_erasure_pending == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot erase a destroyed secret."
          description: Stop the program that keeps reading its data file, or free some space on its disk.

      - alert: NesoiBackupTooOld
        expr: nesoi_backup_age_seconds > 2 * nesoi_backup_interval_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The backups of {{ $labels.instance }} fail or hang."
          description: Read its log. Check the space and the permissions of --backup-dir.

      - alert: NesoiNoBackups
        expr: count by (job, cluster) (nesoi_build_info) unless count by (job, cluster) (nesoi_backup_age_seconds)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No node of {{ $labels.job }} makes backups."
          description: Set --backup-dir on at least two nodes.

  - name: nesoi-clients
    rules:
      - alert: NesoiConnectionsRefused
        expr: increase(nesoi_http_refused_total{reason="too_many_connections"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has too many connections, and refuses clients."
          description: Raise --max-connections and the limit on open files, or add nodes.

      - alert: NesoiWebHooksFailing
        expr: nesoi_hook_oldest_waiting_seconds > 300 or nesoi_hooks_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot deliver the notifications of a web-hook."
          description: Its log names the web-hook. Fix the receiver, or delete the web-hook.

      # Only the leader counts, because a node that is behind also lacks heartbeats.
      - alert: NesoiHostsExpired
        expr: max by (job, cluster) (nesoi_hosts_expired and nesoi_cluster_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Expired hosts in {{ $labels.job }}: {{ $value }}."
          description: Find them with nesoi get /srv/NAME or the console. Start these instances, or delete their hosts.

  # These count the entries in the leader's GET /status. The rules above cover the other types. They also work for a node
  # that cannot reach the leader, or runs an older release.
  - name: nesoi-status
    rules:
      - alert: NesoiFloorHolding
        expr: max by (job, cluster) (nesoi_status_entries{type="floor-holding"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Services below their floor in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Repair the heartbeats within a day, or delete the hosts that are gone.

      - alert: NesoiHostsMissing
        expr: max by (job, cluster) (nesoi_status_entries{type="hosts-missing"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Services whose hosts have not returned after a restore in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Issue the tokens again that are newer than the backup.

      - alert: NesoiServiceDown
        expr: max by (job, cluster) (nesoi_status_entries{type="service-down"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Services without a usable host in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. It names the cause if the nodes know it.

      - alert: NesoiCertificateExpired
        expr: max by (job, cluster) (nesoi_status_entries{type="certificate-expired"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Expired certificates in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Replace the files of --tls-cert and --tls-key.

      - alert: NesoiServiceUnhealthy
        expr: max by (job, cluster) (nesoi_status_entries{type="service-unhealthy"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Services without a healthy instance in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. It says why the health checks fail.

      - alert: NesoiSecretDestroyed
        expr: max by (job, cluster) (nesoi_status_entries{type="secret-destroyed"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Applications with a destroyed secret in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Rotate the secret before an instance restarts.

      - alert: NesoiTokenRefused
        expr: max by (job, cluster) (nesoi_status_entries{type="token-refused"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Services whose tokens are refused in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Extend or replace the tokens of their instances.

      - alert: NesoiInstancesUnhealthy
        expr: max by (job, cluster) (nesoi_status_entries{type="instances-unhealthy"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Services with unhealthy instances in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. It says why the health checks fail.

      - alert: NesoiApplicationDeleted
        expr: max by (job, cluster) (nesoi_status_entries{type="application-deleted"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Deleted applications with live instances in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Undo the deletion, or stop the instances.

      - alert: NesoiVersionReverted
        expr: max by (job, cluster) (nesoi_status_entries{type="version-reverted"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Changes that were reverted automatically in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Correct your own files, and acknowledge the warning.

      - alert: NesoiRevertBlocked
        expr: max by (job, cluster) (nesoi_status_entries{type="revert-blocked"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Refused changes that cannot be reverted in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. New instances may fail until a good version is stored.

      - alert: NesoiProposalFailed
        expr: max by (job, cluster) (nesoi_status_entries{type="proposal-failed"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Proposals that could not start in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Fix the cause, and propose the change again.

      - alert: NesoiPolicyDeleted
        expr: max by (job, cluster) (nesoi_status_entries{type="policy-deleted"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Recently deleted policies in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Undo the deletion unless it was intended.

      - alert: NesoiIssuerKeysMissing
        expr: max by (job, cluster) (nesoi_status_entries{type="issuer-keys-missing"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Nodes without the keys of an issuer in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of these nodes.

      - alert: NesoiDiskSlow
        expr: max by (job, cluster) (nesoi_status_entries{type="node-disk-slow"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Nodes with a slow disk in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Check these disks and what else uses them.

      - alert: NesoiNameShared
        expr: max by (job, cluster) (nesoi_status_entries{type="name-shared"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services whose instances share a name in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Give each instance its own name.

      - alert: NesoiReloadFailing
        expr: max by (job, cluster) (nesoi_status_entries{type="reload-failing"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services whose reloads keep failing in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of their instances.

      - alert: NesoiTemplateFailing
        expr: max by (job, cluster) (nesoi_status_entries{type="template-failing"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services that cannot render a template in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of their instances.

      - alert: NesoiFileEdited
        expr: max by (job, cluster) (nesoi_status_entries{type="file-edited"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services with an edited or deleted file in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. The next reload or restart discards the edit, so store it in Nesoi, or use --keep-edits. Delete an edited file that has left a folder.

      - alert: NesoiHealthFlapping
        expr: max by (job, cluster) (nesoi_status_entries{type="health-flapping"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services with flapping health checks in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of their instances.

      - alert: NesoiInstancesWaiting
        expr: max by (job, cluster) (nesoi_status_entries{type="instances-waiting"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services that wait for an application in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. It names the application and the cause.

      - alert: NesoiMasterLost
        expr: max by (job, cluster) (nesoi_status_entries{type="master-lost"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Services that have lost their master in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Bring the master back, or make another host the master.

      - alert: NesoiServiceGone
        expr: max by (job, cluster) (nesoi_status_entries{type="service-gone"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Services that have lost their last instance in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of their instances.

      - alert: NesoiPatchIgnored
        expr: max by (job, cluster) (nesoi_status_entries{type="patch-ignored"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Applications whose instances ignore a patch in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Upgrade nesoi on these hosts.

      - alert: NesoiVersionRefused
        expr: max by (job, cluster) (nesoi_status_entries{type="version-refused"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Applications with a refused version in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Fix the configuration, or undo the change.

      - alert: NesoiVersionOutdated
        expr: max by (job, cluster) (nesoi_status_entries{type="version-outdated"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Applications with outdated instances in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Read the logs of these instances.

      - alert: NesoiVersionKept
        expr: max by (job, cluster) (nesoi_status_entries{type="version-kept"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Applications whose instances keep a lost version in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Roll out the changes that the backup lacks.

      - alert: NesoiRolledBack
        expr: max by (job, cluster) (nesoi_status_entries{type="rollout-rolled-back"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Changes that were rolled back in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Fix the change, and roll it out again.

      # The second part finds a bypass between the start of a node and its first scrape.
      - alert: NesoiPolicyBypassed
        expr: max by (job, cluster, kind) (increase(nesoi_policy_bypasses_total[1h]) > 0 or (nesoi_policy_bypasses_total > 0 and ignoring (kind) nesoi_uptime_seconds < 3600))
        labels: {severity: warning}
        annotations:
          summary: "A policy in {{ $labels.job }} was bypassed in the last hour: {{ $labels.kind }}."
          description: Review it with nesoi history / and nesoi rollouts.

      - alert: NesoiBackupRestored
        expr: max by (job, cluster) (nesoi_status_entries{type="backup-restored"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Restores that may have brought back tokens or secrets in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Revoke or destroy them again, and run nesoi acknowledge /cluster.

      - alert: NesoiEmergencyWrite
        expr: max by (job, cluster) (nesoi_status_entries{type="emergency-write"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Recent emergency writes in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Review them with nesoi history.

      - alert: NesoiStoredUntested
        expr: max by (job, cluster) (nesoi_status_entries{type="stored-untested"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Changes that were stored untested in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Check the instances, and review the changes with nesoi history.

      - alert: NesoiTokenExpiring
        expr: max by (job, cluster) (nesoi_status_entries{type="token-expiring"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Tokens that expire soon in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Give them a later expiry, or revoke them.

      - alert: NesoiCertificateExpiring
        expr: max by (job, cluster) (nesoi_status_entries{type="certificate-expiring"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Certificates that expire soon in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Replace the files of --tls-cert and --tls-key.

      - alert: NesoiLinkBroken
        expr: max by (job, cluster) (nesoi_status_entries{type="link-broken"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Clusters with broken links between nodes in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Check the network and the firewalls between the nodes that it names.

      - alert: NesoiVoterAbsent
        expr: max by (job, cluster) (nesoi_status_entries{type="voter-absent"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Absent voters in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Start the voters, or hand their votes over with nesoi voters set.

      - alert: NesoiVotersIncomplete
        expr: max by (job, cluster) (nesoi_status_entries{type="voters-incomplete"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Incomplete lists of voters in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Start the missing nodes, and run nesoi voters set.

      - alert: NesoiMixedReleases
        expr: max by (job, cluster) (nesoi_status_entries{type="mixed-releases"} and ignoring (type, severity) nesoi_cluster_is_leader == 1) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Unfinished upgrades in {{ $labels.job }}: {{ $value }}."
          description: Run nesoi status. Upgrade the older nodes.
