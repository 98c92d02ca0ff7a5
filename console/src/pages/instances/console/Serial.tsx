import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import "@xterm/xterm/css/xterm.css";
import { useCallback, useEffect, useRef } from "react";
import type { Instance } from "~/api/types/instance";
import { Frame, isKeyboardFree } from "./Frame";
import type { ConsoleChannel } from "./channel";
import { styledDocument } from "./styledDocument";
import { useConnection } from "./useConnection";

/** The serial console of a virtual machine. Its text stays when it reconnects. */
export default function Serial(props: { instance: Instance }) {
  const screen = useRef<HTMLDivElement>(null);
  const terminal = useRef<Terminal>(null);

  useEffect(() => {
    const element = screen.current;
    if (element === null) {
      return;
    }
    const styled = styledDocument();
    const opened = new Terminal({
      documentOverride: styled.document,
      fontFamily: getComputedStyle(element).fontFamily,
      fontSize: 13,
      scrollback: 5000,
    });
    const fit = new FitAddon();
    const sizes = new ResizeObserver(() => fit.fit());
    opened.loadAddon(fit);
    opened.open(element);
    sizes.observe(element);
    terminal.current = opened;
    return () => {
      sizes.disconnect();
      opened.dispose();
      styled.dispose();
    };
  }, []);

  const attach = useCallback((channel: ConsoleChannel) => {
    const typing = terminal.current?.onData((text) => channel.send(new TextEncoder().encode(text)));
    channel.onopen = () => isKeyboardFree() && terminal.current?.focus();
    channel.onmessage = ({ data }) => terminal.current?.write(new Uint8Array(data));
    return () => typing?.dispose();
  }, []);

  return (
    <Frame
      label="Serial terminal"
      screen={screen}
      connection={useConnection(props.instance, "serial", attach)}
      hint="Press Enter for a prompt."
    />
  );
}
