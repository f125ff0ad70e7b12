import { useRef, useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { FileInput } from '../../base/ui/FileInput.tsx';

/** A longer trace, or one of several lines, is not shown in the field. */
const TYPED_MAX = 200;

type Props = {
  /** The DOM id of the field. `note` is the id of its description. */
  readonly id: string;
  readonly note: string | undefined;
  readonly value: string;
  readonly change: (value: string) => void;
  /** Reads a file's text, detecting its encoding; null if the encoding is unknown. */
  readonly read: (file: File) => Promise<string | null>;
};

/**
 * A trace of request times, typed or read from a file, which may have more data per request. The worker validates it.
 */
export function TraceField({ id, note, value, change, read }: Props): ReactNode {
  const text = useText();
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState('');
  const lines = value.split('\n').filter((line) => line.trim() !== '').length;
  const take = async (chosen: File): Promise<void> => {
    const content = await read(chosen);
    if (content === null) return;
    setFile(chosen.name);
    change(content);
  };
  return (
    <div className="fromfile">
      {value.length > TYPED_MAX || lines > 1 ? (
        <>
          <p id={id}>{text('trace.lines', { count: lines, file })}</p>
          <button type="button" className="btn" onClick={() => change('')}>
            {text('trace.leave')}
          </button>
        </>
      ) : (
        <input id={id} aria-describedby={note} value={value} onChange={(event) => change(event.target.value)} />
      )}
      <button type="button" className="btn" onClick={() => input.current?.click()}>
        {text('trace.file')}
      </button>
      <FileInput
        ref={input}
        label={text('trace.file')}
        accept=".txt,.csv,.log,.json,.jsonl,.trace,.gz,text/plain,text/csv"
        take={(chosen) => void take(chosen)}
      />
    </div>
  );
}
