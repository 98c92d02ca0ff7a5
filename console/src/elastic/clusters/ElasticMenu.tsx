import {
  Camera,
  EllipsisVertical,
  Globe,
  KeyRound,
  RefreshCw,
  Scaling,
  Split,
  Terminal,
  Trash2,
} from "lucide-react";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem } from "~/platform/ui/Menu";
import { call } from "~/platform/api/client";
import { clusterPath } from "~/platform/api/paths";
import { reportTrashing } from "~/platform/trash/undo";
import { type ElasticCluster, whyNoDomains, whyNoNewVersion } from "./elastic";

export function ElasticMenu(props: { cluster: ElasticCluster }) {
  const { id, name, elastic } = props.cluster;
  const { application } = elastic;
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const fixed = reason ?? whyNoNewVersion(elastic);
  const abroad = elastic.cloud === "" ? undefined : "Configure this on the cloud's load balancer.";
  const hidden = whyNoDomains(elastic);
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
        icon={<Terminal size={14} />}
        reason={
          fixed ??
          (elastic.cloud === "" && elastic.vpnRoute === ""
            ? undefined
            : "Only an application on your workers has these settings.")
        }
        onSelect={() => show("workload-elastic", id)}
      >
        Command, variables and volumes…
      </MenuItem>
      <MenuItem
        icon={<Globe size={14} />}
        reason={reason ?? hidden}
        onSelect={() => show("domains-elastic", id)}
      >
        Add a domain…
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
        reason={fixed}
        onSelect={() => show("access-elastic", id)}
      >
        Network and keys…
      </MenuItem>
      <MenuItem
        icon={<RefreshCw size={14} />}
        reason={fixed}
        onSelect={() => show("rollout-cluster", id)}
      >
        New image…
      </MenuItem>
      <MenuItem
        icon={<Camera size={14} />}
        reason={fixed}
        onSelect={() => show("snapshot-elastic", id)}
      >
        Update from a snapshot…
      </MenuItem>
      <MenuItem
        danger
        icon={<Trash2 size={14} />}
        reason={reason}
        onSelect={() =>
          application
            ? reportTrashing(application, name, call(clusterPath(id), { method: "DELETE" }))
            : show("delete-elastic", id)
        }
      >
        {application ? "Delete" : "Delete…"}
      </MenuItem>
    </Menu>
  );
}
