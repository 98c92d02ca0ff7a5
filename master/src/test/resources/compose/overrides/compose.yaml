services:
  merged:
    image: app:1
    command: [serve, --port, "80"]
    entrypoint: start
    environment: [KEPT=base, CHANGED=base]
    env_file: base.env
    ports: ["8001:80", "8002:81"]
    volumes: ["one:/data", "two:/kept"]
    depends_on:
      reset: {condition: service_healthy}
      replaced: {condition: service_healthy}
    healthcheck: {test: [CMD, first], interval: 5s}
    networks:
      default: {aliases: [first]}
    build: {context: ., args: {A: base, B: base}}
  reset:
    image: app:1
    build: .
    user: nobody
    command: serve
    environment: {KEPT: base, GONE: base}
    ports: ["8003:80"]
    healthcheck: {test: [CMD, first]}
  replaced:
    image: app:1
    environment: {GONE: base}
    ports: ["8004:80"]
    command: serve
  removed: {image: app:1}
  metrics: {image: metrics, profiles: [metrics]}
  mail: {image: mail, profiles: [mail, other]}
  debug: {image: debug, profiles: [debug]}
volumes: {one: , two: }
