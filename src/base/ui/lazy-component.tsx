import { Component, createElement, lazy, useState, type ComponentType, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../i18n/text.ts';
import { awaited, lazyImport, MissingPart, tryAgain } from '../util/lazy-import.ts';

/**
 * A component that is loaded when it is first drawn. Where it cannot be had, that is said in its own place, and can be
 * tried again; everything else on the page stays.
 */
export function part<Module, Props extends object>(
  load: () => Promise<Module>,
  pick: (module: Module) => ComponentType<Props>,
): ComponentType<Props> {
  const begin = (): ComponentType<Props> => lazy(async () => ({ default: pick(await lazyImport(load)) }));
  let newest = begin();
  return function Part(props) {
    const [Shown, show] = useState(() => newest);
    const loadAgain = (): void => {
      // Another place that shows the same may have had it meanwhile.
      if (Shown === newest) newest = begin();
      show(() => newest);
    };
    return <Guard again={loadAgain}>{createElement(Shown, props)}</Guard>;
  };
}

type GuardProps = {
  /** Called before what failed is drawn again. */
  readonly again?: () => void;
  readonly children: ReactNode;
};

/** A region of the page that may fail alone: it says so in its place, and can be drawn again. */
export class Guard extends Component<GuardProps, { readonly failed: unknown }> {
  override state = { failed: null };

  static getDerivedStateFromError(failed: unknown): { readonly failed: unknown } {
    return { failed };
  }

  override render(): ReactNode {
    const { failed } = this.state;
    if (failed === null) return this.props.children;
    const drawAgain = (): void => {
      this.props.again?.();
      this.setState({ failed: null });
    };
    return <Missing failed={failed} again={drawAgain} />;
  }
}

/** What has no place of its own and could not be had. */
export function AwaitedParts(): ReactNode {
  const [first] = useStore(awaited);
  return first ? (
    <div className="awaited">
      <Missing failed={first.part} again={tryAgain} />
    </div>
  ) : null;
}

/** What failed, and the ways on. */
function Missing({ failed, again }: { readonly failed: unknown; readonly again: () => void }): ReactNode {
  const text = useText();
  const answers = failed instanceof MissingPart && failed.answers;
  const sentence =
    failed instanceof MissingPart
      ? text(answers ? 'kit.missing.answers' : 'kit.missing')
      : text('kit.failed', { reason: failed instanceof Error ? failed.message : String(failed) });
  return (
    <div className="trouble missing" role="alert">
      <p>{sentence}</p>
      <button type="button" className="btn primary" onClick={again}>
        {text('kit.try-again')}
      </button>
      {answers ? (
        <button type="button" className="btn ghost" onClick={() => location.reload()}>
          {text('kit.load-page')}
        </button>
      ) : null}
    </div>
  );
}
