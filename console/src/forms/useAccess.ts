import { apiPath } from "~/api/paths";
import { useList } from "~/live/useList";
import { named, useCloudOffer } from "./useOffer";

/** Networks that instances can be in, and whose keys can log in to them: here, or in a cloud. */
export function useAccess(cloud: string) {
  const networks = useList(apiPath("networks")).items;
  const keypairs = useList(apiPath("keypairs")).items;
  const offer = useCloudOffer(cloud).data;
  const there = cloud === "" ? { networks, keypairs } : offer;
  return {
    networks: named(there?.networks),
    keypairs: named(there?.keypairs),
    /** Here, where more can be made. */
    lacksNetwork: cloud === "" && networks?.length === 0,
    lacksKeypair: cloud === "" && keypairs?.length === 0,
  };
}
