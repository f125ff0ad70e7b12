import type { EventChunk } from '../../workers/service/contract.ts';
import type { Scenario } from '../../workers/core/model/scenario.ts';
import type { LinkSpec } from '../../workers/core/model/topology.ts';
import type { Search } from '../../workers/core/model/presentation/process-view.ts';
import { loadDeferredTexts } from '../base/i18n/text.ts';
import { lazyImport, importWithRetry } from '../base/util/lazy-import.ts';
import type { Frame } from '../run/state/types.ts';
import { BOXED_MAX, detailFor, LABELLED_MAX, ROOMY_WIDTH } from './layout/detail.ts';
import type { Camera, Insets } from './paint/camera.ts';
import { anyOverlap, boundsOf, totalOverlap, type Box, type Point, type Size } from './layout/geometry.ts';
import {
  hasRegions,
  insetsOf,
  isCramped,
  isCrowdedMesh,
  isLowForDiscs,
  measureBars,
  roomAround,
  type Bars,
} from './paint/insets.ts';
import { giveKinds, kindsOf, type Kinds } from './scene/kinds.ts';
import type * as LanesModule from './lanes/mount-lanes.ts';
import type { Layers } from './paint/layers.ts';
import type * as LayoutModule from './layout/layout.ts';
import { placeBesideNeighbours } from './layout/neighbours.ts';
import type { Sheet } from './scene/positions.ts';
import { searchIn } from './scene/node-status.ts';
import { Scene, type NodeMark } from './scene/scene.ts';
import { inSlices } from './layout/time-slices.ts';
import type { SearchView } from './scene/search-view.ts';
import type { LaneView, PartOf } from './scene/lane-view.ts';
import { project, identity, type Transform, svgTransform } from './layout/transform.ts';
import type * as GapModule from './layout/gap.ts';

/** Marks are added in batches of at least this size, so that a thousand nodes do not block the page. */
const PORTION = 60;
/** Each batch revisits all earlier marks, so the number of batches is limited. */
const PORTIONS_MAX = 40;
/** On a phone, close nodes of a map stand this much farther apart. In portrait mode the map is this much taller. */
const STRETCH = 1.8;
/** The distance of a new node from its neighbours (layout units). */
const BESIDE = 60;
/** Maximum zoom of a small network (px per layout unit). A network being drawn leaves room for more nodes. */
const CLOSEST = { given: 5, drawn: 3 };
/** Marks up to this far beyond the edge count as visible (px). */
const EDGE = 20;
/** How far `fitLanes` tries moving the lanes down (px). The last 0 moves them back if no offset helps. */
const LANE_TOPS = [0, 8, 16, 28, 44, 0];

/** Nodes in lanes need no forces, so these are loaded on use. */
let forceLayout: typeof LayoutModule | undefined;

async function loadForceLayout(): Promise<void> {
  forceLayout = await importWithRetry(() => import('./layout/layout.ts'));
}

/** Loaded when a node first joins a network. */
let placeInGaps: typeof GapModule.placeInGaps | undefined;

async function loadGaps(): Promise<void> {
  ({ placeInGaps } = await importWithRetry(() => import('./layout/gap.ts')));
}

export type ArrangementParts = {
  readonly sheet: Sheet;
  readonly layers: Layers;
  readonly camera: () => Camera;
  readonly frame: () => Frame | null;
  readonly chunk: () => EventChunk | null;
  readonly scenario: () => Scenario;
  readonly partOf: PartOf;
  /** Draws the first `count` marks of a scene. */
  readonly join: (scene: Scene, count: number) => void;
  readonly redraw: () => void;
  /** Called when all marks of a new scene have been drawn. */
  readonly complete: () => void;
};

