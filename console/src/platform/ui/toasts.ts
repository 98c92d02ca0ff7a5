import { Toast } from "@base-ui/react/toast";

/** A global manager, so that code outside components can show toasts too. */
export const toasts = Toast.createToastManager();

/** Shows a brief success toast. Errors are shown where they were caused instead. */
export function showToast(title: string, description?: string): void {
  toasts.add({ title, description, type: "done", timeout: 5000 });
}

export function warn(title: string, description?: string): void {
  toasts.add({ title, description, type: "bad", timeout: 9000, priority: "high" });
}
