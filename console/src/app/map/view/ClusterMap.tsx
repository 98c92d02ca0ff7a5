import "@xyflow/react/dist/base.css";
import {
  Background,
  BackgroundVariant,
  type Connection,
  ReactFlow,
  ReactFlowProvider,
  useReactFlow,
  useViewportStore,
  useUpdateNodeInternals,
} from "@xyflow/react";
import { type ReactNode, useCallback, useEffect, useMemo, useRef } from "react";
import { useSize } from "~/platform/util/useSize";
import type { Choice } from "~/app/map/model/edges";
import type { Topology } from "~/vpn/topology/graph";
import { type Layout, layoutFor, zoomOf } from "~/app/map/model/layout";
import { DragLine, edgeTypes } from "./flowEdgeTypes";
import { flowEdges, flowNodes, routeOfDrop, workerId } from "./flow";
import styles from "./flow.module.css";
import { nodeTypes } from "./flowNodeTypes";
import { MapControls } from "./MapControls";

interface MapProps {
  topology: Topology;
  choice: Choice | null;
  texts: { masters: string; workers: string; routes: string };
  onMove(inbound: string, route: string): void;
  onNothing(): void;
  children?: ReactNode;
}

const MARGIN = 28;
const PANEL_WIDTH = 340;
/** Below this zoom, small text is unreadable, so cards show only their names. */
const FAR = 0.5;

/** The live map: masters left, workers with their inbounds in the middle, routes right. */
export function ClusterMap(props: MapProps) {
  return (
    <ReactFlowProvider>
      <Canvas {...props} />
    </ReactFlowProvider>
  );
}

function Canvas(props: MapProps) {
  const { topology, choice, texts, onMove } = props;
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  // The panel beside the map must not change how many columns there are.
  const reserved = choice === null ? 0 : PANEL_WIDTH;
  const canvas = useMemo(
    () => ({
      width: (size?.width ?? 1200) + reserved - 2 * MARGIN,
      height: (size?.height ?? 800) - 2 * MARGIN,
    }),
    [size, reserved],
  );
  const layout = useMemo(() => layoutFor(topology, canvas), [topology, canvas]);
  const nodes = useMemo(() => flowNodes(topology, layout, texts), [topology, layout, texts]);
  const edges = useMemo(() => flowEdges(topology, layout, choice), [topology, layout, choice]);
  const fit = useFit(layout, size);
  const far = useViewportStore((state) => state.transform[2] < FAR);
  useMeasuredRows(topology);

  const connect = useCallback(
    (connection: Connection) => {
      const route = routeOfDrop(connection.target);
      if (route !== undefined && connection.sourceHandle) {
        onMove(connection.sourceHandle, route);
      }
    },
    [onMove],
  );

  return (
    <div ref={frame} className={styles["canvas"]} data-far={far || undefined}>
      <ReactFlow
        nodes={nodes}
        edges={edges}
        nodeTypes={nodeTypes}
        edgeTypes={edgeTypes}
        connectionLineComponent={DragLine}
        onConnect={connect}
        isValidConnection={(c) => routeOfDrop(c.target) !== undefined}
        connectionRadius={70}
        connectionDragThreshold={4}
        connectOnClick={false}
        nodesDraggable={false}
        nodesFocusable={false}
        edgesFocusable={false}
        elementsSelectable={false}
        onPaneClick={props.onNothing}
        panOnScroll
        zoomOnDoubleClick={false}
        minZoom={0.15}
        maxZoom={1.6}
        // Mounting cards as they come into view costs far more than keeping all of them.
        onlyRenderVisibleElements={false}
        deleteKeyCode={null}
        proOptions={{ hideAttribution: true }}
        aria-label="Map of the cluster"
      >
        {/* From afar the dots are invisible, but drawing them takes a fifth of each frame. */}
        {far ? null : <Background variant={BackgroundVariant.Dots} gap={22} size={1} />}
        <MapControls onFit={fit} />
        {props.children}
      </ReactFlow>
    </div>
  );
}

/** Measures the inbounds' handles again when rows move in a card that keeps its size. */
function useMeasuredRows({ workers }: Topology): void {
  const measure = useUpdateNodeInternals();
  const rows = workers.map((w) => w.inbounds.map((i) => [i.id, i.hops]).join()).join(";");
  const measured = useRef(rows);
  useEffect(() => {
    if (measured.current !== rows) {
      measured.current = rows;
      measure(workers.map((w) => workerId(w.node.id)));
    }
  }, [rows, workers, measure]);
}

/** Fits the map into the view, at first and whenever the layout or the window changes size. */
function useFit(layout: Layout, size: { width: number; height: number } | null): () => void {
  const { setViewport } = useReactFlow();
  const { width, height } = layout;
  const fit = useCallback(() => {
    if (size === null) {
      return;
    }
    const room = { width: size.width - 2 * MARGIN, height: size.height - 2 * MARGIN };
    const zoom = Math.max(0.15, zoomOf({ width, height }, room));
    void setViewport({ x: (size.width - width * zoom) / 2, y: MARGIN, zoom });
  }, [width, height, size, setViewport]);
  useEffect(fit, [fit]);
  return fit;
}
