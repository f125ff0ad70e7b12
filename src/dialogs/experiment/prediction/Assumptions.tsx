import { Fragment, useState, type ReactNode } from 'react';
import { listPoolSizes, nameParts, splitSettingName, type PoolSize } from '../../../../workers/core/model/recorded.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { Limit } from '../../../../workers/service/contract.ts';
import { useText } from '../../../base/i18n/text.ts';
import { Switch } from '../../../base/ui/Switch.tsx';
import { readBareNumber, readCount } from '../../../../workers/core/model/quantity.ts';
import { NumberInput } from '../../../base/ui/NumberInput.tsx';

/** The user's input: the p99 limit in ms, and the pool sizes. */
export type Answers = { readonly p99: number; readonly sizes: ReadonlyMap<string, number> };

type Props = {
  readonly document: JsonObject;
  readonly p99: number;
  readonly limit: Limit | undefined;
  readonly submit: (answers: Answers) => void;
  readonly setBlocking: (part: string, blocking: boolean) => void;
  readonly children: ReactNode;
};

/** The origin of each of the model's values, with a field for each limit. */
export function Assumptions({ document, p99, limit, submit, setBlocking, children }: Props): ReactNode {
  const text = useText();
  const [typedP99, setTypedP99] = useState(String(p99));
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(new Map());
  // Omit a pool of requests that has no size: no thread waits there.
  const asked = listPoolSizes(document).filter(({ kind, value }) => kind !== 'requests' || value !== null);
  const givingWay = [limit, limit?.band?.fewest].map((each) => each?.beyond?.bottleneck);
  const send = (): void => {
    const sizes = [...typed].flatMap(([name, size]) => (size.trim() === '' ? [] : [[name, readCount(size)!] as const]));
    submit({ p99: readBareNumber(typedP99) ?? p99, sizes: new Map(sizes) });
    setTyped(new Map());
  };
  return (
    <form className="experimentform predictionform" onSubmit={(event) => (event.preventDefault(), send())}>
      <label className="pick">
        {text('prediction.p99')}
        <NumberInput min={0.001} required value={typedP99} onChange={({ target }) => setTypedP99(target.value)} />
      </label>
      <fieldset>
        <legend>{text('prediction.pools')}</legend>
        {asked.map((size) => (
          <Fragment key={size.name}>
            <PoolSizeField
              size={size}
              matters={size.origin === 'assumed' && givingWay.includes(splitSettingName(size.name)[0])}
              typed={typed.get(size.name) ?? ''}
              type={(value) => setTyped(new Map(typed).set(size.name, value))}
            />
            <BlockingField size={size} setBlocking={setBlocking} />
          </Fragment>
        ))}
      </fieldset>
      <dl className="predictionorigins">
        {(['measured', 'inferred', 'assumed'] as const).map((origin) => (
          <div key={origin}>
            <dt className={`origin ${origin}`}>{text(`prediction.origin.${origin}`)}</dt>
            <dd>{text(`prediction.values.${origin}`)}</dd>
          </div>
        ))}
      </dl>
      <div className="experimentfoot">
        {children}
        <button type="submit" className="btn primary">
          {text('prediction.again')}
        </button>
      </div>
    </form>
  );
}

const MAXIMA: { readonly [kind in PoolSize['kind']]?: number } = { cores: 1024, partitions: 64 };

type FieldProps = {
  readonly size: PoolSize;
  readonly matters: boolean;
  readonly typed: string;
  readonly type: (value: string) => void;
};

function PoolSizeField({ size, matters, typed, type }: FieldProps): ReactNode {
  const text = useText();
  const { name, kind, value, origin, atLeast, isBlocking } = size;
  const tooFew = isBlocking === null ? 'prediction.too-few' : 'prediction.too-few-to-block';
  return (
    <label className={matters ? 'pick predictionpool matters' : 'pick predictionpool'}>
      <b title={name}>{text(`prediction.field.${kind}`, nameParts(name))}</b>
      <NumberInput
        isWhole
        min={1}
        max={MAXIMA[kind] ?? 100_000}
        placeholder={String(value ?? '∞')}
        value={typed}
        onChange={({ target }) => type(target.value)}
      />
      <span className={`origin ${origin}`}>
        {text(`prediction.origin.${origin}`)}
        {atLeast !== null && origin !== 'given' ? text('prediction.at-least', { atLeast }) : null}
      </span>
      {atLeast !== null && value !== null && value < atLeast ? <span>{text(tooFew, { atLeast })}</span> : null}
      {matters ? <span>{text('prediction.matters')}</span> : null}
    </label>
  );
}

function BlockingField({ size, setBlocking }: Pick<FieldProps, 'size'> & Pick<Props, 'setBlocking'>): ReactNode {
  const text = useText();
  const [part] = splitSettingName(size.name);
  return size.isBlocking === null ? null : (
    <label className="predictionblocking">
      {text('prediction.blocking', { part })}
      <Switch isOn={size.isBlocking} change={(isOn) => setBlocking(part, isOn)} />
    </label>
  );
}
