import { useId, type ReactNode } from 'react';
import type { GraphProtocol, GraphSummary, OpenFileRequest } from '../../../workers/service/contract.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { isolated } from '../../base/i18n/isolate.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { type TextKey, runtimeKey } from '../../base/i18n/keys.ts';
import { option } from '../../base/ui/option.tsx';
import { readBareNumber } from '../../../workers/core/model/quantity.ts';
import { NumberInput } from '../../base/ui/NumberInput.tsx';

export type GraphOptions = Omit<OpenFileRequest, 'name' | 'bytes'>;

export function defaultGraphOptions(summary: GraphSummary): GraphOptions {
  const { likelyCost: cost } = summary;
  const directed = summary.oneWay > 0;
  const protocol = summary.protocols.find((each) => fits(each, summary, directed));
  return {
    ...(protocol && { protocol: protocol.name }),
    ...(directed && { directed }),
    ...(cost !== undefined && { cost, ...divisorOf(summary, protocol, cost) }),
  };
}

function fits(protocol: GraphProtocol, { nodes }: GraphSummary, directed: boolean): boolean {
  return nodes.length <= (protocol.most ?? Infinity) && (!directed || protocol.directed === true);
}

/** The divisor for costs, where the protocol supports only integers. The quotients are rounded. */
function divisorOf(
  { divisors }: GraphSummary,
  protocol: GraphProtocol | undefined,
  cost: string,
): Pick<GraphOptions, 'costDivide'> {
  const divisor = protocol?.wholeCosts && Object.hasOwn(divisors, cost) ? divisors[cost] : undefined;
  return divisor === undefined ? {} : { costDivide: divisor };
}

type Props = {
  readonly summary: GraphSummary;
  readonly choice: GraphOptions;
  readonly choose: (choice: GraphOptions) => void;
};

/** A graph file's summary, with fields for the protocol to run and for the link costs. */
export function GraphChoices({ summary, choice, choose }: Props): ReactNode {
  const text = useText();
  const language = useLanguage();
  const group = useId();
  const { source, cost, costDivide, directed = false } = choice;
  const protocol = summary.protocols.find(({ name }) => name === choice.protocol);
  const changeTo = (next: {
    readonly protocol?: GraphProtocol;
    readonly source?: string;
    readonly cost?: string;
    readonly directed?: boolean;
  }): void => {
    const wanted = { protocol, source: source ?? '', cost: cost ?? '', directed, ...next };
    const whole = {
      ...wanted,
      protocol: [wanted.protocol, ...summary.protocols].find((each) => each && fits(each, summary, wanted.directed)),
    };
    choose({
      ...(whole.protocol && { protocol: whole.protocol.name }),
      ...(whole.directed && { directed: true }),
      ...(whole.source !== '' && { source: whole.source }),
      ...(whole.cost !== '' && { cost: whole.cost, ...divisorOf(summary, whole.protocol, whole.cost) }),
    });
  };
  return (
    <>
      <Read summary={summary} cost={cost} directed={directed} />
      {summary.directable > 0 ? (
        <label className="pick">
          {text('open.direction')}
          <select value={String(directed)} onChange={(event) => changeTo({ directed: event.target.value === 'true' })}>
            <option value="false">{text('open.direction.both')}</option>
            <option value="true">{text('open.direction.one')}</option>
          </select>
        </label>
      ) : null}
      <fieldset>
        <legend>{text('open.protocol')}</legend>
        {summary.protocols.map((each) => (
          <label key={each.name} className="choice">
            <input
              type="radio"
              name={group}
              checked={protocol === each}
              disabled={!fits(each, summary, directed)}
              onChange={() => changeTo({ protocol: each })}
            />
            <b>{appearanceOf(each.name)?.title?.[language] ?? each.name}</b>
            <span className="muted">
              {fits(each, summary, directed)
                ? text(runtimeKey(`${each.name}.on-graphs`))
                : fits(each, summary, false)
                  ? text('open.both-ways')
                  : text('open.most', { most: formatCount(each.most ?? 0) })}
            </span>
          </label>
        ))}
      </fieldset>
      {protocol?.hasSource ? (
        <label className="pick">
          {text('open.source')}
          <select value={source ?? ''} onChange={(event) => changeTo({ source: event.target.value })}>
            <option value="">{text('open.source.first', { label: summary.nodes[0]?.label ?? '' })}</option>
            {summary.nodes.map(({ id, label }) => option(id, label))}
          </select>
        </label>
      ) : null}
      <label className="pick">
        {text('open.cost')}
        <select value={cost ?? ''} onChange={(event) => changeTo({ cost: event.target.value })}>
          <option value="">{text('open.cost.hop')}</option>
          {summary.costs.map((name) => option(name))}
        </select>
      </label>
      {costDivide === undefined ? null : (
        <label className="pick">
          {text('open.divide')}
          <NumberInput
            min={0}
            required
            defaultValue={costDivide}
            key={cost}
            onChange={(event) => choose({ ...choice, costDivide: readBareNumber(event.target.value) ?? Number.NaN })}
          />
          <span className="muted">{text('open.divide.why')}</span>
        </label>
      )}
    </>
  );
}

/** A summary of the file's contents and of the parts that are used. */
function Read({
  summary,
  cost,
  directed,
}: {
  readonly summary: GraphSummary;
  readonly cost: string | undefined;
  readonly directed: boolean;
}): ReactNode {
  const text = useText();
  const { nodes, links, places, oneWay, sample, notes } = summary;
  const amountOf = (key: TextKey, count: number): string => text(key, { count, amount: formatCount(count) });
  const graph = text('open.graph', {
    nodes: amountOf('open.graph.nodes', nodes.length),
    links: amountOf('open.graph.links', links),
  });
  const costs = cost === undefined ? text('open.taken.hop') : text('open.taken.cost', { cost });
  return (
    <>
      <p>{text('open.read', { graph, costs, places: text(places ? 'open.taken.places' : 'open.taken.no-places') })}</p>
      <ul className="linksample" aria-label={text('open.sample')}>
        {sample.map(({ ends, hasDirection, values }, at) => (
          <li key={at}>
            {ends.map(isolated).join(directed && hasDirection ? ' → ' : ' – ')}:{' '}
            <b>{values[summary.costs.indexOf(cost ?? '')] ?? 1}</b>
          </li>
        ))}
        {links > sample.length ? <li>…</li> : null}
      </ul>
      {oneWay > 0 && !directed ? <p>{text('open.one-way', { count: oneWay })}</p> : null}
      {notes.map(({ key, args }, at) => (
        <p key={at}>{text(runtimeKey(key), args)}</p>
      ))}
    </>
  );
}
