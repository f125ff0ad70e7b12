/** A HorizontalPodAutoscaler, or KEDA's ScaledObject, as the `count` of a service. */
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { usualScaleUp } from '../../../protocols/shared/requests/autoscaler.ts';
import { INSTANCES_MAX } from '../../../protocols/systems/parts/kinds.ts';
import type { Outline } from '../containers.ts';
import { wholeNumberOf, type Field } from '../field.ts';
import { SECONDS_MAX } from '../imported.ts';
import type { Resource } from './cluster.ts';

const AMOUNT_MAX = 1_000_000;

/** The first of these fields that has a number above 0. */
function readPositive(fields: readonly Field[], maximum: number): number | undefined {
  return fields.find(({ value }) => typeof value !== 'object' && wholeNumberOf(String(value)))?.count(maximum);
}

/** Busy workers model CPU utilisation, and a consumer's backlog models its external metric. */
function readTarget(spec: Field, broker: string | undefined): JsonObject {
  const ofTriggers = (type: string, ...keys: readonly string[]) => {
    const triggers = spec.list('triggers').filter((one) => one.at('type').value === type);
    const own = triggers.filter((one) => one.at('metadata', 'mode').value !== 'MessageRate');
    return own.flatMap((trigger) => keys.map((key) => trigger.at('metadata', key)));
  };
  const external = spec.list('metrics', 'external', 'target', 'averageValue');
  const lengths = [...external, ...ofTriggers(broker ?? '', 'lagThreshold', 'queueLength', 'value')];
  const backlog = (broker === 'kafka' || broker === 'rabbitmq') && readPositive(lengths, AMOUNT_MAX);
  if (backlog) return { backlog };
  const cpu = spec.list('metrics', 'resource').filter((resource) => resource.at('name').value === 'cpu');
  const places = cpu.flatMap((one) => [one.at('target', 'averageUtilization'), one.at('targetAverageUtilization')]);
  const targets = [...places, ...ofTriggers('cpu', 'value'), spec.at('targetCPUUtilizationPercentage')];
  const percent = readPositive(targets, 100);
  return percent ? { target: `${percent}%` } : {};
}

function readRules(rules: Field, windowKey: string): JsonObject {
  const window = rules.at('stabilizationWindowSeconds').count(SECONDS_MAX);
  const isDisabled = rules.at('selectPolicy').parse((text) => /^(Max|Disabled)$/.exec(text)?.[0]) === 'Disabled';
  const stated = rules.list('policies').map((policy) => ({
    [policy.at('type').text() === 'Pods' ? 'instances' : 'percent']: policy.at('value').count(AMOUNT_MAX) ?? 0,
    period: `${policy.at('periodSeconds').count(SECONDS_MAX) ?? 15}s`,
  }));
  const policies = isDisabled ? [{ instances: 0, period: '15s' }] : stated;
  return { ...(window !== undefined && { [windowKey]: `${window}s` }), ...(policies[0] && { [rules.name]: policies }) };
}

export function readAutoscaler({ kind, body }: Resource, { count, consumes }: Outline) {
  const spec = body.at('spec');
  const isKeda = kind === 'ScaledObject';
  const readLimit = (key: string) => readPositive([spec.at(isKeda ? `${key}Count` : `${key}s`)], INSTANCES_MAX);
  const min = readLimit('minReplica') ?? 1;
  const behavior = (isKeda ? spec.at('advanced', 'horizontalPodAutoscalerConfig') : spec).at('behavior');
  return {
    min,
    max: Math.max(min, readLimit('maxReplica') ?? (isKeda ? 100 : 1)),
    ...(count > min && { initial: count }),
    ...readTarget(spec, consumes),
    ...(behavior.value ? { scaleUp: usualScaleUp.map((one) => ({ ...one, period: `${one.period / SECOND}s` })) } : {}),
    ...readRules(behavior.at('scaleUp'), 'upStabilisation'),
    ...readRules(behavior.at('scaleDown'), 'stabilisation'),
  };
}
