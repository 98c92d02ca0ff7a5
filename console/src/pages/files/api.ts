import { useQuery, useQueryClient } from "@tanstack/react-query";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { ConfigContent, ConfigWriteRequest } from "~/api/schema";
import { useAction } from "~/forms/useAction";

export type Entry = ConfigContent["entry"];

/** Query options for the configuration API, which has no event stream. */
export function configQuery<T>(url: string) {
  return {
    queryKey: ["config", url],
    queryFn: () => call<T>(url),
    staleTime: 0,
    refetchOnWindowFocus: true,
  };
}

/** Fetches one version in base64. A missing or deleted file is empty. */
export function useContent(entry: Entry | undefined) {
  const enabled = entry?.type === "file";
  const url = paths.configContent(entry?.path ?? "", entry?.version ?? 0);
  const { data, error } = useQuery({
    queryKey: ["config-content", url, entry?.digest],
    queryFn: () => call<ConfigContent>(url),
    staleTime: Infinity,
    enabled,
  });
  return { content: enabled ? data?.content : "", error };
}

/** Writes a file and refetches the lists, even after an error, to show concurrent changes. */
export function useWrite(onDone: () => void) {
  const queries = useQueryClient();
  return useAction(
    (body: ConfigWriteRequest, requestId: string) =>
      call(paths.configWrite, { method: "POST", body, requestId }).finally(() =>
        queries.invalidateQueries({ queryKey: ["config"] }),
      ),
    onDone,
  );
}
