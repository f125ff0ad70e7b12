/** How one branch of a run is made of another. */
import type { Address, Intervention } from '../model/intervention.ts';
import type { Drawing } from '../model/placement.ts';

/** Branches of one run are numbered as they are made; 0 is the run as the scenario has it. */
export type BranchId = number;

/** Every change of the interventions makes a branch, and every change of what the run begins with. */
export type BranchEdit =
  /** Its `id` is given where it is not new, as in a recording. */
  | { readonly kind: 'add'; readonly id?: string; readonly at: Address; readonly do: Intervention }
  | { readonly kind: 'remove'; readonly id: string }
  | { readonly kind: 'replace'; readonly id: string; readonly do: Intervention }
  /** What the run begins with becomes another. It has no place on the tape. */
  | { readonly kind: 'draw'; readonly do: Drawing };
