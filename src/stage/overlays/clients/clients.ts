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
import type { Frame, MarkedEntry, Session } from '../../../run/state/types.ts';
import { measureText } from '../../labels/forms.ts';
import { withPlaces, type Label } from '../../labels/place.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import type { NodeMark, Scene } from '../../scene/scene.ts';
import './clients.css';

type Workload = Scenario['workload'];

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

/** A tag for each running server that a client writes to, which quotes the latest write if the server has taken it. */
function listClients(workload: Workload, { playhead, nodes }: Frame, { detail }: Scene): MarkedEntry[] {
  return [...writesIn(workload, () => writesOf(workload))].flatMap(([id, writes]) => {
    const latest = writes.findLast(({ time }) => time <= playhead.time);
    const server = nodes.find(({ spec }) => spec.id === id);
    // The kernel makes no request of a server that is down.
    if (!latest || !server?.up) return [];
    const { time, data } = latest;
    const isJustAccepted =
      playhead.time < time + QUOTED_FOR && server.processes.some(({ view }) => view.lastWrite === data);
    if (!isJustAccepted && latest === writes.at(-1)) return [];
    const isQuoted = isJustAccepted && detail === 'full' && data.length <= DATA_MAX;
    const text = isQuoted ? translate('stage.client.writes', { data }) : translate('stage.client');
    return [{ node: id, text, className: '' }];
  });
}

/** The label of a node's tag number `at`. Its places alternate above and below; the far ones clear the earlier tags. */
function labelTag(tag: MarkedEntry, node: NodeMark, at: number): Label & MarkedEntry {
  const { x, y, halfHeight } = node.box;
  const near = halfHeight + HALF_HEIGHT + 1;
  const far = near + at * (TIP + 2 * HALF_HEIGHT);
  const places = () => [-near, near, -far, far].map((dy) => ({ x, y: y + dy }));
  const forms = [{ halfWidth: measureText(tag.text, 12) / 2 + HALF_HEIGHT, halfHeight: HALF_HEIGHT, places }];
  return { ...tag, id: `tag ${at} ${tag.node}`, priority: 'tag', forms, owners: [node] };
}

export function mountClients(svg: SVGSVGElement, { store }: Session): DrawnLayer {
  const layer = select(svg).append('g').attr('class', 'clients').attr('aria-hidden', 'true');
  let drawnKey = '[]';
  return {
    draw(scene, frame) {
      const { info, markedEntries } = store.getState();
      // Among small nodes a tag on each would hide the others, and the view of the logs has the same.
      const entries = scene.detail === 'full' ? (markedEntries ?? []) : [];
      const tags = [...entries, ...listClients(info.scenario.workload, frame, scene)];
      const labels = scene.nodes.flatMap((node) =>
        tags.filter((tag) => node.inside && tag.node === node.spec.id).map((tag, at) => labelTag(tag, node, at)),
      );
      return {
        labels,
        draw(placement) {
          const placed = withPlaces(labels, placement);
          const key = JSON.stringify(placed.map(({ text, className, box }) => [text, className, box]));
          if (key === drawnKey) return;
          drawnKey = key;
          layer.selectChildren().remove();
          for (const { text, className, box, place } of placed) {
            const tag = layer.append('g').attr('class', className).attr('transform', `translate(${box.x} ${box.y})`);
            const outline = tag.append('path').attr('d', outlineOf(box.halfWidth - HALF_HEIGHT));
            if (place % 2 === 1) outline.attr('transform', 'scale(1 -1)');
            tag.append('text').attr('y', 4).text(text);
          }
        },
      };
    },
  };
}

/** A pill whose straight edges have this half width, with a tip below. */
function outlineOf(half: number): string {
  const arc = `A${HALF_HEIGHT} ${HALF_HEIGHT} 0 0 1`;
  const tip = `H${TIP}l${-TIP} ${TIP} ${-TIP} ${-TIP}H${-half}`;
  return `M${-half} ${-HALF_HEIGHT}H${half}${arc} ${half} ${HALF_HEIGHT}${tip}${arc} ${-half} ${-HALF_HEIGHT}z`;
}
