import RFB from "@novnc/novnc";
import { Maximize } from "lucide-react";
import { useCallback, useRef } from "react";
import type { Instance } from "~/platform/api/types/instance";
import { Button } from "~/platform/ui/Button";
import { IconButton } from "~/platform/ui/IconButton";
import { Frame, isKeyboardFree } from "./Frame";
import type { ConsoleChannel } from "./channel";
import { useConnection } from "./useConnection";

/** The graphical console of a virtual machine. Several viewers can share it. */
export default function Display(props: { instance: Instance }) {
  const screen = useRef<HTMLDivElement>(null);
  const client = useRef<RFB>(null);
  const attach = useCallback((channel: ConsoleChannel) => {
    let started: RFB | undefined;
    // noVNC logs an error for a channel that closes before it opens, so it starts afterwards.
    channel.onopen = () => {
      started = screen.current ? start(screen.current, channel) : undefined;
      client.current = started ?? null;
    };
    return () => {
      if (channel.readyState === "open") {
        started?.disconnect();
      }
    };
  }, []);
  const connection = useConnection(props.instance, "vnc", attach);
  const reason = connection.open ? undefined : "The console is not connected.";
  return (
    <Frame label="Display" screen={screen} connection={connection}>
      <Button reason={reason} onClick={() => client.current?.sendCtrlAltDel()}>
        Send Ctrl+Alt+Del
      </Button>
      <IconButton
        name="Full screen"
        icon={<Maximize size={15} />}
        reason={document.fullscreenEnabled ? reason : "This browser has no full screen."}
        onClick={() => void screen.current?.requestFullscreen().then(() => client.current?.focus())}
      />
    </Frame>
  );
}

function start(screen: HTMLElement, channel: ConsoleChannel): RFB {
  const client = new RFB(screen, channel, { shared: true });
  client.scaleViewport = true;
  client.background = "transparent";
  client.addEventListener("connect", () => isKeyboardFree() && client.focus());
  return client;
}
