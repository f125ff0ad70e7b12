import { Component, createElement, lazy, useState, type ComponentType, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../i18n/text.ts';
import { failedImports, lazyImport, ImportError, retryFailedImports } from '../util/lazy-import.ts';

/**
 * A component that is loaded when it is first rendered. A failure is shown in the component's place, with a button to
 * try again; the rest of the page stays.
 */
export function lazyComponent<Module, Props extends object>(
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
    return <RetryBoundary again={loadAgain}>{createElement(Shown, props)}</RetryBoundary>;
  };
}

type GuardProps = {
  /** Called before what failed is drawn again. */
  readonly again?: () => void;
  readonly children: ReactNode;
};

/** An error boundary for one region of the page: shows the error in the region's place, and offers to try again. */
export class RetryBoundary extends Component<GuardProps, { readonly failed: unknown }> {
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

/** The notice for a failure of `importWithRetry`. */
export function FailedImportNotice(): ReactNode {
  const [first] = useStore(failedImports);
  return first ? (
    <div className="awaited">
      <Missing failed={first.part} again={retryFailedImports} />
    </div>
  ) : null;
}

/** An error, with buttons to try again or to reload. */
function Missing({ failed, again }: { readonly failed: unknown; readonly again: () => void }): ReactNode {
  const text = useText();
  const answers = failed instanceof ImportError && failed.answers;
  const sentence =
    failed instanceof ImportError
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
