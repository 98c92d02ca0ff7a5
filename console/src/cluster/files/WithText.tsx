import { type ReactNode, useMemo } from "react";
import { asProblem } from "~/platform/api/problem";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { type Entry, useContent } from "./api";
import { Download } from "./Download";
import { decode } from "./text";

/** Loads the text of one version, or explains why it cannot be shown. */
export function WithText(props: { entry: Entry | undefined; children(text: string): ReactNode }) {
  const { content, error } = useContent(props.entry);
  const text = useMemo(() => decode(content ?? ""), [content]);
  if (content === undefined) {
    return error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : <Skeleton rows={4} />;
  }
  if (text === undefined) {
    return (
      <Notice
        tone="info"
        action={
          <Download
            name={props.entry?.path.split("/").at(-1) ?? "file"}
            content={() => Uint8Array.from(atob(content), (c) => c.charCodeAt(0))}
          >
            Download
          </Download>
        }
      >
        The console shows only UTF-8 text with Unix line endings.
      </Notice>
    );
  }
  return props.children(text);
}
