import { Component, type ReactNode } from "react";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";

/**
 * Offers a reload when its content throws, where React would leave the window blank. The usual
 * cause is a part of the console that could not be fetched, during a failover or after an upgrade.
 */
export class FailedPage extends Component<{ children: ReactNode }, { failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override render() {
    if (!this.state.failed) {
      return this.props.children;
    }
    const reload = (
      <Button look="primary" onClick={() => location.reload()}>
        Reload
      </Button>
    );
    return (
      <Empty title="This page could not be shown" action={reload}>
        The connection to the master may have failed, or Covey was upgraded.
      </Empty>
    );
  }
}
