import { withoutHidden } from '../run/frames/hidden.ts';
import type { ConditionPeriod } from '../../workers/core/model/condition.ts';
import type { Frame, Session, SessionState } from '../run/state/types.ts';
import type { PacketId } from '../../workers/core/model/packet.ts';
import type { Scenario } from '../../workers/core/model/scenario.ts';
import type { LinkId, NodeId } from '../../workers/core/model/topology.ts';
import type { ProcessView } from '../../workers/core/model/presentation/process-view.ts';
import { currentLanguage, translate } from '../base/i18n/text.ts';
import { appearanceOf } from '../base/protocols/appearance.ts';
import { importWithRetry } from '../base/util/lazy-import.ts';
import { findTable } from './scene/node-status.ts';
import { packetName } from './scene/packet-name.ts';
import type { Arrangement } from './arrangement.ts';
import { watchTokens } from '../base/ui/tokens.ts';
import { stageTokens } from './paint/colours.ts';
import { culpritFinder } from './scene/culprits.ts';
import type { Cuts } from './paint/cut-layers.ts';
import type { CutGroup } from './scene/cuts.ts';
import { labelsAll, NAMED_MAX, wordDetailFor } from './layout/detail.ts';
import { describer, type StageDescription } from './scene/description.ts';
import type { Focus } from './input/focus.ts';
import type { Box, Point } from './layout/geometry.ts';
import type { Layers } from './paint/layers.ts';
import { LazyLayer, type DrawnLayer, type Holds } from './paint/lazy-layer.ts';
import { linkLabels } from './paint/link-labels.ts';
import { nodeLabels, placedWords, ringsOfSelection } from './paint/node-labels.ts';
import { withPlaces, type LayerLabels } from './labels/place.ts';
import { labelPlacer } from './paint/placer.ts';
import { mountDragLayer } from './paint/drag-layer.ts';
import { LinkAppearances } from './scene/link-appearance.ts';
import { mountLinks } from './paint/links.ts';
import { Appearance } from './scene/appearance.ts';
import { VersionSpread } from './scene/version-spread.ts';
import { NodeAppearances } from './scene/node-appearance.ts';
import { mountNodes } from './paint/nodes.ts';
import { mountOverlay } from './paint/overlay.ts';
import { mountPackets } from './paint/packets.ts';
import type { NodeMark, Scene } from './scene/scene.ts';
import type { Splits } from './scene/split.ts';

/** Time budget of one batch of redraws after a camera move (ms). */
const CATCHING_UP = 8;

const NO_SPLITS: Splits = { list: [], marks: [], inSheet: new Map() };

export type PictureParts = {
  readonly root: HTMLElement;
  readonly layers: Layers;
  readonly session: Session;
  readonly heal: (group: CutGroup) => void;
  readonly redraw: () => void;
  readonly described: (description: StageDescription) => void;
};

/** Draws all layers of a stage for one frame, writing only the changes since the last draw. */
export class StagePicture {
  readonly versions = new VersionSpread();
  readonly appearance = new Appearance();
  readonly nodes;
  readonly links;
  readonly packets;
  readonly over;
  readonly colours;
  /** The links that the hovered action would cut. */
  preview: ReadonlySet<LinkId> = new Set();
  /** The packet that the pointer holds. */
  held: { readonly packet: PacketId; readonly at: Point } | null = null;
  /** Links that the user has just cut; their cracks are animated. */
  readonly opening = new Set<LinkId>();
  splits = NO_SPLITS;
  private readonly parts: PictureParts;
  private readonly groups;
  private readonly dragLayers;
  private readonly nodeAppearances = new NodeAppearances(this.appearance, this.versions);
  private readonly linkAppearances = new LinkAppearances(this.appearance);
  private readonly placeLabels = labelPlacer();
  private readonly findCulprits = culpritFinder();
  private readonly reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  private readonly describe;
  private carried: NodeMark | null = null;
  private lifted: ReadonlySet<LinkId> = new Set();
  private cuts: Cuts | null = null;
  /** The inputs of the last draw, and the ids that were selected, hovered or focused then. */
  private drawn: { readonly from: readonly unknown[]; readonly lookedAt: readonly string[] } = {
    from: [],
    lookedAt: [],
  };
  private rootAttributes = '';
  private wasApart = false;
  private loading = false;
  private loadsBlocks = false;
  private readonly gossip;
  private readonly arrows;
  private readonly regions;
  private readonly clients;
  private readonly keyStep;
  private readonly conditionLabels;
  private conditions: readonly ConditionPeriod[] = [];

