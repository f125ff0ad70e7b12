import type { ReactNode } from 'react';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { translateOr, useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Section } from '../../../base/ui/Section.tsx';
import { TypedField } from '../../../base/ui/TypedField.tsx';
import { freeName, listPossibleEnds, namesOf, partOfEnd, partsOf, topicOfEnd, withEnd, withEnds } from './document.ts';
import type { Editing } from './editing.ts';

type Props = { readonly editing: Editing; readonly form: ShortForm; readonly part: string; readonly kind: string };

/** A part's arrows of one kind. Those to and from a broker have a topic, so there may be several to one broker. */
export function ArrowFields({ editing, form: { document, kinds }, part, kind }: Props): ReactNode {
  const text = useText();
  const title = translateOr(`system.arrows.${kind}`, kind);
  const hasTopics = kind === 'publishes' || kind === 'consumes';
  const ends = namesOf(partsOf(document).get(part)?.[kind]);
  const possible = listPossibleEnds(document, part, kind, kinds);
  const offered = possible.filter((end) => hasTopics || !ends.includes(end));
  const replace = (replaced: number, by?: string): void =>
    editing.change((before) => withEnds(before, { part, kind }, (end, at) => (at === replaced ? by : end)));
  const append = (name: string): void =>
    editing.change((before) => {
      const taken = namesOf(partsOf(before).get(part)?.[kind]);
      const needsTopic = hasTopics && taken.map(partOfEnd).includes(name);
      const end = needsTopic ? freeName(`${name}/topic`, (each) => taken.includes(each)) : name;
      return withEnd(before, { part, kind, end });
    });
  if (ends.length + offered.length === 0) return null;
  return (
    <Section title={title}>
      {ends.map((end, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- the topic is being edited
        <div key={at} className="settingrow">
          <b>{hasTopics ? partOfEnd(end) : end}</b>
          {hasTopics ? (
            <TypedField
              name={text('system.topic', { arrow: title, number: at + 1 })}
              shown={topicOfEnd(end) || partOfEnd(end)}
              read={(typed) => ({ value: typed.trim() })}
              change={(topic) => replace(at, partOfEnd(end) + (topic && `/${topic}`))}
            />
          ) : null}
          <IconButton
            icon="close"
            name={text('system.remove-arrow', { arrow: title, name: end })}
            onClick={() => replace(at)}
          />
        </div>
      ))}
      {offered.length > 0 ? (
        <div className="acts">
          {offered.map((name) => (
            <button
              key={name}
              type="button"
              className="act-b"
              aria-label={text('system.add-arrow', { arrow: title, name })}
              onClick={() => append(name)}
            >
              + {name}
            </button>
          ))}
        </div>
      ) : null}
    </Section>
  );
}
