import type { ReactNode } from 'react';
import {
  describeKnownLimit,
  describeNeed,
  introduceNeeds,
} from '../../../../workers/analysis/sweep/report/prediction-text.ts';
import type { Prediction } from '../../../../workers/core/model/prediction.ts';
import type { Problem } from '../../../../workers/service/contract.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { useLanguage, useText } from '../../../base/i18n/text.ts';

type Props = { readonly prediction: Prediction; readonly warnings: readonly Problem[] | undefined };

/** The bottleneck among the known limits, and the size that each other limit would need at that load. */
export function Limits({ prediction, warnings }: Props): ReactNode {
  const text = useText();
  // This guess can move the limit far.
  const guess = warnings?.find(({ key }) => key === 'warning.guessed-hold');
  const language = useLanguage();
  return (
    <div className="predictionlimits">
      <p className="experimentfinding">{describeKnownLimit(prediction, language)}</p>
      {guess ? <p className="experimentcaution">{text(runtimeKey(guess.key), guess.args)}</p> : null}
      {prediction.unknown.length > 0 ? <p>{introduceNeeds(prediction, language)}</p> : null}
      <ul>
        {prediction.unknown.map((size) => (
          <li key={size.name}>{describeNeed(size, language)}</li>
        ))}
      </ul>
    </div>
  );
}