  constructor(parts: PictureParts) {
    const { root, layers, session } = parts;
    this.parts = parts;
    this.nodes = mountNodes(layers.nodes, layers.moving.nodes);
    this.dragLayers = { nodes: mountDragLayer(layers.moving.nodes), links: mountDragLayer(layers.moving.links) };
    const lazy = (holds: Holds | null, load: () => Promise<DrawnLayer>) => new LazyLayer(holds, load, parts.redraw);
    this.groups = lazy(
      ({ groups }) => groups !== undefined,
      async () => (await import('./paint/groups.ts')).mountGroups(layers.links),
    );
    this.gossip = lazy(
      ({ gossip }) => gossip !== undefined,
      async () => (await import('./overlays/gossip/gossip.ts')).mountGossip(layers.links),
    );
    this.arrows = lazy(
      ({ arrows }) => arrows !== undefined,
      async () =>
        (await import('./overlays/arrows/arrows.ts')).mountArrows(layers.links, () => this.appearance.lookedAt),
    );
    this.regions = lazy(
      (_view, { region }) => region !== undefined,
      async () => (await import('./overlays/regions/regions.ts')).mountRegions(layers.links),
    );
    this.clients = lazy(
      ({ strip }) => strip !== undefined,
      async () => (await import('./overlays/clients/clients.ts')).mountClients(layers.moving.nodes, session),
    );
    this.keyStep = lazy(null, async () =>
      (await import('./overlays/key-step/key-step.ts')).mountKeyStep(root, layers, session),
    );
    this.conditionLabels = lazy(null, async () =>
      (await import('./overlays/conditions/conditions.ts')).mountConditions(layers.links, () => this.conditions),
    );
    this.links = mountLinks(layers.links);
    this.packets = mountPackets(layers.packets, layers.moving.links, parts.redraw);
    this.over = mountOverlay(layers.all);
    this.colours = watchTokens(root, stageTokens, parts.redraw);
    this.describe = describer(parts.described);
  }

  showConditions(conditions: readonly ConditionPeriod[]): void {
    if (conditions.length + this.conditions.length === 0) return;
    this.conditions = conditions;
    this.conditionLabels.want();
    this.parts.redraw();
  }

  /** Lifts a dragged node and its links into separate layers. Null puts them back. */
  raise(node: NodeMark | null, scene: Scene): void {
    if (node === this.carried) return;
    this.carried = node;
    this.dragLayers.nodes.restore();
    this.dragLayers.links.restore();
    this.lifted = new Set(node?.links.map(({ spec }) => spec.id));
    if (!node) return;
    this.dragLayers.nodes.raise([this.nodes.marks.element(scene.nodes.indexOf(node))]);
    // A crack of the sheet lies over the links that it cuts.
    if (this.splits.list.length === 0) {
      this.dragLayers.links.raise(node.links.map((link) => this.links.marks.element(scene.links.indexOf(link))));
    }
  }

  /** Draws the first `count` marks of a scene. */
  join(scene: Scene, count: number): void {
    this.raise(null, scene);
    this.drawn = { from: [], lookedAt: [] };
    this.links.join(scene, count);
    this.nodes.join(scene, count);
  }

  /** Draws more of the marks that the camera has moved. */
  catchUp(): void {
    const until = performance.now() + CATCHING_UP;
    const layers = [this.nodes.marks, this.links.marks];
    for (const marks of layers) if (performance.now() < until) marks.catchUp(until);
  }

  /** Whether marks that the camera has moved are still waiting to be redrawn. */
  get isLate(): boolean {
    return this.nodes.marks.late || this.links.marks.late;
  }

