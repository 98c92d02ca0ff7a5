services:
  root:
    image: app:${TAG}
    environment: {LEVEL: root, ROOT: "1"}
    mem_limit: 128m
  base:
    extends: root
    build: {args: {A: base}}
    env_file: common.env
    environment: [LEVEL=base, GONE=base]
    volumes: ["./settings.conf:/etc/settings.conf:ro"]
    command: serve
    user: nobody
