# For "promtool test rules". In each case all is well for 30 minutes, and then it is not.
rule_files: [../../../../../node/src/main/package/share/monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - series: 'covey_condition{job="covey",instance="a",type="service_down",impact="fault",planned="false",kind="cluster",name="shop"}'
        values: _x30 1+0x29
    alert_rule_test:
      - {alertname: CoveyFault, eval_time: 29m}
      - alertname: CoveyFault
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical, type: service_down, impact: fault, planned: "false", kind: cluster, name: shop}
            exp_annotations:
              summary: "cluster shop has the fault service_down."
              description: "Run 'covey status' for the cause and the remedy."
  - interval: 1m
    input_series:
      - series: 'up{job="covey",instance="a"}'
        values: 1+0x29 0+0x29
    alert_rule_test:
      - {alertname: CoveyMasterDown, eval_time: 29m}
      - alertname: CoveyMasterDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, instance: a}
            exp_annotations:
              summary: "Prometheus cannot scrape a."
              description: "Run 'covey doctor' there. If the master runs, check the token, the certificate and the console's networks."
  - interval: 1m
    input_series:
      - series: 'covey_master_active{job="covey",instance="a"}'
        values: 1+0x29 1+0x29
      - series: 'covey_master_has_quorum{job="covey",instance="a"}'
        values: 1+0x29 0+0x29
    alert_rule_test:
      - {alertname: CoveyNoActiveMaster, eval_time: 29m}
      - alertname: CoveyNoActiveMaster
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical}
            exp_annotations:
              summary: "No master that Prometheus reaches is active and has a quorum."
              description: "Workers keep serving, but nothing can change or be repaired. Run 'covey doctor' on any node."
  - interval: 1m
    input_series:
      - series: 'up{job="covey",instance="a"}'
        values: 1+0x29 0+0x29
    alert_rule_test:
      - {alertname: CoveyAllMastersDown, eval_time: 29m}
      - alertname: CoveyAllMastersDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical}
            exp_annotations:
              summary: "Prometheus cannot scrape any master."
              description: "All other alerts of this cluster are silent meanwhile. Run 'covey doctor' on any node."
  - interval: 1m
    input_series:
      - series: 'covey_quorum_tolerated_failures{job="covey",instance="a"}'
        values: 0+0x29 0+0x29
      - series: 'covey_quorum_reachable_voters{job="covey",instance="a"}'
        values: 1+0x29 2+0x29
      - series: 'covey_quorum_voters{job="covey",instance="a"}'
        values: 1+0x29 3+0x29
    alert_rule_test:
      - {alertname: CoveyQuorumAtRisk, eval_time: 29m}
      - alertname: CoveyQuorumAtRisk
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical}
            exp_annotations:
              summary: "The loss of one more voter stops all changes."
              description: "Run 'covey masters', then repair or replace the voter that is missing."
  - interval: 1m
    input_series:
      - series: 'covey_store_term{job="covey",instance="a"}'
        values: 1+0x29 2+1x29
    alert_rule_test:
      - {alertname: CoveyFrequentElections, eval_time: 29m}
      - alertname: CoveyFrequentElections
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning}
            exp_annotations:
              summary: "The masters keep electing a leader."
              description: "Run 'covey doctor' on each master to find a slow disk, a busy machine or a bad link."
  - interval: 1m
    input_series:
      - series: 'covey_store_used_bytes{job="covey",instance="a"}'
        values: 79+0x29 81+0x29
      - series: 'covey_store_limit_bytes{job="covey",instance="a"}'
        values: 100+0x29 100+0x29
    alert_rule_test:
      - {alertname: CoveyDatabaseFilling, eval_time: 29m}
      - alertname: CoveyDatabaseFilling
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning}
            exp_annotations:
              summary: "The database is more than 80 % full."
              description: "At 100 % it refuses new data. Delete what you do not need, or give the smallest master more memory."
  - interval: 1m
    input_series:
      - series: 'covey_http_requests_total{job="covey",instance="a",code="2xx"}'
        values: 0+100x29 3000+100x29
      - series: 'covey_http_requests_total{job="covey",instance="a",code="5xx"}'
        values: 0+1x29 50+20x29
    alert_rule_test:
      - {alertname: CoveyApiErrors, eval_time: 29m}
      - alertname: CoveyApiErrors
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning}
            exp_annotations:
              summary: "More than 5 % of the requests to the masters fail."
              description: "Read the masters' logs."
  - interval: 1m
    input_series:
      - series: 'covey_certificate_expiry_timestamp_seconds{job="covey",instance="a",use="domain",name="shop"}'
        values: 400000+0x29 300000+0x29
    alert_rule_test:
      - {alertname: CoveyCertificateExpiring, eval_time: 29m}
      - alertname: CoveyCertificateExpiring
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical, use: domain, name: shop}
            exp_annotations:
              summary: "The domain certificate shop expires within four days."
              description: "Its renewal has failed, or you must provide a new one. See 'covey cert list' and 'covey operations'."
  - interval: 1m
    input_series:
      - series: 'covey_certificate_expiry_timestamp_seconds{job="covey",instance="a",use="node",name="n"}'
        values: 40000+0x29 10000+0x29
      - series: 'covey_certificate_expiry_timestamp_seconds{job="covey",instance="a",use="node",name="lost"}'
        values: 0+0x29 0+0x29
      - series: 'covey_node_state{job="covey",instance="a",node="lost",state="Lost"}'
        values: 1+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyNodeCertificateNotRenewed, eval_time: 29m}
      - alertname: CoveyNodeCertificateNotRenewed
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, use: node, name: n}
            exp_annotations:
              summary: "Node n has not renewed its certificate, which lasts a day."
              description: "Run 'covey doctor' there."
  - interval: 1m
    input_series:
      - series: 'covey_certificate_expiry_timestamp_seconds{job="covey",instance="a",use="authority"}'
        values: 6000000+0x29 5000000+0x29
    alert_rule_test:
      - {alertname: CoveyAuthorityExpiring, eval_time: 29m}
      - alertname: CoveyAuthorityExpiring
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, use: authority}
            exp_annotations:
              summary: "The cluster's certificate authority expires within 60 days."
              description: "See 'covey cert rotate --help'."
  - interval: 1m
    input_series:
      - series: 'covey_backup_failed{job="covey",instance="a"}'
        values: 0+0x29 0+0x29
      - series: 'covey_backup_overdue{job="covey",instance="a"}'
        values: 0+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyBackupFailing, eval_time: 29m}
      - alertname: CoveyBackupFailing
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning}
            exp_annotations:
              summary: "Backups of the cluster fail or are overdue."
              description: "See 'covey backup list'."
  - interval: 1m
    input_series:
      - series: 'covey_notification_failures{job="covey",instance="a",channel="webhook"}'
        values: 0+0x29 2+0x29
    alert_rule_test:
      - {alertname: CoveyNotificationsFailing, eval_time: 29m}
      - alertname: CoveyNotificationsFailing
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, channel: webhook}
            exp_annotations:
              summary: "Covey cannot deliver to its channel webhook."
              description: "'covey events' says why."
  - interval: 1m
    input_series:
      - series: 'covey_node_state{job="covey",instance="a",node="n",state="Lost"}'
        values: 0+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyNodeLost, eval_time: 29m}
      - alertname: CoveyNodeLost
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, node: n, state: Lost}
            exp_annotations:
              summary: "Node n is lost."
              description: "Run 'covey doctor' there, or remove it with 'covey node remove'."
  - interval: 1m
    input_series:
      - series: 'covey_node_disk_used_bytes{job="covey",instance="a",node="n"}'
        values: 89+0x29 91+0x29
      - series: 'covey_node_disk_size_bytes{job="covey",instance="a",node="n"}'
        values: 100+0x29 100+0x29
    alert_rule_test:
      - {alertname: CoveyNodeDiskFilling, eval_time: 29m}
      - alertname: CoveyNodeDiskFilling
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, node: n}
            exp_annotations:
              summary: "The disk of node n is more than 90 % full."
              description: "Free some space there."
  - interval: 1m
    input_series:
      - series: 'covey_node_problem{job="covey",instance="a",node="n",cause="disk_slow"}'
        values: 0+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyNodeProblem, eval_time: 29m}
      - alertname: CoveyNodeProblem
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, node: n, cause: disk_slow}
            exp_annotations:
              summary: "Node n reports disk_slow."
              description: "Run 'covey doctor' there."
  - interval: 1m
    input_series:
      - series: 'covey_node_clock_offset_seconds{job="covey",instance="a",node="n"}'
        values: 2+0x29 -40+0x29
    alert_rule_test:
      - {alertname: CoveyNodeClockWrong, eval_time: 29m}
      - alertname: CoveyNodeClockWrong
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, node: n}
            exp_annotations:
              summary: "The clock of node n is off by more than 30 seconds."
              description: "Synchronize it, for example with chrony."
  - interval: 1m
    input_series:
      - series: 'covey_node_link_up{job="covey",instance="a",node="n",master="m",link="1"}'
        values: 1+0x29 0+0x29
    alert_rule_test:
      - {alertname: CoveyLinkDown, eval_time: 29m}
      - alertname: CoveyLinkDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, master: m, link: "1"}
            exp_annotations:
              summary: "Link 1 to master m is down."
              description: "See 'covey links'."
  - interval: 1m
    input_series:
      - series: 'covey_route_live_inbounds{job="covey",instance="a",route="r"}'
        values: 0+0x29 0+0x29
      - series: 'covey_route_inbounds{job="covey",instance="a",route="r"}'
        values: 0+0x29 2+0x29
    alert_rule_test:
      - {alertname: CoveyRouteDown, eval_time: 29m}
      - alertname: CoveyRouteDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical, route: r}
            exp_annotations:
              summary: "Route r has no inbound that works."
              description: "Its users cannot connect. See 'covey inbound list'."
  - interval: 1m
    input_series:
      - series: 'covey_inbound_state{job="covey",instance="a",inbound="i",node="n",state="Failed"}'
        values: 0+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyInboundDown, eval_time: 29m}
      - alertname: CoveyInboundDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, inbound: i, node: n, state: Failed}
            exp_annotations:
              summary: "Inbound i on node n is Failed."
              description: "'covey inbound list' says why."
  - interval: 1m
    input_series:
      - series: 'covey_instance_state{job="covey",instance="a",name="db",state="Failed"}'
        values: _x30 1+0x29
    alert_rule_test:
      - {alertname: CoveyInstanceDown, eval_time: 29m}
      - alertname: CoveyInstanceDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, name: db}
            exp_annotations:
              summary: "Instance db does not run."
              description: "'covey instance list' says why."
  - interval: 1m
    input_series:
      - series: 'covey_volume_replica_timestamp_seconds{job="covey",instance="a",name="v"}'
        values: 0+60x29 1740+0x29
      - series: 'covey_volume_replication_interval_seconds{job="covey",instance="a",name="v"}'
        values: 60+0x29 60+0x29
    alert_rule_test:
      - {alertname: CoveyReplicationLate, eval_time: 29m}
      - alertname: CoveyReplicationLate
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, name: v}
            exp_annotations:
              summary: "The replica of volume v has missed three replications."
              description: "'covey volume list' says why."
  - interval: 1m
    input_series:
      - series: 'covey_backup_repository_failed{job="covey",instance="a",name="s3",action="verify"}'
        values: 0+0x29 1+0x29
    alert_rule_test:
      - {alertname: CoveyInstanceBackupFailing, eval_time: 29m}
      - alertname: CoveyInstanceBackupFailing
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, name: s3, action: verify}
            exp_annotations:
              summary: "The last verify in repository s3 failed."
              description: "See 'covey operations'."
  - interval: 1m
    input_series:
      - series: 'covey_elastic_healthy_instances{job="covey",instance="a",name="shop"}'
        values: 0+0x29 0+0x29
      - series: 'covey_elastic_desired_instances{job="covey",instance="a",name="shop"}'
        values: 0+0x29 2+0x29
    alert_rule_test:
      - {alertname: CoveyElasticClusterDown, eval_time: 29m}
      - alertname: CoveyElasticClusterDown
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: critical, name: shop}
            exp_annotations:
              summary: "Elastic cluster shop has no healthy instance."
              description: "'covey cluster show' says why."
  - interval: 1m
    input_series:
      - series: 'covey_elastic_load_ratio{job="covey",instance="a",name="shop"}'
        values: 0.95+0x29 0.95+0x29
      - series: 'covey_elastic_desired_instances{job="covey",instance="a",name="shop"}'
        values: 3+0x29 4+0x29
      - series: 'covey_elastic_max_instances{job="covey",instance="a",name="shop"}'
        values: 4+0x29 4+0x29
    alert_rule_test:
      - {alertname: CoveyElasticClusterAtMax, eval_time: 29m}
      - alertname: CoveyElasticClusterAtMax
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, name: shop}
            exp_annotations:
              summary: "Elastic cluster shop is busy and cannot grow."
              description: "Raise its maximum size, or give it a larger flavor."
  - interval: 1m
    input_series:
      - series: 'covey_load_balancer_requests_total{job="covey",instance="a",name="shop"}'
        values: 0+100x29 3000+100x29
      - series: 'covey_load_balancer_errors_total{job="covey",instance="a",name="shop"}'
        values: 0+1x29 50+20x29
    alert_rule_test:
      - {alertname: CoveyLoadBalancerErrors, eval_time: 29m}
      - alertname: CoveyLoadBalancerErrors
        eval_time: 55m
        exp_alerts:
          - exp_labels: {job: covey, severity: warning, name: shop}
            exp_annotations:
              summary: "More than 5 % of the requests to shop fail."
              description: "Read the logs of its instances."
  # A change of master does not restart an alert's five minutes.
  - interval: 1m
    input_series:
      - series: 'covey_node_state{job="covey",instance="a",node="n",state="Lost"}'
        values: 1 1 1 stale
      - series: 'covey_node_state{job="covey",instance="b",node="n",state="Lost"}'
        values: _ _ _ 1 1 1 1
    promql_expr_test:
      - expr: count(ALERTS{alertname="CoveyNodeLost",alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: "{}", value: 1}]
