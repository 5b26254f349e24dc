# Alerts for Rondo; see docs/operate/monitoring.md. One trouble raises one alert: a rule is silent ("unless") where another
# one names the cause.
groups:
  - name: rondo
    rules:
      - record: rondo:disk_full
        expr: rondo_disk_free_bytes < rondo_disk_reserve_bytes + 32 * 2^20
      # Daemons that are down have no series but this one, so the rules below see nothing of a role that is all down.
      - record: rondo:all_down
        expr: max by (cluster, job) (up{job=~"rondo-(zookeeper|jobmaster|storage|minicluster)"}) == 0
      - record: rondo:no_quorum
        expr: max by (cluster) (rondo_zookeeper_serving) == 0
      - record: rondo:no_leader
        expr: max by (cluster, role) (rondo_leader) == 0
      - record: rondo:silent_node
        expr: max by (cluster, node, host) (rondo_store_node_reporting) == 0
      - record: rondo:clock_ahead_seconds
        expr: rondo_time_seconds - timestamp(rondo_time_seconds)

      - alert: RondoAllDown
        expr: rondo:all_down
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No daemon of {{ $labels.job }} answers Prometheus, so probably no job goes on."
          description: >-
            Read the ends of their logs, and start them. If they run, Prometheus' page of targets shows the error.

      - alert: RondoZooKeeperNoQuorum
        expr: rondo:no_quorum
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "ZooKeeper has no majority, so no job goes on and no file can be opened."
          description: >-
            Start the ZooKeeper servers that are down, and check their disks and the network between them. All other
            daemons come back by themselves.

      - alert: RondoNoLeader
        expr: rondo:no_leader unless on (cluster) (rondo:no_quorum or rondo:all_down)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nobody leads the role {{ $labels.role }}."
          description: >-
            Ask /health of the masters (jobmaster) or storage nodes (namespace) whether they reach ZooKeeper. If they
            do, their logs say why they cannot recover the journal.

      - alert: RondoStorageNodeLost
        expr: rondo:silent_node
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The storage node {{ $labels.node }} on {{ $labels.host }} does not report."
          description: >-
            Start it, or check its network. Its chunks are copied to other nodes after rondo.dead-after. If it is gone
            for good, run bin/ring remove {{ $labels.node }} and take it out of prometheus.yml.

      - alert: RondoDaemonDown
        expr: |
          up{job=~"rondo-.+"} == 0
          unless on (cluster, job) rondo:all_down
          unless on (cluster, job) (
            count by (cluster, job) (up{job="rondo-storage"} == 0)
            <= on (cluster) group_left count by (cluster) (rondo:silent_node)
          )
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} does not answer Prometheus."
          description: >-
            Read the end of its log, and start it. If it runs, Prometheus' page of targets shows the error, such as an
            expired certificate.

      - alert: RondoDaemonUnhealthy
        expr: |
          rondo_healthy == 0
          unless on (cluster) (rondo:no_leader or rondo:all_down)
          unless on (cluster, job) (rondo_healthy{job="rondo-storage"} and on (cluster) rondo:silent_node)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} runs, but cannot do its work."
          description: >-
            Its /health gives the reason, and its log the details.

      - alert: RondoDaemonHangs
        expr: rondo_unread_parts > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read some of its own metrics."
          description: >-
            A disk hangs or is gone, or a leader is overloaded. Look at dmesg and the log of the daemon.

      - alert: RondoDiskFull
        expr: rondo:disk_full
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.directory }} at {{ $labels.instance }} is full."
          description: >-
            Make room. For a storage node, delete files, the trash or snapshots (bin/ring snapshots), add a node, or
            give this one less with bin/ring weight.

      - alert: RondoDiskAlmostFull
        expr: rondo_disk_free_bytes / rondo_disk_size_bytes < 0.1 unless rondo:disk_full
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.directory }} at {{ $labels.instance }} has {{ $value | humanizePercentage }} free."
          description: >-
            Make room, or add disks or nodes.

      - alert: RondoVolumeFailed
        expr: rondo_volumes_healthy_ratio < 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A disk of the storage node at {{ $labels.instance }} has failed."
          description: >-
            bin/ring status names it. Replace it, and restart the node.

      - alert: RondoRepairStuck
        expr: |
          rondo_chunks_missing > 0 and increase(rondo_repair_chunks_total[10m]) == 0
          unless on (instance) rondo:disk_full
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} replicas, and copies none."
          description: >-
            Check bin/ring status, and that the node reaches the data ports of the others.

      - alert: RondoChunksDamaged
        expr: rondo_chunks_damaged > 0 unless on (cluster) rondo_store_chunks_lost > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} damaged replicas that it has not mended."
          description: >-
            Check its disks with dmesg, that they have room, and that the other storage nodes run.

      - alert: RondoChunksLost
        expr: rondo_store_chunks_lost > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No storage node has a whole replica of {{ $value }} chunks."
          description: >-
            Start the storage nodes that are down. If none is, bin/ring fsck names the files to write again or delete.

      - alert: RondoNamespaceCopyLags
        expr: |
          rondo_namespace_copy_lag_seconds > 10
          unless on (instance) (rondo:disk_full or rondo_healthy == 0)
          unless on (cluster) (rondo:no_leader or rondo_store_journal_lost == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The copy of the namespace at {{ $labels.instance }} is {{ $value | humanizeDuration }} behind."
          description: >-
            The namespace leader's log has the reason. If all copies lag, losing ZooKeeper's data loses the later changes.

      - alert: RondoClockWrong
        expr: |
          abs(
            rondo:clock_ahead_seconds
            - on (cluster) group_left quantile by (cluster) (0.5, rondo:clock_ahead_seconds)
          ) > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock at {{ $labels.instance }} differs from the others by {{ $value | humanizeDuration }}."
          description: >-
            Run NTP on that host (timedatectl set-ntp true). From some minutes on, tokens for chunks are refused.

      - alert: RondoPortFlooded
        expr: rate(rondo_stranger_connections_total[1m]) > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The daemon at {{ $labels.instance }} gets {{ $value | humanize }} connections a second from strangers."
          description: >-
            Find their address in its log or with ss -tn, and block it. Other callers are still served.

      - alert: RondoNoWorkers
        expr: sum by (cluster) (rondo_slots{state="active"}) == 0 and sum by (cluster) (rondo_tasks_pending) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Tasks wait, and no worker takes any."
          description: >-
            bin/jobs workers shows whether they are drained or gone. Start some.

      - alert: RondoLeaderFlapping
        expr: sum by (cluster, role) (increase(rondo_elections_total[15m])) > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The leader of {{ $labels.role }} keeps changing."
          description: >-
            Look for long garbage collections and a slow ZooKeeper. Raise RONDO_HEAP_MB or rondo.session-timeout.

      - alert: RondoJournalSlow
        expr: rate(rondo_journal_append_seconds_sum[5m]) / rate(rondo_journal_append_seconds_count[5m]) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A write to the journal of {{ $labels.role }} takes {{ $value | humanizeDuration }}."
          description: >-
            Give the ZooKeeper servers disks that workers and storage nodes do not use: ZOOKEEPER_DATA in
            /etc/rondo/environment.

      - alert: RondoSnapshotsFail
        expr: |
          increase(rondo_journal_failed_snapshots_total[10m]) > 0
          and increase(rondo_journal_snapshot_seconds_count[10m]) == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The leader of {{ $labels.role }} cannot store snapshots, so its journal will fill."
          description: >-
            Its log has the reason. Usually too few storage nodes take chunks.

      - alert: RondoJournalLost
        expr: rondo_store_journal_lost == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "ZooKeeper's data is lost or an older copy, so the store refuses changes."
          description: >-
            Put the latest data back, or run bin/ring restore, as docs/operate/backup.md says.

      - alert: RondoMemoryShort
        expr: sum by (cluster, job, instance) (rate(jvm_gc_collection_seconds_sum{job=~"rondo-.+"}[5m])) > 0.3
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection."
          description: >-
            Restart it with a larger RONDO_HEAP_MB.

      - alert: RondoCertificateExpires
        expr: rondo_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate at {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          description: >-
            Run bin/secrets renew, and copy the bundle to the host.
