include:
  - database/compose.yaml
  - path: [cache/base.yaml, cache/private.yaml]
    project_directory: .
    env_file: cache/cache.env
services:
  web:
    extends: {file: common/services.yaml, service: base}
    environment:
      LEVEL: web
      DATABASE: ${DATABASE:-not inherited}
    depends_on: [db, cache]
  worker:
    extends: {service: web}
    command: work
    user: !reset null
    environment: !override {ONLY: this}
