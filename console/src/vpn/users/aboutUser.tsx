import type { UrlDialog } from "~/platform/navigation/product";
import { useUser } from "./useUsers";

/** Reads the user whom a dialog's URL names, because users are not streamed. */
export function aboutUser(Dialog: UrlDialog): UrlDialog {
  return function AboutUser(props) {
    useUser(props.id);
    return <Dialog {...props} />;
  };
}