  /** @param stepNode finds the node of the latest step, which is never an event of a hidden layer */
  draw(frame: Frame, state: SessionState, arrangement: Arrangement, focus: Focus, stepNode: () => NodeId | null): void {
    const { scene, lanes, search } = arrangement;
    const culprits = this.findCulprits(frame, state);
    lanes?.update(frame, scene);
    this.appearance.update(frame, {
      selection: state.selection,
      hover: state.hover,
      focus: focus.shown,
      preview: this.preview,
      culprits,
      lanes,
      search,
      outlined: this.reducedMotion.matches ? stepNode() : null,
      hidesLogs: state.hasStageView,
      isPaused: !state.playing,
      showsLatency: !lanes && showsLatency(state.info.scenario),
    });
    if (this.appearance.apart && !this.cuts) {
      this.loadCuts();
      return;
    }
    if (!this.loadsBlocks && labelsAll(scene.detail) && hasBlocks(scene, frame)) this.loadBlocks();
    this.drawMarks(frame, state, arrangement);
    this.drawPacketButton(frame, state, scene, focus);
    const { root } = this.parts;
    const rootAttributes = `${scene.detail} ${culprits !== null} ${currentLanguage()}`;
    if (rootAttributes !== this.rootAttributes) {
      root.dataset['detail'] = scene.detail;
      root.classList.toggle('wrong', culprits !== null);
      root.setAttribute('aria-label', translate('stage.network'));
      this.over.exit.textContent = translate('stage.left');
    }
    this.rootAttributes = rootAttributes;
    this.describe({
      spreads: this.versions.spreading,
      root: this.appearance.root,
      empty: frame.nodes.length === 0,
      cluster: this.appearance.islands !== null,
      searches: search !== null,
      hasGossip: this.gossip.wanted,
      hasArrows: this.arrows.wanted,
      hasLanes: lanes !== null,
      isFitted: arrangement.isFitted,
    });
  }

  /** Loads the cuts' module at the first cut. Drawing waits for it, so that the crack's animation is not missed. */
  loadCuts(): void {
    if (this.loading) return;
    this.loading = true;
    void importWithRetry(() => import('./paint/cut-layers.ts')).then(({ mountCuts }) => {
      this.cuts = mountCuts(this.parts.layers.links, this.over.cuts, this.parts.heal);
      this.parts.redraw();
    });
  }

  private loadBlocks(): void {
    this.loadsBlocks = true;
    void importWithRetry(() => import('./paint/block.ts')).then(({ blockPainter }) => {
      this.appearance.blockPainter = blockPainter;
      this.parts.redraw();
    });
  }

  /**
   * The marks that may have changed since the last draw; null means all. In a large network these are usually only the
   * marks that the user points at or moves, and the nodes with an event.
   */
  private touched(
    frame: Frame,
    { scene, placementCount, moved }: Arrangement,
  ): Readonly<Record<'nodes' | 'links', ReadonlySet<string> | null>> {
    const {
      attention: { selection, culprits, preview, lanes, search, outlined },
      lookedAt,
      changed,
      epoch,
    } = this.appearance;
    const from = [
      frame.links,
      frame.panels,
      scene,
      placementCount,
      epoch,
      this.splits,
      selection?.kind === 'packet',
      selection?.group,
      culprits,
      preview,
      lanes,
      search,
      outlined,
    ];
    const same =
      !lanes &&
      this.opening.size === 0 &&
      from.length === this.drawn.from.length &&
      from.every((each, at) => each === this.drawn.from[at]);
    const touched = same ? new Set([...lookedAt, ...this.drawn.lookedAt, ...moved, ...changed]) : null;
    // Whether a node is up to date depends on all other nodes, and so does the position of its label.
    const all = labelsAll(scene.detail) || (changed.size > 0 && this.versions.spreading);
    this.drawn = { from, lookedAt };
    moved.clear();
    changed.clear();
    return { nodes: all ? null : touched, links: touched };
  }

  /** Draws the cracks and overlays, and returns each layer's labels, which are drawn once they have been placed. */
  private drawOverlays(
    frame: Frame,
    state: SessionState,
    arrangement: Arrangement,
    queues: readonly Box[],
  ): LayerLabels[] {
    const { scene, search, version, size, controls } = arrangement;
    const { appearance, opening } = this;
    this.splits = this.cuts?.find(frame, state, { scene, version, size, controls, queues }, appearance) ?? NO_SPLITS;
    // The first frame without cuts must still run, to erase the previous cuts.
    const cuts = appearance.apart || this.wasApart ? this.cuts : null;
    this.wasApart = appearance.apart;
    cuts?.cracks.draw(this.splits.list, (list) => {
      const isOpening = list.some((link) => opening.has(link));
      for (const link of list) opening.delete(link);
      return isOpening;
    });
    if (state.litStep) this.keyStep.want();
    const layers = [
      search,
      this.keyStep,
      this.clients,
      this.groups,
      this.gossip,
      this.arrows,
      this.regions,
      this.conditionLabels,
    ];
    const layerLabels = layers.flatMap((layer) => layer?.draw(scene, frame, size) ?? []);
    return cuts ? [...layerLabels, cuts.labelsOf(this.splits, frame, scene, appearance)] : layerLabels;
  }

