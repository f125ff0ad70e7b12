import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import { hasCode, useShowsParts } from '../../stage/useIsSheet.ts';
import * as deferredUi from '../shell/deferred-ui.ts';
import { RunStages } from '../shell/RunStages.tsx';
import type { ScreenProps } from '../shell/ScenarioScreen.tsx';
import { SelectionActions } from './SelectionActions.tsx';

const CodePane = lazyComponent(() => import('../../stage/editor/code/CodePane.tsx'), 'CodePane');
const SystemSheet = lazyComponent(() => import('../../stage/editor/system/SystemSheet.tsx'), 'SystemSheet');

/** The one tool on the picture. It shows once the picture has been moved. */
function FitButton({ fit }: { readonly fit: () => void }): ReactNode {
  const text = useText();
  return <IconButton className="refit" icon="fit" name={text('stage.tool.fit')} shortcut="0" onClick={fit} />;
}

const stageUi = { ...deferredUi, StageKey: () => null, StageTools: FitButton };

type Props = Omit<ScreenProps, 'first'> & { readonly hasInspector: boolean };

/** The stage without its tools and its legend, and beside it what a lesson's task is solved in. */
export function Picture({ session, pair, hasInspector }: Props): ReactNode {
  const writes = useStore(session.store, (state) => isPlayingLesson(state) && hasCode(state));
  const sheet = useShowsParts(session) ? <SystemSheet session={session} /> : null;
  return (
    <div className="picture" data-inspector={hasInspector}>
      <RunStages session={session} pair={pair} deferredUi={stageUi} sheet={sheet}>
        <SelectionActions session={session} />
      </RunStages>
      {writes ? <CodePane session={session} /> : null}
      {hasInspector ? <deferredUi.Inspector session={session} /> : null}
    </div>
  );
}
