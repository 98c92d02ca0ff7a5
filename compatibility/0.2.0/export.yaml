---
kind: settings
name: samples
profileTitle: samples
timeZone: UTC
electionTimeoutMillis: 2000
nodeTimeoutMillis: 12000
singletonLeaseMillis: 20000
restartTimeoutMillis: 300000
shutdownPolicy: migrate
subscriptionPort: 0
---
kind: webhook
name: pager
url:
  fromEnv: COVEY_WEBHOOK_PAGER_URL
secret:
  fromEnv: COVEY_WEBHOOK_PAGER_SECRET
events: true
severity: alarm
audit: false
users: false
telegramTopic: 0
---
kind: node
name: one
publicAddress: "10.77.0.1"
coefficientMilli: 1000
purposes:
  - vpn
  - instances
  - balancer
trafficQuotaBytes: 0
trafficResetDay: 1
trafficDirection: both
---
kind: admin
name: admin
role: admin
maxUsers: 0
maxDataBytes: 0
quotaReset: monthly
---
kind: admin
name: maria
role: reseller
maxUsers: 0
maxDataBytes: 0
quotaReset: monthly
---
kind: split-list
name: home
domains:
  - bank.example
refreshMinutes: 1440
---
kind: route
name: europe
algorithm: leastLoaded
split: default
---
kind: inbound
name: door
node: one
route: europe
port: 4443
protocol: vless
transport: tcp
security: reality
masquerade: "10.77.0.20:443"
ownSite: false
localPort: 0
proxyProtocol: false
selfSigned: false
hopPort: 0
blockTorrents: false
allowSmtp: false
fingerprint: chrome
multiplex: 0
xhttpMode: auto
listed: true
position: 0
enabled: true
split: default
fallback: false
idleTimeoutSeconds: 600
connectionLogSeconds: 0
shortIds:
  - e0471f846e927d55
---
kind: plan
name: basic
dataLimitBytes: 100000000000
reset: monthly
durationSeconds: 0
onHold: false
---
kind: user
name: anna
enabled: true
dataLimitBytes: 100000000000
routes:
  - europe
note: "paid in May"
plan: basic
reset: monthly
---
kind: flavor
name: tiny
cpuMillis: 100
memoryBytes: 67108864
diskBytes: 0
---
kind: keypair
name: anna
publicKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBR2rFoCXfOjaJf9Im0t4s+RZxuae1dLoRnavBkI20GQ sample"
---
kind: secret
name: password
value:
  fromEnv: COVEY_SECRET_PASSWORD
---
kind: network
name: back
range: "10.200.0.0/16"
---
kind: network
name: wiki
range: "10.201.0.0/16"
---
kind: image
name: busybox
# To create it, add reference, or url and checksum.
---
kind: image
name: wiki/files@5a14fd56a3d6
# To create it, add reference, or url and checksum.
---
kind: pool
name: nas
driver: directory
source: /srv
nodes:
  - one
---
kind: volume
name: pages
bytes: 314572800
node: one
---
kind: instance
name: blog
image: busybox
flavor: tiny
running: true
backendNetwork: back
maxProcesses: 2048
sharedMemoryBytes: 0
init: false
readOnlyRoot: false
openStdin: false
command:
  - httpd
  - "-f"
  - "-p"
  - "80"
  - "-h"
  - /data
secrets:
  PASSWORD: password
ports:
  - outside: 8080
    inside: 80
    protocol: tcp
    address: ""
class: keep
disposableDisk: false
protect: false
restartPolicy: always
shutdownSeconds: 0
bootOrder: 0
bootDelaySeconds: 0
node: one
vm: false
volumes:
  - volume: pages
    path: /data
---
kind: service
name: shop
image: busybox
flavor: tiny
maxProcesses: 2048
sharedMemoryBytes: 0
init: false
readOnlyRoot: false
openStdin: false
command:
  - httpd
  - "-f"
  - "-p"
  - "80"
  - "-h"
  - /bin
