import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import "@xterm/xterm/css/xterm.css";
import { useCallback, useEffect, useRef } from "react";
import type { Instance } from "~/platform/api/types/instance";
import { Frame, isKeyboardFree } from "./Frame";
import type { ConsoleChannel } from "./channel";
import { styledDocument } from "./styledDocument";
import { useConnection } from "./useConnection";

/** A virtual machine's serial console or a container's shell. Its text stays when it reconnects. */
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
    const sizing = terminal.current?.onResize(({ cols, rows }) => channel.resize(cols, rows));
    channel.onopen = () => {
      if (terminal.current !== null) {
        channel.resize(terminal.current.cols, terminal.current.rows);
      }
      if (isKeyboardFree()) {
        terminal.current?.focus();
      }
    };
    channel.onmessage = ({ data }) => terminal.current?.write(new Uint8Array(data));
    return () => {
      typing?.dispose();
      sizing?.dispose();
    };
  }, []);

  const type = props.instance.guest?.vm ? "serial" : "shell";
  return (
    <Frame
      label={type === "serial" ? "Serial terminal" : "Shell"}
      screen={screen}
      connection={useConnection(props.instance, type, attach)}
      hint="Press Enter for a prompt."
    />
  );
}
