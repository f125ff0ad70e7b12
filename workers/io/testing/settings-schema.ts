/** The protocols' declared settings and requests, as JSON Schema. */
import type { JsonObject } from '../../core/util/json.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Fields, Range, Shape } from '../../core/model/setting.ts';

export function schemaOfOne({ type, minimum, maximum, choices }: Range): JsonObject {
  const ends = { ...(minimum !== undefined && { minimum }), ...(maximum !== undefined && { maximum }) };
  switch (type) {
    case 'integer':
      return { type, ...ends };
    case 'duration':
      return { type: 'integer', description: 'nanoseconds', minimum: 0, ...ends };
    case 'number':
    case 'boolean':
      return { type, ...ends };
    case 'text':
      return choices ? { enum: choices } : { type: 'string' };
    case 'node':
      return { type: 'string', description: 'the id of a node' };
    case 'trace':
      return { type: 'array' };
  }
}

function schemaOfFields(fields: Fields, others: JsonObject = {}): JsonObject {
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      field.orNull ? { anyOf: [schemaOf(field), { type: 'null' }] } : schemaOf(field),
    ]),
  );
  const required = Object.keys(fields).filter((name) => !fields[name]!.optional);
  return {
    type: 'object',
    properties: { ...others, ...properties },
    required: [...Object.keys(others), ...required],
    additionalProperties: false,
  };
}

function schemaOf(shape: Shape): JsonObject {
  switch (shape.type) {
    case 'json':
      return {};
    case 'object':
      return shape.list ? { type: 'array', items: schemaOfFields(shape.fields) } : schemaOfFields(shape.fields);
    case 'variant': {
      const anyOf = Object.entries(shape.of).map(([name, fields]) =>
        schemaOfFields(fields, { [shape.by]: { const: name } }),
      );
      return shape.list ? { type: 'array', items: { anyOf } } : { anyOf };
    }
    default:
      return shape.list
        ? { type: 'array', items: schemaOfOne(shape), ...(shape.filled && { minItems: 1 }) }
        : schemaOfOne(shape);
  }
}

/** One of the protocols is named under `key`, and `what` has the schema that belongs to it. */
function byProtocol(
  registry: Registry,
  key: string,
  what: string,
  schema: (entry: Registry[number]) => JsonObject,
): JsonObject {
  return {
    anyOf: registry.map((entry) => ({ properties: { [key]: { const: entry.protocol.name }, [what]: schema(entry) } })),
  };
}

/** Merged into the schema of a process. */
export function configurations(registry: Registry): JsonObject {
  return byProtocol(registry, 'protocol', 'config', ({ settings }) => ({
    type: 'object',
    properties: Object.fromEntries(
      Object.entries(settings).map(([name, setting]) => [
        name,
        {
          ...(setting.default === null ? { anyOf: [schemaOf(setting), { type: 'null' }] } : schemaOf(setting)),
          default: setting.default,
        },
      ]),
    ),
    additionalProperties: false,
  }));
}

/** Merged into the schema of a scheduled request. */
export function requests(registry: Registry): JsonObject {
  return byProtocol(registry, 'process', 'request', (entry) =>
    schemaOf({ type: 'variant', by: 'kind', of: entry.requests ?? {} }),
  );
}
