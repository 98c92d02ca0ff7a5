# A Django site with PostgreSQL on a volume, and a second site beside it. See README.md.
kind: network
name: back
---
kind: secret
name: db-password
generate: true
---
kind: volume
name: db-data
node: {fromEnv: DATABASE_NODE}
bytes: 1GiB
---
kind: instance
name: db
image: shop-db
node: {fromEnv: DATABASE_NODE}
memoryBytes: 256MiB
backendNetwork: back
volumes: [{volume: db-data, path: /data}]
secrets: {DB_PASSWORD: db-password}
command: [sh, /app/start.sh]
---
kind: flavor
name: small
cpuMillis: 500
memoryBytes: 256MiB
---
kind: cluster
name: shop
image: shop-1
flavor: small
minSize: 2
maxSize: 4
backendNetwork: back
port: 80
instancePort: 8000
floatingAddress: {fromEnv: FLOATING_ADDRESS}
healthPath: /health
healthHost: shop.example.org
environment: {DB_HOST: db, SITE: shop.example.org}
secrets: {DB_PASSWORD: db-password}
command: [gunicorn, --chdir=/app, --bind=0.0.0.0:8000, --threads=8, "shop.wsgi"]
releaseCommand: python3 /app/manage.py migrate
---
kind: domain
name: shop.example.org
cluster: shop
directory: {fromEnv: ACME_DIRECTORY}
---
kind: instance
name: blog
image: shop-1
node: {fromEnv: DATABASE_NODE}
memoryBytes: 64MiB
ports: [{outside: 8080, inside: 8000}]
command: [python3, -m, http.server, --directory=/app/blog]
---
kind: domain
name: blog.example.org
instance: blog
directory: {fromEnv: ACME_DIRECTORY}
