import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import type { Choice } from "~/platform/ui/Select";
import { sizeOf } from "./guest";
import { named } from "~/platform/forms/choices";

export interface Offer {
  images: Choice<string>[];
  flavors: Choice<string>[];
  error: unknown;
}

/** The images and flavors to choose from: the cluster's own, or those of a cloud. */
export function useOffer(cloud: string): Offer {
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  const asked = useCloudOffer(cloud);
  if (cloud !== "") {
    return {
      images: named(asked.data?.images),
      flavors: named(asked.data?.flavors),
      error: asked.error,
    };
  }
  return {
    images: images.map((image) => ({
      value: image.id,
      label: image.name,
      reason: image.complete ? undefined : "The upload is incomplete.",
    })),
    flavors: flavors.map((flavor) => ({
      value: flavor.id,
      label: flavor.name,
      hint: sizeOf(flavor),
    })),
    error: null,
  };
}

/** Fetches a cloud's inventory once the cloud is selected. */
export function useCloudOffer(cloud: string) {
  return useQuery({
    queryKey: ["offer", cloud],
    queryFn: ({ signal }) => call(apiPath("clouds/{cloud}/inventory", cloud), { signal }),
    enabled: cloud !== "",
    staleTime: 60_000,
  });
}