shutdownSeconds: 10
stateful: false
protect: false
restartPolicy: always
healthCommandIntervalSeconds: 10
healthCommandTimeoutSeconds: 30
healthCommandRetries: 3
minSize: 1
maxSize: 1
scaleOutThreshold: 0.7
scaleInThreshold: 0.2
scaleBy: cpu
fixedSize: 0
port: 8001
instancePort: 80
protocol: http
healthPath: /busybox
tlsPort: 443
onlyTls: false
drainSeconds: 60
requestTimeoutSeconds: 10
maxConnectionsPerClient: 500
responseTimeoutSeconds: 300
idleTimeoutSeconds: 3600
healthStatus: "200-399"
healthIntervalSeconds: 1
healthTimeoutSeconds: 5
stickySessions: false
proxyProtocol: "off"
http2: false
compression: false
accessLog: false
startupTimeoutSeconds: 120
unhealthyTimeoutSeconds: 120
releaseTimeoutSeconds: 600
runTimeoutSeconds: 21600
internalOnly: false
rollout:
  mode: lazy
  maxSurge: 1
  minReady: 10
  canary: 0
  maxUnavailable: 0
rebalance: true
createBastion: false
bastionPort: 0
---
kind: service
name: wiki-web
image: wiki/web@c8866e7b4584
cpuMillis: 100
memoryBytes: 536870912
diskBytes: 0
backendNetwork: wiki
maxProcesses: 2048
sharedMemoryBytes: 0
init: false
readOnlyRoot: false
openStdin: false
command:
  - httpd
  - "-f"
  - "-h"
  - /www
shutdownSeconds: 10
stateful: false
protect: false
restartPolicy: onFailure
files:
  - path: /www
    image: "264634bc-a9ad-48b2-a991-8d980bf68fe6"
    entry: ""
healthCommandIntervalSeconds: 10
healthCommandTimeoutSeconds: 30
healthCommandRetries: 3
minSize: 1
maxSize: 1
scaleOutThreshold: 0.7
scaleInThreshold: 0.2
scaleBy: cpu
fixedSize: 0
port: 0
instancePort: 0
protocol: http
tlsPort: 443
onlyTls: false
drainSeconds: 60
requestTimeoutSeconds: 10
maxConnectionsPerClient: 500
responseTimeoutSeconds: 300
idleTimeoutSeconds: 3600
healthStatus: "200-399"
healthIntervalSeconds: 1
healthTimeoutSeconds: 5
stickySessions: false
proxyProtocol: "off"
http2: false
compression: false
accessLog: false
startupTimeoutSeconds: 120
unhealthyTimeoutSeconds: 120
releaseTimeoutSeconds: 600
runTimeoutSeconds: 21600
internalOnly: false
aliases:
  - web
rollout:
  mode: lazy
  maxSurge: 1
  minReady: 10
  canary: 0
  maxUnavailable: 0
rebalance: true
createBastion: false
bastionPort: 0
---
kind: domain
name: blog.example.org
instance: blog
port: 80
passthrough: false
allowHttp: false
# To create it without ACME, add certificate and key.
---
kind: repository
name: local
to: /root/guests
passphrase:
  fromEnv: COVEY_REPOSITORY_LOCAL_PASSPHRASE
node: one
everyHours: 0
verifyEveryHours: 0
keepLast: 3
keepHourly: 0
keepDaily: 7
keepWeekly: 4
keepMonthly: 6
---
kind: exit
name: office
proxy: "socks5://127.0.0.1:1080"
splitList: home
allTraffic: false
whenDown: direct
probeUrl: "http://www.gstatic.com/generate_204"
---
kind: firewall
text: |
  [OPTIONS]
  enable: 0
  log_level_in: info

  [IPSET management]
  # Addresses that may reach SSH and the console, one per line.

  [RULES]
  IN Ping(ACCEPT)
