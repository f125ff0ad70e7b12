import type { Json } from '../../util/json.ts';

/**
 * Describes the UI control that changes a setting during a run, by a `configure` intervention. The allowed values come
 * from the scenario's parameter for the setting; without such a parameter there is no control.
 *
 * Translation keys: `setting.NAME` is the name inside a sentence ("the policy"), `setting.NAME.one` names one value of
 * a list, `setting.NAME.CHOICE` names a choice, and `setting.NAME.CHOICE.how` explains the choice in one line.
 */
export type Live = {
  /**
   * The configuration key, such as `servers`, that lists the nodes whose inspector panel shows this control. If null,
   * the control is shown on the nodes that no such key lists.
   */
  readonly at: string | null;
  /**
   * Which nodes receive a changed value: those listed under this configuration key. Default: the nodes that show the
   * control.
   */
  readonly to?: string;
  /**
   * If the setting is a list with one value per node, such as a weight per server: the configuration key that lists
   * those nodes. Each node's inspector then also shows that node's own value.
   */
  readonly each?: string;
  /** For a list with one value per node: if the list is too short, its last value applies to the remaining nodes. */
  readonly repeats?: true;
  /**
   * For a list with one value per node: while its values are all equal and the run's policy is one of `under`, the page
   * offers values in proportion to the list `to`. Translation keys: `setting.NAME.proportional` labels the button, and
   * `setting.NAME.proportional.how` extends a policy's line (`{how}`) in the menu that starts a second run.
   */
  readonly proportional?: { readonly to: string; readonly under: readonly string[] };
  /**
   * The setting is a list of nodes, and each node's inspector shows whether the node is in the list. Unlike other
   * controls, this needs no scenario parameter.
   */
  readonly members?: true;
  /**
   * The setting's value is a node id. Each node's inspector has a button that picks that node, labelled by the
   * translation key `setting.NAME.here`.
   */
  readonly here?: true;
  /** The step of the plus and minus buttons: by one, by about a tenth, or by a factor of two. */
  readonly step?: 'one' | 'tenth' | 'double';
  /**
   * Sorts the setting's choices into groups for its menu, labelled by the translation keys `setting.NAME.group.ID`. A
   * setting with groups also names the run: its current value is shown above the network diagram.
   */
  readonly groups?: readonly { readonly id: string; readonly choices: readonly string[] }[];
  /** The control only applies while the setting named here has the value `is`. */
  readonly when?: { readonly setting: string; readonly is: Json };
  /**
   * Appends this setting's value, in small text, to the button that shows the selected policy (such as the
   * load-balancing algorithm). The text has the translation key `setting.NAME.beside`.
   */
  readonly beside?: true;
};

/** The UI control for a setting that can change during a run. `setting` is its key in the protocol's configuration. */
export type Control = Live & { readonly setting: string };
