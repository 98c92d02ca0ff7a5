name: Variables
services:
  web:
    image: nginx:${TAG}
    command: serve --name "${COMPOSE_PROJECT_NAME}" 'two words' a\ b $$HOME
    user: ${UID_OF_WEB:-1000}:${GID_OF_WEB-1000}
    working_dir: /srv/${EMPTY:-site}${EMPTY-never}
    ports: ["${PORT}:80"]
    env_file:
      - first.env
      - path: second.env
      - {path: absent.env, required: false}
    environment:
      OWN: service
      OVERRIDDEN: service
      REMOVED:
      DERIVED:
      LITERAL: ${LITERAL}
      NESTED: ${MISSING:-${ALSO_MISSING:-${TAG}}}
      ALTERNATIVE: ${TAG:+set}${MISSING:+unset}${EMPTY+empty}
      BRACES: ${MISSING:-{"a":1}} and ${TAG}
      UNSET: a${MISSING}b
      SPACED: $SPACED
      TWO_LINES: $TWO_LINES
      SHELL_WINS: $FROM_SHELL
      NUMBER: 8080
      FLAG: true
      WORD: no
  worker:
    image: ghcr.io/example/worker
    entrypoint: []
    command: [run, "", "$$1"]
    env_file: second.env
    environment: [TAG, MISSING, "EQUATION=a=b", BLANK=, discovery.type=single-node]