  private drawMarks(frame: Frame, state: SessionState, arrangement: Arrangement): void {
    const { scene, size, lanes } = arrangement;
    const laneLayer = lanes?.draw(size.width);
    const queues = laneLayer?.taken ?? [];
    const taken = [...arrangement.controls, ...queues];
    const overlays = this.drawOverlays(frame, state, arrangement, queues).concat(laneLayer ?? []);
    const detail = lanes ? scene.detail : wordDetailFor(scene.detail, size.width, size.height);
    const labelsOfNodes = nodeLabels(scene, this.appearance, detail);
    const labelsOfLinks = linkLabels(scene, this.appearance, detail);
    const labels = [...labelsOfNodes, ...labelsOfLinks, ...overlays.flatMap((overlay) => overlay.labels)];
    const lines = overlays.flatMap((overlay) => overlay.lines ?? []);
    const obstacles = [
      ...arrangement.controls,
      ...ringsOfSelection(scene, this.appearance),
      ...overlays.flatMap((overlay) => overlay.taken ?? []),
    ];
    const placement = this.placeLabels(labels, arrangement, obstacles, lines);
    for (const overlay of overlays) overlay.draw?.(placement);
    this.drawNetwork(frame, arrangement, placedWords(labelsOfNodes, placement));
    this.links.drawTexts(withPlaces(labelsOfLinks, placement));
    const boxes = [...placement.values()].map(({ box }) => box);
    this.drawPackets(frame, state, scene, [...taken, ...boxes]);
  }

  private drawNetwork(frame: Frame, arrangement: Arrangement, beside: ReturnType<typeof placedWords>): void {
    const { scene } = arrangement;
    const { inSheet } = this.splits;
    const until = performance.now() + CATCHING_UP;
    const touched = this.touched(frame, arrangement);
    const appearanceOfNode = (node: NodeMark) => {
      const { words = null, offset } = beside.get(node.spec.id) ?? {};
      return this.nodeAppearances.of(node, words, offset);
    };
    const opens = (id: LinkId): boolean => !inSheet.has(id) && this.opening.delete(id);
    this.nodes.draw(scene, appearanceOfNode, frame.playhead.time, beside.keys(), touched.nodes, until);
    this.links.draw(scene, (link) => this.linkAppearances.of(link, opens), inSheet, touched.links, until);
  }

  private drawPackets(frame: Frame, state: SessionState, scene: Scene, taken: Box[]): void {
    const selected = state.selection?.kind === 'packet' ? state.selection.id : null;
    this.packets.draw(withoutHidden(frame, state.hidden), scene, this.colours.colours(), {
      selected,
      still: this.reducedMotion.matches,
      held: this.held,
      lifted: this.lifted,
      viewOf: this.viewOf,
      matching: state.filter?.packets ?? (state.litStep ? new Set(state.litStep.packets) : null),
      // A key step names its messages along their whole way.
      namedMax: state.showsKeyStep ? 0 : NAMED_MAX[state.playing ? 'playing' : 'paused'],
      taken,
    });
  }

  private readonly viewOf = (node: NodeId, process: string): ProcessView | undefined =>
    this.appearance.nodeAt(node)?.processes.find((each) => each.process === process)?.view;

  /** One packet at most is a real button: the one that is held, focused, pointed at or selected, in this order. */
  private drawPacketButton(frame: Frame, { hover, selection }: SessionState, scene: Scene, focus: Focus): void {
    const wanted =
      this.held?.packet ?? [focus.target, hover, selection].find((each) => each?.kind === 'packet')?.id ?? null;
    const place = wanted === null ? null : this.packets.placeOf(wanted);
    const focused = focus.target?.kind === 'packet';
    if (focused && place === null) focus.packetGone();
    this.over.drawPacketButton(
      place,
      place ? packetName(frame, place.packet, scene) : '',
      focused && focus.shown !== null,
    );
  }
}

function hasBlocks(scene: Scene, frame: Frame): boolean {
  return scene.nodes.some(({ outline }) => outline === 'disc') || frame.nodes.some(findTable);
}

function showsLatency({ runs, source, processes }: Scenario): boolean {
  return (runs ?? source) !== undefined && !processes.some(({ protocol }) => appearanceOf(protocol)?.hidesLatency);
}
