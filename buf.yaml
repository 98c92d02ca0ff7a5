# The protocols between nodes, which BreakingChangesTest compares with the last release.
version: v2
modules:
  - path: wire/src/main/proto
  - path: store/src/main/proto
breaking:
  # Names count too: otherwise two fields of one type could swap their numbers unnoticed. gRPC
  # sends the names of services and methods.
  use:
    - WIRE_JSON
    - PACKAGE_SERVICE_NO_DELETE
    - RPC_NO_DELETE
