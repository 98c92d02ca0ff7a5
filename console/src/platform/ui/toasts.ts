import { Toast } from "@base-ui/react/toast";

/** A global manager, so that code outside components can show toasts too. */
export const toasts = Toast.createToastManager();

/** Shows a brief success toast. Errors are shown where they were caused instead. */
export function showToast(title: string, description?: string): void {
  toasts.add({ title, description, type: "done", timeout: 5000 });
}

/** Like `showToast`, with a button that undoes the change. It stays long enough to reach that. */
export function showUndo(title: string, undo: () => void): void {
  const onClick = () => {
    toasts.close(id);
    undo();
  };
  const id: string = toasts.add({
    title,
    type: "done",
    timeout: 10_000,
    actionProps: { children: "Undo", onClick },
  });
}

export function warn(title: string, description?: string): void {
  toasts.add({ title, description, type: "bad", timeout: 9000, priority: "high" });
}
