/**
 * Typed access for invariants, metrics and charts. World views and events hold the data of all protocols as JSON; the
 * protocol's name identifies its own data, and so the types of that data.
 */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView } from '../../../core/model/invariant.ts';
import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';

/** The state of the protocol's process on a node; undefined where that process does not run. */
export function stateOf<Config, State, Message, Timer extends string, Request>(
  protocol: Protocol<Config, State, Message, Timer, Request>,
  worldView: WorldView,
  node: NodeId,
): State | undefined {
  return worldView.state(node, protocol.name) as State | undefined;
}

/** The configuration of the protocol's process on a node, up or down; undefined where the node has no such process. */
export function configOf<Config, State, Message, Timer extends string, Request>(
  protocol: Protocol<Config, State, Message, Timer, Request>,
  worldView: WorldView,
  node: NodeId,
): Config | undefined {
  return worldView.config(node, protocol.name) as Config | undefined;
}

/** A check's `isOff`: no process of the protocol has the settings that the check needs. */
export function offUnless<Config, State, Message, Timer extends string, Request>(
  protocol: Protocol<Config, State, Message, Timer, Request>,
  isOn: (config: Config) => boolean,
): (worldView: WorldView) => boolean {
  return (worldView) =>
    !worldView.nodes.some((node) => {
      const config = configOf(protocol, worldView, node);
      return config !== undefined && isOn(config);
    });
}

/**
 * Wraps a check so that it counts as untried until the situation that it tests has occurred.
 * @param isCase whether an event is that situation; called for the events that the check is `on`
 */
export function triedBy<Value extends Json>(
  isCase: (event: TapeEvent, worldView: WorldView) => boolean,
  check: Pick<Invariant<Value>, 'name' | 'source' | 'sense' | 'on' | 'initial' | 'step' | 'wrong' | 'isOff'>,
): Invariant<readonly [isTried: boolean, value: Value]> {
  return {
    ...check,
    initial: [false, check.initial],
    // No destructuring: it walks an iterator, and this runs several times for each packet.
    step(before, event, worldView, broken) {
      const isTried = before[0] || isCase(event, worldView);
      const value = check.step(before[1], event, worldView, broken);
      return isTried === before[0] && value === before[1] ? before : [isTried, value];
    },
    isUntried: ([isTried]) => !isTried,
  };
}

/** An event that a process handled: it has a node, and the messages and requests of the process's protocol. */
export type ProcessEvent<Message, Request = Json> = TapeEvent<Message, Request> & { readonly node: NodeId };

/** Whether a process of the protocol handled the event. */
export function isEventOf<Config, State, Message extends Json, Timer extends string, Request extends Json>(
  protocol: Protocol<Config, State, Message, Timer, Request>,
  event: TapeEvent,
): event is ProcessEvent<Message, Request> {
  return event.process === protocol.name;
}

/** Whether a message that a transport carries belongs to the protocol. */
export function isMessageOf<Config, State, Message extends Json, Timer extends string, Request>(
  protocol: Protocol<Config, State, Message, Timer, Request>,
  carried: CarriedMessage,
): carried is Omit<CarriedMessage, 'message'> & { readonly message: Message } {
  return carried.process === protocol.name;
}

/** The nodes that go down at the event. */
export function downedBy({ effects }: TapeEvent): readonly NodeId[] {
  const nodes: NodeId[] = [];
  for (const effect of effects) if (effect.kind === 'node' && !effect.up) nodes.push(effect.node);
  return nodes;
}

/** The node whose disk the event destroys; null if there is none. */
export function diskLostBy({ input }: TapeEvent): NodeId | null {
  const action = input.kind === 'intervention' ? input.intervention.do : null;
  return action?.kind === 'crash' && action.disk === 'lost' ? action.node : null;
}