/** Keeps the scene in sync with the run's nodes and links, and with the camera. */
export class Arrangement {
  scene: Scene;
  /** Incremented whenever a mark's position changes. */
  version = 0;
  /** Incremented whenever all marks are placed again. */
  placementCount = 0;
  /** Ids of individually moved nodes and of their links, until the next draw. */
  readonly moved = new Set<string>();
  size: Size = { width: 1, height: 1 };
  /** The state of the lanes, if the nodes are laid out in lanes. */
  lanes: LaneView | null = null;
  /** The shortest-path search being drawn, if any. */
  search: SearchView | null = null;
  /** The areas of the run's name, the chips, the tools and the legend. */
  controls: readonly Box[] = [];
  private bars: Bars = { top: 0, bottom: 0 };
  /** The camera's transform when the marks were last placed. */
  private placed: Transform = identity;
  private drawSearch: ((search: Search | null) => SearchView | null) | null = null;
  private readonly parts: ArrangementParts;
  private chunk: EventChunk | null = null;
  private topology = -1;
  private set = '';
  private processes: Scenario['processes'] = [];
  private lanesModule: typeof LanesModule | null = null;
  /** The kind of each node, where known. */
  private known: Kinds = new Map();
  /** The number of queues that each node's frame has room for. */
  private rows: ReadonlyMap<string, number> = new Map();
  /** The frame's nodes when the marks' kinds were last updated. */
  private outlined: Frame['nodes'] = [];
  private stops = { layout: () => {}, land: () => {}, join: () => {} };

  constructor(parts: ArrangementParts) {
    this.parts = parts;
    this.scene = new Scene([], [], parts.sheet.positions);
  }

  /** Rebuilds the scene if the frame has other nodes or links. */
  follow(frame: Frame): void {
    this.followSearch(frame);
    this.followProtocols();
    if (!this.isSame(frame)) this.rebuild(frame);
    else if (frame.nodes.length > 0 && (this.updateKinds() || this.isOutgrown(frame))) {
      // The changed outlines need different margins, so fit again.
      if (this.parts.camera().fitted) this.fit();
      this.place();
    }
  }

  private isOutgrown(frame: Frame): boolean {
    if (!this.scene.lanes || !this.lanesModule?.outgrows(frame, this.rows)) return false;
    this.rows = this.lanesModule.rowsIn(frame, null, this.rows);
    return true;
  }

  /** Rebuilds the scene when the protocols change, so that nodes have their new shapes before their processes start. */
  private followProtocols(): void {
    const { processes } = this.parts.scenario();
    if (processes === this.processes) return;
    const isOther = JSON.stringify(processes) !== JSON.stringify(this.processes);
    this.processes = processes;
    if (!isOther) return;
    this.known = new Map();
    this.rows = new Map();
    this.set = '';
    this.chunk = null;
  }

  /**
   * Nodes need room for distances, so all are placed again when a search begins or ends. The search overlay is loaded
   * with the first search.
   */
  private followSearch(frame: Frame): void {
    const found = searchIn(frame);
    if (found && this.drawSearch === null) {
      this.drawSearch = () => null;
      void importWithRetry(
        async () => (await Promise.all([import('./overlays/search/mount-search.ts'), loadDeferredTexts()]))[0],
      ).then(({ mountSearch }) => {
        this.drawSearch = mountSearch(this.parts.layers);
        const now = this.parts.frame();
        if (now) this.follow(now);
        this.parts.redraw();
      });
    }
    const began = this.search === null;
    this.search = this.drawSearch?.(found) ?? null;
    if (began === (this.search === null)) return;
    const showedAll = this.showsAll;
    this.place();
    if (this.parts.camera().fitted || (showedAll && !this.showsAll)) this.fit();
  }

  /** Whether a frame has the scene's topology. Topology numbers are comparable only within a chunk. */
  private isSame(frame: Frame): boolean {
    const chunk = this.parts.chunk();
    if (chunk === this.chunk && frame.topology === this.topology) return true;
    this.chunk = chunk;
    this.topology = frame.topology;
    const set = `${frame.nodes.map(({ spec }) => `${spec.id}\t${spec.label}`).join('\n')}\n\n${frame.links.map((link) => link.spec.id).join('\n')}`;
    if (set === this.set) return true;
    this.set = set;
    return false;
  }

