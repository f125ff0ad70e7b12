/** Follows the settings of the parts through the events that change them. */
import type { ProtocolWarning, Registry } from '../../../core/model/protocol.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { compose } from '../../../protocols/systems/parts/compose.ts';
import { ineffective } from '../../../protocols/systems/parts/ineffective.ts';
import { callersOf, instancesOf, type Part } from '../../../protocols/systems/parts/part.ts';
import { readPart, type System } from './parts.ts';
import { isList, omitted, picked, partObjectOf, type Path, type Reader } from './reader.ts';
import { hasSteps, STEP_SETTINGS, withPartSetting } from './step-settings.ts';

/** Objects that hold several settings. Percentiles, a histogram and a mix of calls are one value each. */
const NESTED = ['count', 'endpoints'];

/** Merges settings over earlier ones. Keys that a nested setting omits are kept. */
function merged(before: JsonObject, set: JsonObject): JsonObject {
  const nested = NESTED.flatMap((key) =>
    isObject(set[key]) ? [[key, { ...objectIn(before[key]), ...set[key] }]] : [],
  );
  return { ...before, ...set, ...Object.fromEntries(nested) };
}

/** A part as it is written, with other settings. */
function withSettings(part: Json | undefined, set: JsonObject): JsonObject {
  const before = partObjectOf(part);
  const ofSteps = hasSteps(before) ? Object.entries(picked(set, STEP_SETTINGS)) : [];
  const others = merged(before, hasSteps(before) ? omitted(set, STEP_SETTINGS) : set);
  return ofSteps.reduce((changed, [key, value]) => withPartSetting(changed, key, value), others);
}

export class PartChanges {
  #parts: readonly Part[];
  readonly #written: Map<string, Json>;
  /** The settings of individual instances. */
  readonly #own = new Map<NodeId, JsonObject>();
  readonly #draining = new Set<NodeId>();
  readonly #warnings = new Map<string, ProtocolWarning>();
  readonly #history: { readonly time: Nanoseconds; readonly undo: () => void }[] = [];
  readonly #system: System;
  readonly #registry: Registry;

  constructor(system: System, registry: Registry) {
    this.#system = system;
    this.#parts = system.parts;
    this.#written = new Map(Object.entries(system.written));
    this.#registry = registry;
  }

  get names(): readonly string[] {
    return this.#parts.map(({ name }) => name);
  }

