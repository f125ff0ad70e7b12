import type { Json } from '../../util/json.ts';

/**
 * How the page offers a setting during a run, where a change is a `configure` intervention. The scenario's parameter
 * for the setting gives the allowed values; without such a parameter the setting is not offered.
 *
 * Texts: `setting.NAME` is the name inside a sentence ("the policy"), `setting.NAME.one` names one value of a list,
 * `setting.NAME.CHOICE` names a choice, and `setting.NAME.CHOICE.how` explains the choice in one line.
 */
export type Live = {
  /**
   * The configuration key that lists the nodes whose inspector shows the setting; null for all nodes that no key lists.
   */
  readonly at: string | null;
  /** The configuration key that lists the nodes which receive the change, if these differ from `at`. */
  readonly to?: string;
  /**
   * The setting is a list with one value for each node under this configuration key. Each of these nodes shows its own
   * value too.
   */
  readonly each?: string;
  /** With `each`: the last value of the list also holds for the nodes after it. */
  readonly repeats?: true;
  /** The setting is a list of nodes, and each node shows whether it is a member. Needs no parameter. */
  readonly members?: true;
  /** The setting is a node id. Each node's inspector has a button, `setting.NAME.here`, that sets it to that node. */
  readonly here?: true;
  /** The step of the plus and minus buttons: by one, by about a tenth, or by a factor of two. */
  readonly step?: 'one' | 'tenth' | 'double';
  /**
   * Groups of choices, named by the texts `setting.NAME.group.ID`. The value of such a setting is shown above the stage
   * as the run's name.
   */
  readonly groups?: readonly { readonly id: string; readonly choices: readonly string[] }[];
  /** The setting only applies while another setting has a given value. */
  readonly when?: { readonly setting: string; readonly is: Json };
  /** The setting's value is shown beside the name of its choice, with the text `setting.NAME.beside`. */
  readonly beside?: true;
};

/** A live setting with its key in the protocol's configuration. */
export type Control = Live & { readonly setting: string };
