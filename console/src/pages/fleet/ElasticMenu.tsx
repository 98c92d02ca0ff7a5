import { EllipsisVertical, Globe, KeyRound, RefreshCw, Scaling, Split, Trash2 } from "lucide-react";
import type { Cluster } from "~/api/types/cluster";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { IconButton } from "~/ui/IconButton";
import { Menu, MenuItem } from "~/ui/Menu";

export function ElasticMenu(props: { cluster: Cluster }) {
  const { id, name, elastic } = props.cluster;
  const { show } = useDialog();
  const reason = useWriteReason();
  const abroad = elastic?.cloud === "" ? undefined : "Configure this on the cloud's load balancer.";
  const hidden = elastic?.vpnRoute === "" ? undefined : "VPN clusters have no domains.";
  return (
    <Menu
      trigger={<IconButton name={`Actions for ${name}`} icon={<EllipsisVertical size={15} />} />}
    >
      <MenuItem
        icon={<Scaling size={14} />}
        reason={reason}
        onSelect={() => show("size-elastic", id)}
      >
        Scaling…
      </MenuItem>
      <MenuItem
        icon={<Globe size={14} />}
        reason={abroad ?? hidden}
        onSelect={() => show("domains-elastic", id)}
      >
        Domains…
      </MenuItem>
      <MenuItem
        icon={<Split size={14} />}
        reason={
          reason ??
          abroad ??
          (hidden === undefined ? undefined : "VPN clusters have no load balancer.")
        }
        onSelect={() => show("balancer-elastic", id)}
      >
        Load balancer…
      </MenuItem>
      <MenuItem
        icon={<KeyRound size={14} />}
        reason={reason}
        onSelect={() => show("access-elastic", id)}
      >
        Network and keys…
      </MenuItem>
      <MenuItem
        icon={<RefreshCw size={14} />}
        reason={reason}
        onSelect={() => show("rollout-cluster", id)}
      >
        New image…
      </MenuItem>
      <MenuItem
        danger
        icon={<Trash2 size={14} />}
        reason={reason}
        onSelect={() => show("delete-elastic", id)}
      >
        Delete…
      </MenuItem>
    </Menu>
  );
}