  /** Warnings about settings in events that have no effect. */
  get warnings(): readonly ProtocolWarning[] {
    return [...this.#warnings.values()];
  }

  /** The part of this name, or of which this is an instance. */
  find(name: string): Part | undefined {
    return (
      this.#parts.find((part) => part.name === name) ?? this.#parts.find((part) => instancesOf(part).includes(name))
    );
  }

  /** @returns a function that forgets the changes that are made to this part from now on */
  remember(name: string): (() => void) | undefined {
    const part = this.find(name);
    if (!part) return undefined;
    const [written, own] = [this.#written.get(name)!, new Map(this.#own)];
    return () => {
      this.#parts = this.#parts.with(this.names.indexOf(name), part);
      this.#written.set(name, written);
      for (const node of instancesOf(part)) {
        if (own.has(node)) this.#own.set(node, own.get(node)!);
        else this.#own.delete(node);
      }
    };
  }

  /** Takes note that the part or instance of this name is about to change. */
  willChange(name: string, time: Nanoseconds): void {
    const part = this.find(name);
    if (part) this.#history.push({ time, undo: this.remember(part.name)! });
  }

  /** Forgets the changes after a time, so that the next one is worked out from the settings of that time. */
  rewind(time: Nanoseconds): void {
    for (const change of this.#history.toReversed()) if (change.time > time) change.undo();
  }

  /** The interventions that tell the callers of these instances to stop choosing them, or to go on. */
  drain(nodes: readonly NodeId[], isDraining: boolean): readonly JsonObject[] {
    for (const node of nodes) this.#draining[isDraining ? 'add' : 'delete'](node);
    const callers = new Set(
      nodes.flatMap((node) => this.find(node) ?? []).flatMap((part) => callersOf(this.#parts, part)),
    );
    return [...callers].flatMap((caller) => {
      const own = this.#system.processes.find(({ config }) => config['part'] === caller.name)?.config['draining'];
      const draining = [...new Set([...(isList(own) ? own : []), ...this.#draining])];
      return instancesOf(caller).map((node) => ({ kind: 'configure', node, process: 'service', set: { draining } }));
    });
  }

  /** The `configure` interventions that give a part or an instance other settings. */
  configure(reader: Reader, name: string, written: Json | undefined, path: Path): readonly JsonObject[] {
    const part = this.find(name)!;
    const set = reader.object(written, path);
    const before = this.#written.get(part.name);
    const errors = reader.findings.length;
    // A value is validated before it is spread over the steps.
    if (hasSteps(objectIn(before))) readPart(reader, name, { is: part.is, ...picked(set, STEP_SETTINGS) }, [], path);
    if (reader.findings.length > errors || !reader.attempt(path, () => withSettings(before, set))) return [];
    const between = (from: JsonObject, to: JsonObject) =>
      this.#between(reader, part, [from, to], Object.keys(set), path);
    const ofInstance = (node: NodeId, base: Json | undefined, from: JsonObject, to: JsonObject) => {
      this.#own.set(node, to);
      return (
        between(withSettings(base, from), withSettings(base, to))?.changes.filter(
          (change) => change['node'] === node,
        ) ?? []
      );
    };
    if (name !== part.name) {
      const own = this.#own.get(name) ?? {};
      return ofInstance(name, before, own, merged(own, set));
    }
    const after = withSettings(before, set);
    const whole = between(withSettings(before, {}), after);
    if (!whole) return [];
    this.#parts = whole.parts;
    this.#written.set(name, after);
    // A setting for the whole part replaces an instance's own.
    const exceptions = [...this.#own].filter(([node]) => instancesOf(part).includes(node));
    return [
      ...whole.changes,
      ...exceptions.flatMap(([node, own]) => ofInstance(node, after, own, omitted(own, Object.keys(set)))),
    ];
  }

  /** The changes to the processes that follow from a change of a part; undefined after an error. */
  #between(reader: Reader, part: Part, forms: readonly JsonObject[], keys: readonly string[], path: Path) {
    const errors = reader.findings.length;
    const read = forms.map((form) => ({ ...part, ...readPart(reader, part.name, form, this.names, path) }));
    const [before, after] = read.map((each) => this.#parts.with(this.names.indexOf(part.name), each));
    if (reader.findings.length > errors) return undefined;
    const [from, to] = [before!, after!].map((parts) => compose(parts, this.#system.transport));
    const isFixed = keys.includes('is') || keys.includes('region');
    const changes =
      isFixed || 'problems' in from! || 'problems' in to! ? null : this.#compare(from!.processes, to!.processes);
    if (changes) this.#noteIneffective(after!, part.name, keys);
    return changes
      ? { changes, parts: after! }
      : reader.report(path, 'settings.fixed', { name: `${part.name}.${keys.join(', ')}` });
  }

  #noteIneffective(parts: readonly Part[], part: string, keys: readonly string[]): void {
    for (const [name, needs] of ineffective(parts, parts[this.names.indexOf(part)]!)) {
      if (keys.includes(name)) {
        this.#warnings.set(`${part}.${name}`, { key: 'warning.parts-setting', args: { part, name, needs } });
      }
    }
  }

  /** @returns null if the processes differ in a way that cannot change during a run */
  #compare(earlier: readonly ProcessSpec[], processes: readonly ProcessSpec[]): readonly JsonObject[] | null {
    const placesOf = (specs: readonly ProcessSpec[]): Json => specs.map(({ protocol, nodes }) => [protocol, nodes]);
    if (!isSameJson(placesOf(processes), placesOf(earlier))) return null;
    const changes: JsonObject[] = [];
    for (const [at, { protocol: process, nodes, config }] of processes.entries()) {
      const settings = this.#registry.find(({ protocol }) => protocol.name === process)?.settings ?? {};
      const before = earlier[at]!.config;
      const changed = Object.entries(settings).filter(
        // Which instances stand by at the beginning does not matter later.
        ([key, { default: usual }]) => key !== 'standby' && !isSameJson(config[key] ?? usual, before[key] ?? usual),
      );
      if (changed.some(([, { fixed }]) => fixed)) return null;
      if (changed.length === 0) continue;
      const set = Object.fromEntries(changed.map(([key, setting]) => [key, config[key] ?? setting.default]));
      changes.push(...(nodes === 'all' ? [{ process, set }] : nodes.map((node) => ({ node, process, set }))));
    }
    return changes;
  }
}
