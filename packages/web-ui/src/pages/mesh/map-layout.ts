import { graphlib, layout } from '@dagrejs/dagre';
import type { MapPart } from './map-selection';

interface Point {
  readonly x: number;
  readonly y: number;
}

export const BOX = { width: 168, height: 32 } as const;

export interface MapLayout {
  readonly width: number;
  readonly height: number;
  /** The top left corner of each service, in the order of the part. */
  readonly boxes: readonly Point[];
  /** The SVG path of each call, in the order of the part. */
  readonly paths: readonly string[];
}

/** Places callers to the left of the services that they call. */
export function layOut({ services, calls }: MapPart): MapLayout {
  // The graph keeps its nodes in a plain object, so it gets numbers instead of names from strangers.
  const idOf = (service: string): string => `n${services.indexOf(service)}`;
  const graph = new graphlib.Graph();
  graph.setGraph({ rankdir: 'LR', nodesep: 10, edgesep: 6, ranksep: 44, marginx: 16, marginy: 16 });
  for (const service of services) graph.setNode(idOf(service), { ...BOX });
  for (const { Source, Destination } of calls) graph.setEdge(idOf(Source), idOf(Destination), {});
  layout(graph);
  const centreOf = (service: string): Point => graph.node(idOf(service)) as Point;
  const { width, height } = graph.graph() as { readonly width: number; readonly height: number };
  return {
    width,
    height,
    boxes: services.map(centreOf).map(({ x, y }) => ({ x: x - BOX.width / 2, y: y - BOX.height / 2 })),
    paths: calls.map(({ Source, Destination }) => {
      const { points } = graph.edge(idOf(Source), idOf(Destination)) as { readonly points: readonly Point[] };
      return pathOf(centreOf(Source), points.slice(1, -1), centreOf(Destination));
    }),
  };
}

/** The path passes each column of boxes horizontally, in the gap that the layout has left, and bends only between columns. */
function pathOf(from: Point, bends: readonly Point[], to: Point): string {
  const half = (Math.sign(to.x - from.x) * BOX.width) / 2;
  // Every second bend is in a column of boxes.
  const stops = [...bends.filter((_, at) => at % 2 === 1), to];
  let last = { x: from.x + half, y: from.y };
  let path = `M${last.x} ${last.y}`;
  for (const stop of stops) {
    const middle = (last.x + stop.x - half) / 2;
    path += `C${middle} ${last.y} ${middle} ${stop.y} ${stop.x - half} ${stop.y}`;
    last = { x: stop.x + half, y: stop.y };
    if (stop !== to) path += `H${last.x}`;
  }
  return path;
}
