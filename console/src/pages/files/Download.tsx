import { Download as Icon } from "lucide-react";
import { Button } from "~/ui/Button";

/** A button that downloads content which the page cannot display. */
export function Download(props: { name: string; content(): BlobPart; children: string }) {
  function save() {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([props.content()]));
    link.download = props.name;
    link.click();
    URL.revokeObjectURL(link.href);
  }

  return (
    <Button size="small" icon={<Icon size={14} />} onClick={save}>
      {props.children}
    </Button>
  );
}
