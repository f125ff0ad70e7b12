import type { Selection } from '../../run/state/types.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';

/** Finds the elements of focusable marks. */
export type Focusable = {
  readonly node: (id: NodeId) => SVGElement | undefined;
  readonly link: (id: LinkId) => SVGElement | undefined;
  readonly packetButton: HTMLButtonElement;
};

/** The keyboard focus among the marks. The stage is one tab stop: the node that was focused last. */
export class Focus {
  target: Selection | null = null;
  /** The stage's tab stop. */
  entrance: NodeId | null = null;
  #isVisible = false;
  readonly #marks: Focusable;
  readonly #changed: () => void;

  /** @param changed called whenever the focus moves */
  constructor(root: HTMLElement, marks: Focusable, changed: () => void, signal: AbortSignal) {
    this.#marks = marks;
    this.#changed = changed;
    const enter = (event: FocusEvent): void => {
      const element = event.target instanceof Element ? event.target : null;
      this.target = element && targetOf(element);
      this.#isVisible = element?.matches(':focus-visible') ?? false;
      if (this.target?.kind === 'node') this.enterAt(this.target.id);
      changed();
    };
    const leave = ({ relatedTarget }: FocusEvent): void => {
      // A move within the stage is handled when the next mark receives the focus.
      if (relatedTarget instanceof Node && root.contains(relatedTarget)) return;
      this.target = null;
      changed();
    };
    root.addEventListener('focusin', enter, { signal });
    root.addEventListener('focusout', leave, { signal });
  }

  /** The target, if it was focused by keyboard. Only then is the focus visible. */
  get shown(): Selection | null {
    return this.#isVisible ? this.target : null;
  }

  give(next: Selection): void {
    if (next.kind !== 'packet') return this.#marks[next.kind](next.id)?.focus({ preventScroll: true });
    // A packet's button must be drawn before it can be focused.
    this.target = next;
    this.#isVisible = true;
    this.#changed();
    this.#marks.packetButton.focus({ preventScroll: true });
  }

  /** Makes a node the stage's tab stop. */
  enterAt(node: NodeId | null): void {
    const before = this.entrance;
    if (before !== null && before !== node) this.#marks.node(before)?.setAttribute('tabindex', '-1');
    this.entrance = node;
    if (node !== null) this.#marks.node(node)?.setAttribute('tabindex', '0');
  }

  /** Call when the focused packet has arrived. The focus returns to the last node. */
  packetGone(): void {
    this.target = null;
    if (document.activeElement === this.#marks.packetButton && this.entrance !== null) {
      this.give({ kind: 'node', id: this.entrance });
    }
  }
}

function targetOf(element: Element): Selection | null {
  const node = element.closest<SVGElement>('[data-node]')?.dataset['node'];
  if (node !== undefined) return { kind: 'node', id: node };
  const link = element.closest<SVGElement>('[data-link]')?.dataset['link'];
  if (link !== undefined) return { kind: 'link', id: link };
  const packet = element.closest<HTMLElement>('.packetbtn')?.dataset['packet'];
  return packet === undefined ? null : { kind: 'packet', id: packet };
}
