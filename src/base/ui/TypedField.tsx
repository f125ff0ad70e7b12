import { useId, useState, type ReactNode } from 'react';

/** The parsed value, or a sentence that describes the expected input. */
export type ParseResult<Value> = { readonly value: Value } | { readonly problem: string };

type Props<Value> = {
  /** The field's accessible name. */
  readonly name: string;
  /** The current value as text, in a form that parses back. */
  readonly shown: string;
  readonly read: (typed: string) => ParseResult<Value>;
  readonly change: (value: Value) => void;
};

/** A text field for a value. Enter or blur applies the change, Esc reverts it, and a parse error appears below. */
export function TypedField<Value>({ name, shown, read, change }: Props<Value>): ReactNode {
  const [typed, setTyped] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const place = useId();

  const reset = (): void => {
    setTyped(null);
    setProblem(null);
  };
  const commit = (): void => {
    if (typed === null || typed === shown) return reset();
    const result = read(typed);
    if ('problem' in result) return setProblem(result.problem);
    change(result.value);
    reset();
  };

  return (
    <>
      <input
        className="field"
        type="text"
        autoComplete="off"
        spellCheck={false}
        aria-label={name}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : place}
        value={typed ?? shown}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          // Keep key presses from the page's shortcuts, where arrows move the playhead.
          event.stopPropagation();
          if (event.key === 'Enter') commit();
          if (event.key === 'Escape') reset();
        }}
      />
      {problem === null ? null : (
        <p id={place} className="fieldproblem" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
