import { Download as Icon } from "lucide-react";
import { Button } from "~/ui/Button";

/** Saves content that the page cannot show as a file on the reader's machine. */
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
