import type { Json } from '../../util/json.ts';

/**
 * Where a setting may be changed while a run plays, by an intervention, so that it takes hold at once. What it may be
 * is said by the scenario's parameter that sets it; a scenario that has none does not offer it.
 * Texts: `setting.NAME` as it stands inside a sentence ("the policy"), `setting.NAME.one` of a list's single value, and
 * of each choice `setting.NAME.CHOICE`, with `setting.NAME.CHOICE.how` in a line.
 */
export type Live = {
  /**
   * The nodes with which it is shown are those that the configuration names under this key; null: all that it names
   * nowhere.
   */
  readonly at: string | null;
  /** Those who are told, by the same kind of key, where they are others. */
  readonly to?: string;
  /**
   * Its value is a list: one for each of the nodes that the configuration names under this key, with whom it is shown
   * as well.
   */
  readonly each?: string;
  /** With `each`: the last value of the list also holds for the nodes after it. */
  readonly repeats?: true;
  /** Its value is a list of nodes, those for which it holds. Needs no parameter. */
  readonly members?: true;
  /** Its value is a node: every node offers to be it, by the text `setting.NAME.here`. */
  readonly here?: true;
  /** How a press makes it more or less: by one, by about a tenth, or twofold. */
  readonly step?: 'one' | 'tenth' | 'double';
  /**
   * The choices in groups, whose names are the texts `setting.NAME.group.ID`. Such a setting names the run above its
   * stage.
   */
  readonly groups?: readonly { readonly id: string; readonly choices: readonly string[] }[];
  /** It means something only while another setting has this value. */
  readonly when?: { readonly setting: string; readonly is: Json };
  /** Its value stands beside the name of the choice that it belongs to: the text `setting.NAME.beside`. */
  readonly beside?: true;
};

/** A setting, by its key in the protocol's configuration, with some of the nodes. */
export type Control = Live & { readonly setting: string };
