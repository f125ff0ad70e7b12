import { translateOr } from '../../base/i18n/text.ts';

/** A metric or a figure of the headline, with its unit. */
export function metricName(metric: string): string {
  const dot = metric.lastIndexOf('.');
  // A metric with the name of a cluster or group as its prefix.
  if (dot > 0) return `${metric.slice(0, dot)}: ${metricName(metric.slice(dot + 1))}`;
  return translateOr(`experiment.metric.${metric}`, translateOr(`metric.${metric}`, metric));
}
