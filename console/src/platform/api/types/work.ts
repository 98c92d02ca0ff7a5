import type * as api from "~/platform/api/schema";

export type {
  Operation,
  Backups,
  Certificate,
  Event,
  Session,
  Admin,
  Token,
} from "~/platform/api/schema";

export type OperationState = api.Operation["status"]["state"];
export type Stage = api.Operation["status"]["stages"][number];
export type Severity = api.Event["severity"];
