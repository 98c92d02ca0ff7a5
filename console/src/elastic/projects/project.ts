import type { Project } from "~/platform/api/types/cluster";
import { useWriteReason } from "~/platform/session/useWriteReason";

/** Why no operation can be started on a project now. Only one runs at a time. */
export function useProjectReason({ operation }: Project): string | undefined {
  const busy = operation === "" ? undefined : "Another operation is working on this project.";
  return useWriteReason("guests") ?? busy;
}

/** A project's version as a phrase. It has none until a deploy has succeeded. */
export function versionOf({ version }: Project): string {
  return version === 0 ? "No version deployed" : `Version ${version}`;
}

/** The API's rule for a project's name. A name is part of the path, so it cannot be empty. */
export function nameError(name: string): string | undefined {
  return /^[a-z0-9][a-z0-9_-]{0,39}$/.test(name)
    ? undefined
    : "Up to 40 small letters, digits, - and _, starting with a letter or a digit.";
}
