import { Download as Icon } from "lucide-react";
import { Button } from "~/platform/ui/Button";
import { saveFile } from "~/platform/util/saveFile";

/** A button that downloads content which the page cannot display. */
export function Download(props: { name: string; content(): BlobPart; children: string }) {
  return (
    <Button
      size="small"
      icon={<Icon size={14} />}
      onClick={() => saveFile(props.name, props.content())}
    >
      {props.children}
    </Button>
  );
}
