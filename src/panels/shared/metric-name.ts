import { translateOr } from '../../base/i18n/text.ts';

/** A metric or a figure of the headline, with its unit. */
export function metricName(metric: string): string {
  return translateOr(`experiment.metric.${metric}`, translateOr(`metric.${metric}`, metric));
}
