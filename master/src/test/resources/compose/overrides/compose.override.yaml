services:
  merged:
    image: app:2
    command: debug
    environment: {CHANGED: override, ADDED: override}
    env_file: [local.env]
    ports: ["8002:81", "8005:82"]
    volumes: ["three:/data:ro"]
    depends_on: [reset, metrics]
    healthcheck: {test: second, retries: 2}
    networks:
      default: {aliases: [second]}
    build: {args: [B=override]}
  reset:
    build: !reset null
    user: !reset
    command: !reset []
    environment:
      GONE: !reset null
    ports: !reset []
    healthcheck: !reset {}
  replaced:
    environment: !override [NEW=override]
    ports: !override ["8006:80"]
    command:
    depends_on:
      debug: {condition: service_started, required: false}
  removed: !reset null
  added: {image: app:2}
volumes: {three: }
