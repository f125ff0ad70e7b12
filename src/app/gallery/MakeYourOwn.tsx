import { use, useId, useState, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { OpenFileContext } from '../../dialogs/open/OpenFile.tsx';
import { newAlgorithmId, newMaelstromNodeId } from '../../run/code/addresses.ts';
import { scenarioHash } from '../../run/persistence/route.ts';
import { newSheet } from '../../stage/editor/sheet.ts';

export function MakeYourOwn(): ReactNode {
  const text = useText();
  const id = useId();
  const openFile = use(OpenFileContext);
  const [sheet] = useState(() => scenarioHash(newSheet()));
  const [system] = useState(() => scenarioHash(newSheet('my-system')));
  const [algorithm] = useState(() => scenarioHash(newAlgorithmId()));
  const [node] = useState(() => scenarioHash(newMaelstromNodeId()));
  return (
    <section className="own" aria-labelledby={id}>
      <h2 id={id}>
        {text('gallery.own')} <span>{text('gallery.own.lead')}</span>
      </h2>
      <a href={system} aria-label={text('gallery.system')} aria-describedby={`${id}system`}>
        <Icon name="beside" />
        <strong>{text('gallery.system')}</strong>
        <span id={`${id}system`}>{text('gallery.system.lead')}</span>
      </a>
      <a href={sheet} aria-label={text('gallery.draw')} aria-describedby={`${id}draw`}>
        <Icon name="pen" />
        <strong>{text('gallery.draw')}</strong>
        <span id={`${id}draw`}>{text('gallery.draw.lead')}</span>
      </a>
      <a href={algorithm} aria-label={text('app.write')} aria-describedby={`${id}algorithm`}>
        <Icon name="code" />
        <strong>{text('app.write')}</strong>
        <span id={`${id}algorithm`}>{text('gallery.algorithm.lead')}</span>
      </a>
      <a href={node} aria-label={text('gallery.node')} aria-describedby={`${id}node`}>
        <Icon name="network" />
        <strong>{text('gallery.node')}</strong>
        <span id={`${id}node`}>{text('gallery.node.lead')}</span>
      </a>
      <button type="button" onClick={openFile} aria-label={text('open.file')} aria-describedby={`${id}open`}>
        <Icon name="open" />
        <strong>{text('open.file')}</strong>
        <span id={`${id}open`}>{text('gallery.open.lead')}</span>
      </button>
    </section>
  );
}
