import type * as api from "~/platform/api/schema";

export type { Inbound, Route, User } from "~/platform/api/schema";

export type InboundState = api.Inbound["status"]["state"];
export type InboundReason = NonNullable<api.Inbound["status"]["reason"]>;
export type Traffic = api.Traffic;
export type TrafficSum = Traffic["total"];
export type Exit = api.Exit;
export type SplitList = api.SplitList;
export type SplitMode = api.Route["split"];
export type Algorithm = api.Route["algorithm"];
export type UserState = api.User["status"]["state"];
export type UserLink = api.CheckedLinks;
export type Panel = api.Panel;
export type ImportReport = NonNullable<api.ImportRun["report"]>;
