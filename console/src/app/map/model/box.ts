/** A rectangle in map units; x goes right, y down. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}
