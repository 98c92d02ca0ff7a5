import { apiPath } from "~/platform/api/paths";
import { useList } from "~/platform/live/useList";
import { named } from "~/platform/forms/choices";
import { useCloudOffer } from "./useOffer";

/** The networks and keypairs to choose from: the cluster's own, or those of a cloud. */
export function useAccess(cloud: string) {
  const networks = useList(apiPath("networks")).items;
  const keypairs = useList(apiPath("keypairs")).items;
  const offer = useCloudOffer(cloud).data;
  const there = cloud === "" ? { networks, keypairs } : offer;
  return {
    networks: named(there?.networks),
    keypairs: named(there?.keypairs),
    /** Always false for a cloud, because the console cannot create them there. */
    lacksNetwork: cloud === "" && networks?.length === 0,
    lacksKeypair: cloud === "" && keypairs?.length === 0,
  };
}