  private rebuild(frame: Frame): void {
    const { sheet } = this.parts;
    const nodes = frame.nodes.map((node) => node.spec);
    const links = frame.links.map((link) => link.spec);
    const unplaced = nodes.filter((node) => !sheet.positions.has(node.id)).length;
    this.stops.layout();
    this.known = kindsOf(frame.nodes, this.known, this.parts.chunk(), this.parts.scenario());
    if (this.awaitsLanesModule()) return;
    if ((!sheet.moved || !sheet.lanes) && this.layLanes(links)) {
      sheet.restore();
      placeBesideNeighbours(nodes, links, sheet.positions, BESIDE);
      this.takeUp(new Scene(nodes, links, sheet.positions), this.scene.nodes.length === 0);
      return;
    }
    if (!forceLayout) {
      this.rebuildAfter(loadForceLayout());
      return;
    }
    const clients = new Set([...this.known].flatMap(([id, { end }]) => (end ? [id] : [])));
    // A cluster makes room for a new member, unless the user has arranged it.
    const hasGrown = !sheet.moved && unplaced > 0;
    if (
      unplaced > nodes.length / 2 ||
      (hasGrown && !sheet.places && !nodes[0]!.drawn && forceLayout.meshLayout(nodes, links, clients))
    ) {
      const spread = this.size.width < ROOMY_WIDTH ? STRETCH : 1;
      // Lay out only the drawn nodes. Those that joined later go into the gaps, as they did when they joined.
      const drawn = nodes.filter((node) => node.drawn);
      const laidOut = drawn.length > nodes.length / 2 && nodes.length <= LABELLED_MAX ? drawn : nodes;
      this.stops.layout = forceLayout.layOut(
        laidOut,
        links,
        ({ positions, places }) => {
          sheet.stretch = places && this.size.height > this.size.width ? spread : 1;
          for (const [id, { x, y }] of positions) sheet.positions.set(id, { x, y: y * sheet.stretch });
          sheet.restore();
          sheet.places = places;
          this.placeJoined(frame, true);
        },
        clients,
        spread,
      );
      return;
    }
    this.placeJoined(frame, unplaced > 0 || (this.scene.nodes.length === 0 && this.parts.camera().fitted));
  }

  /** Finds a place for each node that has none yet, and draws the scene. */
  private placeJoined(frame: Frame, fitsCamera: boolean): void {
    const { sheet } = this.parts;
    const nodes = frame.nodes.map((node) => node.spec);
    const links = frame.links.map((link) => link.spec);
    if (nodes.some(({ id }) => !sheet.positions.has(id))) {
      if (!placeInGaps) {
        this.rebuildAfter(loadGaps());
        return;
      }
      const regions = new Map(nodes.map(({ id, region }) => [id, region]));
      const inRegions = links.filter(({ ends }) => regions.get(ends[0]) === regions.get(ends[1]));
      placeInGaps(inRegions, sheet.positions, this.known, BESIDE);
      placeBesideNeighbours(nodes, links, sheet.positions, BESIDE);
    }
    this.takeUp(new Scene(nodes, links, sheet.positions), fitsCamera);
  }

  /**
   * Loads the lanes' module when a node first has a column, and then the layout that it needs.
   * @returns whether the scene has to wait for that module
   */
  private awaitsLanesModule(): boolean {
    if (![...this.known.values()].some(({ column }) => column !== undefined)) return false;
    const loading = this.lanesModule
      ? this.lanesModule.loadLayout(this.parts.scenario())
      : importWithRetry(() => import('./lanes/mount-lanes.ts')).then((module) => void (this.lanesModule = module));
    if (loading) this.rebuildAfter(loading);
    return loading !== null;
  }

  private rebuildAfter(loading: Promise<void>): void {
    let stopped = false;
    this.stops.layout = () => {
      stopped = true;
    };
    void loading.then(() => {
      const frame = this.parts.frame();
      if (!stopped && frame) this.rebuild(frame);
    });
  }

  get isFitted(): boolean {
    return this.parts.camera().fitted && !this.parts.sheet.moved;
  }

  /** Lays out the nodes that have lanes to fit the stage. @returns false if no node has a lane */
  private layLanes(links: readonly LinkSpec[], top = 0): boolean {
    const { sheet } = this.parts;
    this.rows = this.lanesModule?.rowsIn(this.parts.frame(), this.parts.chunk(), this.rows) ?? this.rows;
    const plan =
      this.lanesModule?.layOutLanes(
        this.parts.scenario(),
        this.known,
        links,
        { ...this.size, height: this.size.height - top },
        this.rows,
        this.parts.partOf,
        this.parts.frame(),
      ) ?? null;
    sheet.lanes = plan;
    this.placeWords();
    for (const [id, { x, y }] of plan?.positions ?? []) sheet.positions.set(id, { x, y: top + y });
    return plan !== null;
  }

  /** Sets the CSS variables that position the text beside the lanes. */
  private placeWords(): void {
    const holder = this.parts.layers.all.parentElement?.parentElement;
    const { lanes } = this.parts.sheet;
    for (const side of ['left', 'top', 'middle'] as const) {
      if (lanes) holder?.style.setProperty(`--lanes-${side}`, `${Math.round(lanes.words[side])}px`);
      else holder?.style.removeProperty(`--lanes-${side}`);
    }
  }

