import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";

/** Describes how many more instances of a flavor fit on the workers. */
export function useRoom(flavor: string): string | undefined {
  const { data } = useQuery({
    queryKey: ["room", flavor],
    queryFn: ({ signal }) => call(apiPath("flavors/{flavor}/room", flavor), { signal }),
    enabled: flavor !== "",
    staleTime: 0,
  });
  if (data === undefined) {
    return undefined;
  }
  return data.instances === 0
    ? "Your workers have no room for it now."
    : `Your workers have room for ${data.instances} more.`;
}
