import { select } from 'd3-selection';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Queue } from '../../../workers/core/model/presentation/process-view.ts';
import { currentLanguage } from '../../base/i18n/text.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import type { LayerLabels } from '../labels/place.ts';
import { drawTexts } from '../paint/placer.ts';
import type { Box } from '../layout/geometry.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { committedIn, logHuesIn, drawLogs, withStaleMark } from './logs.ts';
import { labelsIn } from '../scene/node-status.ts';
import { frameBadge } from '../scene/roles.ts';
import { drawFramedQueues, widestLabelInColumn } from './framed-queues.ts';
import { drawQueuesBeside, measureRoomBeside, type Beside } from './queue-places.ts';
import './sources.css';

/** The layer of all nodes' queues, above the nodes: rows in a frame, or slots beside a smaller node. */
export type QueueLayer = {
  /** @returns the areas and captions of the slots beside nodes */
  draw(scene: Scene, frame: Frame, stageWidth: number): LayerLabels;
};

/** Most events give a node new queues that look the same, so their `content` is compared. */
type Drawn = { readonly queues: readonly Queue[]; readonly content: string; readonly box: Box; readonly rest: string };

export function mountQueues(svg: SVGSVGElement): QueueLayer {
  const layer = select(svg).append('g').attr('class', 'queues').attr('aria-hidden', 'true');
  const captions = layer.append('g');
  const drawn = new WeakMap<SVGGElement, Drawn>();
  const slots = new WeakMap<SVGGElement, readonly Beside[]>();
  let hues: ReadonlyMap<string, string> = new Map();
  return {
    draw(scene, { nodes }, width) {
      const states = new Map(nodes.map((node) => [node.spec.id, node]));
      const names = labelsIn((id) => states.get(id));
      const committed = committedIn(nodes);
      hues = logHuesIn(nodes, hues);
      const groups = layer
        .selectAll<SVGGElement, NodeMark>('g.of')
        .data(
          scene.nodes.filter(({ spec }) => queuesOf(states, spec.id).length > 0),
          ({ spec }) => spec.id,
        )
        .join((enter) => enter.append('g').attr('class', 'of'))
        .each(function drawNode(mark) {
          const queues = queuesOf(states, mark.spec.id);
          const marked = queues.map((queue) => withStaleMark(queue, nodes));
          const logs = marked.map(({ name, isLog, isStale }) =>
            isLog ? [committed.get(name), hues.get(name), isStale] : [],
          );
          // A frame's title is its label and its badge, so text beside it begins after both.
          const label = [mark.spec.label, frameBadge(states.get(mark.spec.id))].filter(Boolean).join(' · ');
          const rest = `${label} ${width} ${currentLanguage()} ${logs.join()}`;
          const last = drawn.get(this);
          const content = last?.queues === queues ? last.content : JSON.stringify(queues);
          drawn.set(this, { queues, content, box: mark.box, rest });
          if (last?.box === mark.box && last.content === content && last.rest === rest) return;
          slots.delete(this);
          const group = select<SVGGElement, unknown>(this);
          group
            .attr('transform', `translate(${mark.box.x.toFixed(1)} ${mark.box.y.toFixed(1)})`)
            .selectChildren()
            .remove();
          if (mark.outline === 'frame' && queues.some(({ isLog }) => isLog)) {
            drawLogs(group, marked, mark, committed, hues);
          } else if (mark.outline === 'frame') {
            drawFramedQueues(
              group,
              scene.lanes?.band ? unnamed(queues) : queues,
              { ...mark, spec: { ...mark.spec, label } },
              widestLabelInColumn(mark, scene.nodes),
            );
          } else {
            const room = measureRoomBeside(mark, scene.nodes, width);
            slots.set(this, drawQueuesBeside(group, queues, mark, room, names));
          }
        });
      const beside = groups.nodes().flatMap((group) => slots.get(group) ?? []);
      const labels = beside.flatMap(({ caption }) => caption ?? []);
      return {
        labels,
        taken: beside.flatMap(({ area }) => area ?? []),
        draw: (placement) => drawTexts(captions, 'qsays halo', labels, placement),
      };
    },
  };
}

function queuesOf(nodes: ReadonlyMap<NodeId, NodeAt>, id: NodeId): readonly Queue[] {
  const at = nodes.get(id);
  return (at?.up && at.processes.findLast(({ view }) => view.queues !== undefined)?.view.queues) || [];
}

/** Below a queue of tickets, a frame's only queue is a copy of that queue, so it needs no name of its own. */
function unnamed(queues: readonly Queue[]): readonly Queue[] {
  return queues.length === 1 ? queues.map((queue) => ({ ...queue, name: '' })) : queues;
}
