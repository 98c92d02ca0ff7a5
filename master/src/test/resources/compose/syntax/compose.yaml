x-limits: &limits
  mem_limit: 256m
  cpus: 0.5
  user: first
x-checked: &checked
  user: second
  healthcheck: &check
    test: curl -f "http://localhost/?a=1" || exit 1
    interval: 1m30s
    timeout: 1500ms
    retries: 4
x-variables: &variables {A: anchor, B: anchor}
services:
  proxy:
    <<: [*limits, *checked]
    image: caddy:2
    container_name: Gateway
    hostname: edge
    environment: {<<: *variables, B: own}
    ports:
      - 3000
      - 2222:22
      - 127.0.0.1:8001:8001
      - 127.0.0.1::5000
      - 6060-6061:7070-7071/udp
      - {target: 81, published: "8082", host_ip: 0.0.0.0, protocol: tcp, mode: host}
    volumes:
      - ./site:/srv/site/:ro
      - ./settings.conf:/etc/settings.conf
      - {type: bind, source: ./uploads, target: /srv/uploads}
      - {type: tmpfs, target: /scratch}
      - /cache
    tmpfs: /run
    networks:
      front:
        aliases: [www]
    links: ["app:backend"]
  app:
    build:
      context: ./image
      target: final
      args: [VERSION=2, FROM_SHELL, MISSING]
    init: true
    read_only: true
    stop_signal: SIGINT
    healthcheck: {<<: *check, test: [CMD, check, "a b", "it's"]}
    deploy:
      replicas: 2
      resources:
        limits: {memory: 1.5G, cpus: "1.25", pids: 200}
    networks: [front, back]
    depends_on:
      db: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
    secrets: [password, {source: password, target: again}]
    configs: [{source: motd, target: /etc/motd}]
  migrate:
    build: image
    networks: [back]
    depends_on: [db]
    healthcheck: {disable: true}
  db:
    image: postgres:17
    shm_size: 128mb
    volumes: [{type: volume, source: data, target: /var/lib/postgresql/data}, "archive:/archive:ro"]
    networks: [back]
networks: {front: , back: {internal: true}}
volumes: {data: , archive: {name: old-archive}}
secrets:
  password: {file: ./settings.conf}
configs:
  motd: {content: "Welcome to ${COMPOSE_PROJECT_NAME}"}