  private takeUp(scene: Scene, first: boolean): void {
    this.scene = scene;
    this.outlined = [];
    this.lanes =
      this.lanesModule && this.parts.sheet.lanes
        ? (this.lanes ?? this.lanesModule.mountLanes(this.parts.layers.nodes))
        : null;
    scene.lanes = this.parts.sheet.lanes?.lanes ?? null;
    this.updateKinds();
    if (first || this.parts.camera().fitted) this.fit();
    this.place();
    this.drawLand();
    this.stops.join();
    let joined = 0;
    const most = Math.max(scene.nodes.length, scene.links.length);
    const portion = Math.max(PORTION, Math.ceil(most / PORTIONS_MAX));
    this.stops.join = inSlices(
      () => {
        joined += portion;
        this.parts.join(scene, joined);
        this.parts.redraw();
        return joined >= most;
      },
      this.parts.complete,
      first && most > PORTION,
    );
  }

  private drawLand(): void {
    const { sheet, layers } = this.parts;
    const { places } = sheet;
    if (!places || layers.land.hasAttribute('d')) return;
    this.stops.land();
    let stop = (): void => {};
    let stopped = false;
    this.stops.land = () => {
      stopped = true;
      stop();
    };
    // If the module fails to load, the network is drawn without the map.
    void lazyImport(() => import('./paint/land.ts')).then(
      ({ drawLand }) => {
        if (!stopped) stop = drawLand(places, (path) => layers.land.setAttribute('d', path));
      },
      () => {},
    );
  }

  /** @returns whether any node's outline has changed */
  private updateKinds(): boolean {
    const { nodes = [] } = this.parts.frame() ?? {};
    const changed = nodes.filter((node, at) => node !== this.outlined[at]);
    this.outlined = nodes;
    return giveKinds(this.scene, changed, this.known, this.parts.chunk(), this.parts.scenario());
  }

