name: ignored
services:
  db:
    image: postgres:${TAG}
    environment: [DATABASE, "PROJECT=${COMPOSE_PROJECT_NAME}"]
    volumes: ["./init:/init:ro", "data:/data"]
volumes: {data: }
