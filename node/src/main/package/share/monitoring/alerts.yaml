# Alert rules for Covey. They expect one job for the masters of each cluster, with a name that starts
# with "covey". Only the active master exports the cluster's metrics, so the rules drop the label
# "instance": an alert then survives a change of master. See docs/monitoring.md.
groups:
  - name: covey-cluster
    rules:
      - alert: CoveyFault
        expr: max without (instance) (covey_condition{impact="fault", planned="false"})
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.kind }} {{ $labels.name }} has the fault {{ $labels.type }}."
          description: "Run 'covey status' for the cause and the remedy."
      - alert: CoveyMasterDown
        expr: up{job=~"covey.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          description: "Run 'covey doctor' there. If the master runs, check the token, the certificate and the console's networks."
      - alert: CoveyNoActiveMaster
        expr: max by (job) (covey_master_active * covey_master_has_quorum) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No master that Prometheus reaches is active and has a quorum."
          description: "Workers keep serving, but nothing can change or be repaired. Run 'covey doctor' on any node."
      - alert: CoveyAllMastersDown
        expr: max by (job) (up{job=~"covey.*"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape any master."
          description: "All other alerts of this cluster are silent meanwhile. Run 'covey doctor' on any node."
      - alert: CoveyQuorumAtRisk
        expr: |
          max without (instance) (covey_quorum_tolerated_failures == 0
            and covey_quorum_reachable_voters < covey_quorum_voters)
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The loss of one more voter stops all changes."
          description: "Run 'covey masters', then repair or replace the voter that is missing."
      - alert: CoveyFrequentElections
        expr: max by (job) (changes(covey_store_term[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "The masters keep electing a leader."
          description: "Run 'covey doctor' on each master to find a slow disk, a busy machine or a bad link."
      - alert: CoveyDatabaseFilling
        expr: max by (job) (covey_store_used_bytes / covey_store_limit_bytes) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The database is more than 80 % full."
          description: "At 100 % it refuses new data. Delete what you do not need, or give the smallest master more memory."
      - alert: CoveyApiErrors
        expr: |
          sum by (job) (rate(covey_http_requests_total{code="5xx"}[5m]))
            / sum by (job) (rate(covey_http_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5 % of the requests to the masters fail."
          description: "Read the masters' logs."
      - alert: CoveyCertificateExpiring
        expr: |
          max without (instance) (covey_certificate_expiry_timestamp_seconds{use!="node"})
            - time() < 4 * 86400
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.use }} certificate {{ $labels.name }} expires within four days."
          description: "Its renewal has failed, or you must provide a new one. See 'covey cert list' and 'covey operations'."
      - alert: CoveyNodeCertificateNotRenewed
        expr: |
          max without (instance) (covey_certificate_expiry_timestamp_seconds{use="node"}) - time() < 3 * 3600
            unless on (job, name) label_replace(covey_node_state{state="Lost"} == 1, "name", "$1", "node", "(.*)")
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.name }} has not renewed its certificate, which lasts a day."
          description: "Run 'covey doctor' there."
      - alert: CoveyAuthorityExpiring
        expr: |
          max without (instance) (covey_certificate_expiry_timestamp_seconds{use="authority"})
            - time() < 60 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The cluster's certificate authority expires within 60 days."
          description: "See 'covey cert rotate --help'."
      - alert: CoveyBackupFailing
        expr: max without (instance) (covey_backup_failed + covey_backup_overdue) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Backups of the cluster fail or are overdue."
          description: "See 'covey backup list'."
      - alert: CoveyNotificationsFailing
        expr: max without (instance) (covey_notification_failures) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Covey cannot deliver to its channel {{ $labels.channel }}."
          description: "'covey events' says why."
  - name: covey-nodes
    rules:
      - alert: CoveyNodeLost
        expr: max without (instance) (covey_node_state{state="Lost"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is lost."
          description: "Run 'covey doctor' there, or remove it with 'covey node remove'."
      - alert: CoveyNodeDiskFilling
        expr: max without (instance) (covey_node_disk_used_bytes / covey_node_disk_size_bytes) > 0.9
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The disk of node {{ $labels.node }} is more than 90 % full."
          description: "Free some space there."
      - alert: CoveyNodeProblem
        expr: max without (instance) (covey_node_problem{cause=~"cpu_starved|disk_slow|disk_full"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} reports {{ $labels.cause }}."
          description: "Run 'covey doctor' there."
      - alert: CoveyNodeClockWrong
        expr: max without (instance) (abs(covey_node_clock_offset_seconds)) > 30
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The clock of node {{ $labels.node }} is off by more than 30 seconds."
          description: "Synchronize it, for example with chrony."
      - alert: CoveyLinkDown
        expr: min without (instance, node) (covey_node_link_up) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} to master {{ $labels.master }} is down."
          description: "See 'covey links'."
  - name: covey-vpn
    rules:
      - alert: CoveyRouteDown
        expr: max without (instance) (covey_route_live_inbounds == 0 and covey_route_inbounds > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Route {{ $labels.route }} has no inbound that works."
          description: "Its users cannot connect. See 'covey inbound list'."
      - alert: CoveyInboundDown
        expr: max without (instance) (covey_inbound_state{state=~"Failed|Unavailable"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Inbound {{ $labels.inbound }} on node {{ $labels.node }} is {{ $labels.state }}."
          description: "'covey inbound list' says why."
  - name: covey-instances
    rules:
      - alert: CoveyInstanceDown
        expr: max without (instance, node, state) (covey_instance_state{state=~"Pending|Failed|Unreachable"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Instance {{ $labels.name }} does not run."
          description: "'covey instance list' says why."
      - alert: CoveyReplicationLate
        expr: |
          time() - max without (instance) (covey_volume_replica_timestamp_seconds)
            > 3 * max without (instance) (covey_volume_replication_interval_seconds)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The replica of volume {{ $labels.name }} has missed three replications."
          description: "'covey volume list' says why."
      - alert: CoveyInstanceBackupFailing
        expr: max without (instance) (covey_backup_repository_failed) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The last {{ $labels.action }} in repository {{ $labels.name }} failed."
          description: "See 'covey operations'."
      - alert: CoveyElasticClusterDown
        expr: |
          max without (instance) (covey_elastic_healthy_instances == 0
            and covey_elastic_desired_instances > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Elastic cluster {{ $labels.name }} has no healthy instance."
          description: "'covey cluster show' says why."
      - alert: CoveyElasticClusterAtMax
        expr: |
          max without (instance) (covey_elastic_load_ratio > 0.9
            and covey_elastic_desired_instances >= covey_elastic_max_instances)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Elastic cluster {{ $labels.name }} is busy and cannot grow."
          description: "Raise its maximum size, or give it a larger flavor."
      - alert: CoveyLoadBalancerErrors
        expr: |
          sum by (job, name) (rate(covey_load_balancer_errors_total[5m]))
            / sum by (job, name) (rate(covey_load_balancer_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5 % of the requests to {{ $labels.name }} fail."
          description: "Read the logs of its instances."