  /**
   * Follows the camera during a gesture without placing the marks again: the layers move as a whole, which needs no
   * repaint. Only a small network keeps the size of its marks while zooming.
   */
  followCamera(): void {
    const { transform } = this.parts.camera();
    const scale = transform.k / this.placed.k;
    if (scale !== 1 && this.scene.nodes.length <= BOXED_MAX) {
      this.place();
      this.parts.redraw();
      return;
    }
    const [x, y] = [transform.x - scale * this.placed.x, transform.y - scale * this.placed.y];
    this.parts.layers.all.style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) scale(${scale})`;
  }

  /** Positions all marks for the current camera, at the level of detail that fits. */
  place(): void {
    this.version += 1;
    this.placementCount += 1;
    const { transform } = this.parts.camera();
    const { nodes } = this.scene;
    this.placed = transform;
    this.parts.layers.all.style.transform = '';
    // A small network keeps its level of detail at any zoom; in a large one, the visible nodes decide.
    const visibleCount =
      nodes.length <= LABELLED_MAX ? nodes.length : nodes.filter((node) => this.isInView(node, EDGE)).length;
    this.placeMarks(transform, visibleCount);
    if (this.scene.detail === 'full' && !this.scene.lanes && this.lacksRoom()) {
      this.scene.detail = 'compact';
      this.scene.place(transform);
    }
    this.parts.layers.land.setAttribute('transform', `${svgTransform(transform)} scale(1 ${this.parts.sheet.stretch})`);
  }

  /** Chooses the level of detail for this many visible nodes, and positions the marks at that level. */
  private placeMarks(transform: Transform, visibleCount: number): void {
    const { scene, size } = this;
    const detail = detailFor(Math.max(visibleCount, 1), size.width, size.height);
    const isTight = detail === 'full' && isCramped(size) && scene.nodes.some(({ kind }) => kind.outline === 'disc');
    scene.detail = scene.lanes?.scaled(transform.k, scene.nodes) ?? (isTight ? 'compact' : detail);
    this.search?.resize(scene.nodes, transform.k, size);
    scene.faces = this.search;
    scene.place(transform);
  }

  /** The margins for fitting the camera. Places the marks at the closest zoom, to measure them at their largest. */
  private measureInsets(): Insets {
    this.placeMarks({ ...identity, k: CLOSEST.given }, this.scene.nodes.length);
    const hasTables = this.parts.chunk()?.events.some(({ view }) => (view?.table?.length ?? 0) > 1);
    return insetsOf(this.scene, this.size, this.bars, hasTables);
  }

  /**
   * Stores the controls' areas, and fits the network again if one covers a node, or a key step needs all in view. A
   * network that the user has arranged moves only at a key step.
   */
  setControls(controls: readonly Box[], isAtStep = false): void {
    this.controls = controls;
    this.bars = measureBars(controls, this.size);
    const isZoomedIn = this.scene.nodes.some((node) => !this.isInView(node, 0));
    const mayMove = this.isFitted || (isAtStep && !isZoomedIn);
    if (mayMove && (this.isCovered || (isAtStep && !this.scene.lanes && !this.showsAll))) this.fit();
  }

  private get isCovered(): boolean {
    return this.scene.nodes.some((node) => totalOverlap(roomAround(node, this.scene), this.controls) > 0);
  }

  /** Moves the lanes down until no control covers a node. @returns false if they have no room */
  private fitLanes(): boolean {
    const { scene } = this;
    const { sheet } = this.parts;
    const links = scene.links.map(({ spec }) => spec);
    for (const top of LANE_TOPS) {
      if (!this.layLanes(links, top)) continue;
      scene.lanes = sheet.lanes!.lanes;
      for (const node of scene.nodes) node.home = sheet.positions.get(node.spec.id) ?? node.home;
      this.placeMarks(identity, scene.nodes.length);
      if (!this.isCovered) break;
    }
    return sheet.lanes !== null;
  }

  /** Whether labels must be dropped: nodes overlap that no user has moved. */
  private lacksRoom(): boolean {
    const { nodes } = this.scene;
    if (this.parts.sheet.moved && !this.parts.camera().fitted) return false;
    return anyOverlap(
      nodes.map(({ box, round, disc }) => (round ? { ...box, halfWidth: disc, halfHeight: disc } : box)),
    );
  }

  /** Whether no node is cut off by the edge. */
  get showsAll(): boolean {
    return this.scene.nodes.every((node) => this.isInView(node, -node.box.halfWidth));
  }

  private isInView({ home }: NodeMark, beyond: number): boolean {
    const { x, y } = project(this.parts.camera().transform, home);
    return x > -beyond && y > -beyond && x < this.size.width + beyond && y < this.size.height + beyond;
  }

  move(node: NodeMark, home: Point): void {
    this.scene.move(node, home, this.parts.camera().transform);
    this.parts.sheet.carry(node.spec.id, home);
    for (const { spec } of [node, ...node.links]) this.moved.add(spec.id);
    this.version += 1;
  }

  fit(): void {
    const { nodes } = this.scene;
    const { sheet } = this.parts;
    if (this.scene.lanes && !sheet.moved && this.fitLanes()) {
      this.parts.camera().rest();
      return;
    }
    const insets = this.measureInsets();
    const isSmall = this.sharesStage || isLowForDiscs(this.scene, this.size);
    const needsRoom = hasRegions(this.scene) || isCrowdedMesh(this.scene) || isSmall || sheet.fillsStage;
    if (!sheet.moved && !sheet.places && needsRoom) this.fillStage(insets);
    this.parts.camera().fit(
      nodes.map((node) => node.home),
      insets,
      nodes.length > LABELLED_MAX ? Infinity : this.parts.scenario().runs ? CLOSEST.drawn : CLOSEST.given,
    );
  }

  /** Whether a view takes a part of the stage. */
  private get sharesStage(): boolean {
    return this.parts.layers.land.closest('.runstage:has(> .stageview)') !== null;
  }

  /** Stretches the layout to the stage's aspect ratio, since regions and many labels need all of its room. */
  private fillStage({ top, right, bottom, left }: Insets): void {
    const { nodes } = this.scene;
    const { width, height } = boundsOf(nodes.map(({ home }) => home));
    const factor = ((this.size.width - left - right) / (this.size.height - top - bottom)) * (height / width);
    if (!(factor > 0 && factor < Infinity)) return;
    for (const node of nodes) {
      node.home = { x: node.home.x * factor, y: node.home.y };
      this.parts.sheet.positions.set(node.spec.id, node.home);
    }
    this.parts.sheet.fillsStage = true;
  }

  /** Fits the camera to some nodes, with a limit on the zoom. */
  fitTo(nodes: readonly NodeMark[]): void {
    this.parts.camera().fit(
      nodes.map((node) => node.home),
      insetsOf(this.scene, this.size, this.bars),
      4,
    );
  }

  destroy(): void {
    this.stops.layout();
    this.stops.land();
    this.stops.join();
  }
}
