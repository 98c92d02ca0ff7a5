import { useQuery, useQueryClient } from "@tanstack/react-query";
import { call, callUnchecked } from "~/platform/api/client";
import type { AnswerOf, BodyOf, PathFor, QueryOf } from "~/platform/api/operations";
import { apiPath, type ApiPath } from "~/platform/api/paths";
import type { ConfigContent } from "~/platform/api/schema";
import { useAction } from "~/platform/forms/useAction";

export type Entry = ConfigContent["entry"];

/** Query options for the configuration API, which has no event stream. */
export function configQuery<P extends PathFor<"GET">>(path: ApiPath<P>, query?: QueryOf<P, "GET">) {
  return {
    queryKey: ["config", path, query],
    queryFn: () => callUnchecked<AnswerOf<P, "GET">>(path, { query }),
    staleTime: 0,
    refetchOnWindowFocus: true,
  };
}

/** Fetches one version in base64. A missing or deleted file is empty. */
export function useContent(entry: Entry | undefined) {
  const enabled = entry?.type === "file";
  const query = { path: entry?.path ?? "", version: entry?.version ?? 0 };
  const { data, error } = useQuery({
    queryKey: ["config-content", query, entry?.digest],
    queryFn: () => call(apiPath("config-files/content"), { query }),
    staleTime: Infinity,
    enabled,
  });
  return { content: enabled ? data?.content : "", error };
}

/** Writes a file and refetches the lists, even after an error, to show concurrent changes. */
export function useWrite(onDone: () => void) {
  const queries = useQueryClient();
  return useAction(
    (body: BodyOf<"config-files:write", "POST">, requestId: string) =>
      call(apiPath("config-files:write"), { method: "POST", body, requestId }).finally(() =>
        queries.invalidateQueries({ queryKey: ["config"] }),
      ),
    onDone,
  );
}
