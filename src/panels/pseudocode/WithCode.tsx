import { createElement, type ReactNode } from 'react';
import type { Pseudocode } from '../../../workers/core/model/presentation/pseudocode.ts';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import type { Session } from '../../run/state/types.ts';
import type { RunWithCode } from './useAlgorithm.ts';
import { algorithmOf } from './visibility.ts';

type Props = { readonly session: Session; readonly children: (run: RunWithCode) => ReactNode };

const modules = import.meta.glob<{ readonly pseudocode: Pseudocode }>('/workers/protocols/**/pseudocode.ts');

/** The loaders of pseudocode by protocol, which is the name of the file's folder. */
const loaders = new Map(
  Object.entries(modules).map(([path, load]) => {
    const protocol = path.split('/').at(-2)!;
    const Loader = lazyComponent(
      load,
      ({ pseudocode }) =>
        ({ session, children }: Props) =>
          children({ session, protocol, pseudocode }),
    );
    return [protocol, Loader];
  }),
);

/** Loads a run's pseudocode, and then renders `children` with it; nothing for a run without pseudocode. */
export function WithCode(props: Props): ReactNode {
  const Loader = loaders.get(algorithmOf(props.session) ?? '');
  return Loader ? createElement(Loader, props) : null;
}
