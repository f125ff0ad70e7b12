import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { kafkaDefinition } from './kafka/definition.ts';
import { rabbitmqDefinition } from './rabbitmq/definition.ts';
import { mqttDefinition } from './mqtt/definition.ts';
import { zeromqDefinition } from './zeromq/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [rabbitmqDefinition, kafkaDefinition, mqttDefinition, zeromqDefinition],
};
