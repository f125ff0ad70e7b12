import type { ReactNode } from 'react';
import {
  describeKnownLimit,
  describeNeed,
  introduceNeeds,
} from '../../../../workers/analysis/sweep/report/prediction-text.ts';
import type { Prediction } from '../../../../workers/core/model/prediction.ts';
import { useLanguage } from '../../../base/i18n/text.ts';

/** What gives way among the known limits, and what each of the others would need at that load. */
export function Limits({ prediction }: { readonly prediction: Prediction }): ReactNode {
  const language = useLanguage();
  return (
    <div className="predictionlimits">
      <p className="experimentfinding">{describeKnownLimit(prediction, language)}</p>
      {prediction.unknown.length > 0 ? <p>{introduceNeeds(prediction, language)}</p> : null}
      <ul>
        {prediction.unknown.map((size) => (
          <li key={size.name}>{describeNeed(size, language)}</li>
        ))}
      </ul>
    </div>
  );
}
