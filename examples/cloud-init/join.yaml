#cloud-config
# Joins a new server to a Covey cluster at its first boot. See "Add a server with cloud-init" in
# docs/servers.md.
packages: [curl, iproute2, nftables]
write_files:
  # In a file that only root can read, so that the join string is in no log and no process list.
  - path: /run/covey-join
    permissions: "0600"
    content: |
      JOIN_COMMAND
runcmd:
  # The network or the master may not be there yet. An interrupted join continues where it stopped.
  - |
    attempts=20
    until sh /run/covey-join; do
      attempts=$((attempts - 1))
      [ "$attempts" -gt 0 ] || exit 1
      sleep 15
    done
    rm /run/covey-join
