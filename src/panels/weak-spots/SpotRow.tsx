import { Fragment, useEffect, useState, type MouseEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { severityOf } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import { isFixable } from '../../../workers/analysis/weak-spots/report/rows.ts';
import type { Sentences } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import { describeCells } from '../../../workers/analysis/weak-spots/report/table.ts';
import type { Selection, Spot } from '../../../workers/service/contract.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { hasParts } from '../../stage/useIsSheet.ts';
import { designCheckOf, returnToDesign } from './design-check.ts';
import { acceptRow, applyFix, isRisk, stopAcceptingRow } from './design-edits.ts';
import { followSpot, openSpot } from './open-spot.ts';
import { findFixes } from './searches.ts';

type Props = { readonly session: Session; readonly spot: Spot; readonly sentences: Sentences };

/** An edit replaces all rows, so the focus moves to the list. A double click makes one edit. */
const onEdit = (session: Session, edit: () => Promise<void>) => (event: MouseEvent) => {
  event.currentTarget.closest('section')?.focus();
  if (event.detail < 2) void returnToDesign(session).then(edit);
};

function revealRow(element: Element | null): void {
  element?.closest('details')?.setAttribute('open', '');
  element?.closest('.spot')?.scrollIntoView({ block: 'nearest' });
}

/** A failure with its reason. It expands to its fixes, and to the other failures of its part. */
export function SpotRow({ others = [], ...props }: Props & { readonly others?: readonly Spot[] }): ReactNode {
  const { session, spot, sentences } = props;
  const [text, language, check] = [useText(), useLanguage(), designCheckOf(session)];
  const expanded = useStore(check, (state) => state.expanded);
  const isExpanded = expanded === spot.id;
  const isOtherExpanded = others.some(({ id }) => id === expanded);
  const { kind, target, cause } = spot;
  const { harms, length, condition } = describeCells(spot, sentences.baseline, language);
  const lines = isExpanded && cause ? [cause.text[language], ...(spot.alone ? condition.slice(-1) : [])] : condition;
  const place: Selection | null =
    kind === 'region' || kind === 'part' ? null : { kind: kind === 'link' ? kind : 'node', id: target };
  const point = (hover: Selection | null) => () => session.store.setState({ hover });
  return (
    <li className={classes('spot', { expanded: isExpanded || isOtherExpanded })}>
      <button
        type="button"
        aria-expanded={isExpanded}
        onClick={() => check.setState({ expanded: isExpanded ? undefined : spot.id })}
        onPointerEnter={point(place)}
        onPointerLeave={point(null)}
      >
        <i data-severity={severityOf(spot)} />
        <b>
          {sentences.failure(spot)} {harms.length > 0 ? <small>{length}</small> : null}
        </b>{' '}
        <b>
          {harms.map(({ who, much }) => (
            <Fragment key={who + much}>
              {much} <small>{who}</small>{' '}
            </Fragment>
          ))}
        </b>
        <Icon name={isExpanded ? 'up' : 'down'} />{' '}
        {(lines.length > 0 ? lines : [sentences.effect(spot)]).map((line) => (
          <span key={line}>{line} </span>
        ))}
      </button>
      {isExpanded ? <SpotDetails {...props} /> : null}
      {others.length > 0 && (isExpanded || isOtherExpanded) ? (
        <details>
          <summary>{text('design.others', { count: others.length })}</summary>
          <ol>
            {others.map((other) => (
              <SpotRow key={other.id} {...props} spot={other} />
            ))}
          </ol>
        </details>
      ) : null}
    </li>
  );
}

function SpotDetails(props: Props): ReactNode {
  const { session, spot, sentences } = props;
  const text = useText();
  const isSystem = useStore(session.store, hasParts);
  const canFollow = useStore(session.store, ({ requestOffers }) => requestOffers?.canFollow);
  const toggleAccepted = async () => (spot.accepted ? stopAcceptingRow : acceptRow)(session, spot);
  return (
    <>
      {spot.cause ? <p className="notes">{sentences.effect(spot)}</p> : null}
      {isSystem && isFixable(spot) ? <FixList {...props} /> : null}
      <div className="spotactions" ref={revealRow}>
        <button type="button" onClick={() => void openSpot(session, spot)}>
          {text('design.watch')}
        </button>
        {canFollow && spot.failedShare > 0 ? (
          <button type="button" title={text('follow.harmed')} onClick={() => void followSpot(session, spot)}>
            {text('follow.packet')}
          </button>
        ) : null}
        {isSystem && (spot.accepted || isRisk(spot)) ? (
          <button type="button" onClick={onEdit(session, toggleAccepted)}>
            {text(spot.accepted ? 'design.unaccept' : 'design.accept')}
          </button>
        ) : null}
      </div>
    </>
  );
}

function FixList({ session, spot, sentences }: Props): ReactNode {
  const [text, language] = [useText(), useLanguage()];
  const found = useStore(designCheckOf(session), ({ fixes }) => fixes?.[spot.id]);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => (found ? undefined : findFixes(session, spot, () => setFailed(true))), [session, spot, found]);
  if (hasFailed) return <p role="alert">{text('design.failed')}</p>;
  if (!found) {
    return (
      <p className="searching">
        {text('design.searching.fixes')}
        <progress aria-label={text('design.searching.fixes')} />
      </p>
    );
  }
  const { fixes, rejected } = found;
  if (fixes.length + rejected.length === 0) return <p className="notes">{text('design.fixes.unknown')}</p>;
  // Beside a fix that helps, one example of each verdict is enough.
  const shown = rejected.filter(
    (fix) => fixes.length === 0 || fix === rejected.find(({ verdict }) => verdict === fix.verdict),
  );
  return (
    <>
      <h3>{text(fixes.length > 0 ? 'design.fixes' : 'design.fixes.none')}</h3>
      <ol className="fixes" ref={revealRow}>
        {fixes.map((fix, at) => (
          <li key={fix.text}>
            <div>
              <b>{fix.title[language]}</b> {fix.note[language]}
            </div>
            <strong>{sentences.gain(spot, fix)}</strong>
            <button
              type="button"
              className={classes('btn', { primary: at === 0 })}
              title={fix.title[language]}
              onClick={onEdit(session, async () => applyFix(session, fix.design))}
            >
              {text('design.apply')}
            </button>
          </li>
        ))}
        {shown.map((fix) => (
          <li key={fix.text}>
            {fix.title[language]} <span data-verdict={fix.verdict}>{text(`design.fix.${fix.verdict}`)}</span>
            {fix.verdict === 'no-help' ? null : (
              <div className="notes">{fix.note[language] || sentences.gain(spot, fix)}</div>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}
