# docs/releasing.md says what an update needs, and which pins this does not reach.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: build }
    groups:
      java:
        update-types: [minor, patch]
    ignore:
      # It must not be newer than the library that grpc-protobuf brings.
      - dependency-name: com.google.protobuf:protoc

  - package-ecosystem: npm
    directories: [/console, /site]
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: build }
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: gomod
    directories: [/go/etcd, /go/fs, /go/xray, /tools/test/linearizability, /tools/test/compose-reference]
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: build }
    groups:
      etcd:
        patterns: [go.etcd.io/*]
      go:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    commit-message: { prefix: build }
    groups:
      actions:
        patterns: ["*"]
