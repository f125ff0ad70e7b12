/**
 * Clients that exist only as a scenario's workload: a tag on the server to which each writes. It quotes the latest write
 * only if that server leads and has appended it, so a refused write never looks accepted. The log entry that the
 * question is about has such a tag too, where the nodes have their full size.
 */
import { select } from 'd3-selection';
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../../../../workers/core/model/time.ts';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import { translate } from '../../../base/i18n/text.ts';
import { appearanceOf } from '../../../base/protocols/appearance.ts';
import { weakCache } from '../../../base/util/weak-cache.ts';
import type { MarkedEntry } from '../../../run/state/types.ts';
import { totalOverlap, textWidth, type Box } from '../../layout/geometry.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import type { NodeMark } from '../../scene/scene.ts';
import './clients.css';

type Workload = Scenario['workload'];

/** The stage sets all else before it draws, and then keeps labels clear of the `covered` areas. */
export type ClientTags = {
  workload: Workload;
  entries: readonly MarkedEntry[];
  controls: readonly Box[];
  covered: readonly Box[];
};

type Write = { readonly time: Nanoseconds; readonly data: string };

/** A longer write is not quoted (letters). */
const DATA_MAX = 12;
/** A write is quoted for at most this long. Once its last one is not quoted, a client leaves the stage. */
const QUOTED_FOR = SECOND;
/** The tag's half height, and the size of the tip that points at the server (px). */
const HALF_HEIGHT = 9;
const TIP = 5;

const writesIn = weakCache<ReadonlyMap<NodeId, readonly Write[]>>();

/** The writes to each server, in the order of time. */
function writesOf(workload: Workload): ReadonlyMap<NodeId, readonly Write[]> {
  const writes = new Map<NodeId, Write[]>();
  for (const { time, node, process, request } of workload.toSorted((a, b) => a.time - b.time)) {
    const data = appearanceOf(process)?.clientWrites?.(request) ?? null;
    if (data === null) continue;
    if (!writes.has(node)) writes.set(node, []);
    writes.get(node)!.push({ time, data });
  }
  return writes;
}

/** Stacks a node's own tags above it, or below it if they cover less there. */
function stackTags(tags: readonly MarkedEntry[], { spec, box, disc }: NodeMark, taken: readonly Box[]) {
  const own = tags.filter(({ node }) => node === spec.id);
  const stack = (side: -1 | 1) =>
    own.map((tag, at) => ({
      ...tag,
      side,
      x: box.x,
      y: box.y + side * (disc + TIP + HALF_HEIGHT + at * (TIP + 2 * HALF_HEIGHT)),
      halfWidth: textWidth(tag.text, 11) / 2 + HALF_HEIGHT,
      halfHeight: HALF_HEIGHT,
    }));
  const covered = (side: -1 | 1): number => stack(side).reduce((sum, tag) => sum + totalOverlap(tag, taken), 0);
  return stack(covered(1) < covered(-1) ? 1 : -1);
}

export function mountClients(svg: SVGSVGElement, shared: ClientTags): DrawnLayer {
  const layer = select(svg).append('g').attr('class', 'clients').attr('aria-hidden', 'true');
  let written = '[]';
  return {
    draw(scene, { playhead, nodes }) {
      const { workload, controls } = shared;
      // Among small nodes a tag on each would hide the others, and the view of the logs has the same.
      const entries = scene.detail === 'full' ? shared.entries : [];
      const clients = [...writesIn(workload, () => writesOf(workload))].flatMap(([id, writes]) => {
        const latest = writes.findLast(({ time }) => time <= playhead.time);
        const server = nodes.find(({ spec }) => spec.id === id);
        // The kernel makes no request of a server that is down.
        if (!latest || !server?.up) return [];
        const { time, data } = latest;
        const isTaken =
          playhead.time < time + QUOTED_FOR && server.processes.some(({ view }) => view.lastWrite === data);
        if (!isTaken && latest === writes.at(-1)) return [];
        const isQuoted = isTaken && scene.detail === 'full' && data.length <= DATA_MAX;
        const text = isQuoted ? translate('stage.client.writes', { data }) : translate('stage.client');
        return [{ node: id, text, className: '' }];
      });
      const all = [...entries, ...clients];
      const tags = scene.nodes
        .filter(({ inside, spec }) => inside && all.some(({ node }) => node === spec.id))
        .flatMap((node) =>
          stackTags(all, node, [...controls, ...scene.nodes.flatMap((other) => (other === node ? [] : other.box))]),
        );
      const next = JSON.stringify(tags);
      if (next === written) return;
      written = next;
      shared.covered = tags;
      layer.selectChildren().remove();
      for (const { text, className, x, y, halfWidth, side } of tags) {
        const tag = layer.append('g').attr('class', className).attr('transform', `translate(${x} ${y})`);
        tag
          .append('path')
          .attr('d', outlineOf(halfWidth - HALF_HEIGHT))
          .attr('transform', `scale(1 ${-side})`);
        tag.append('text').attr('y', 4).text(text);
      }
    },
  };
}

/** A pill whose straight edges have this half width, with a tip below. */
function outlineOf(half: number): string {
  const arc = `A${HALF_HEIGHT} ${HALF_HEIGHT} 0 0 1`;
  const tip = `H${TIP}l${-TIP} ${TIP} ${-TIP} ${-TIP}H${-half}`;
  return `M${-half} ${-HALF_HEIGHT}H${half}${arc} ${half} ${HALF_HEIGHT}${tip}${arc} ${-half} ${-HALF_HEIGHT}z`;
}
