/** Messages as a file in the language of protobuf, for programs that read them by their types, Wireshark among them. */
import type { Shape } from '../codecs/services/grpc-messages.ts';

const pascal = (name: string): string => name.replace(/(^|_)(.)/g, (_, _start, letter: string) => letter.toUpperCase());

const isShape = (type: Shape[number][2]): type is Shape => Array.isArray(type);

/** The lines of a message; what is inside it stands before the fields that use it. */
function messageLines(name: string, shape: Shape, choice = false): readonly string[] {
  const types = shape.flatMap(([, field, type]): readonly string[] => {
    if (isShape(type)) return messageLines(pascal(field), type);
    return typeof type === 'object'
      ? [
          `enum ${pascal(field)} {`,
          ...type.names.map((value, number) => `  ${value.replaceAll('-', '_')} = ${number};`),
          '}',
        ]
      : [];
  });
  const fields = shape.map(([number, field, type, repeated]) => {
    const plain = typeof type === 'object' ? pascal(field) : type === 'json' || type === 'zeros' ? 'bytes' : type;
    return `${repeated ? 'repeated ' : ''}${plain} ${field} = ${number};${type === 'json' ? '  // as JSON' : ''}`;
  });
  const inner = choice ? ['oneof says {', ...fields.map((line) => `  ${line}`), '}'] : fields;
  return [`message ${name} {`, ...[...types, ...inner].map((line) => `  ${line}`), '}'];
}

/** Services in which both sides say one of several messages, when they like. */
export function protoText(services: readonly (readonly [name: string, shape: Shape])[]): string {
  const parts = services.map(([name, shape]) =>
    [
      `service ${name} {`,
      `  rpc Talk (stream ${name}Message) returns (stream ${name}Message);`,
      '}',
      '',
      ...messageLines(`${name}Message`, shape, true),
    ].join('\n'),
  );
  return [
    '// What simulated servers and clients say to each other over gRPC. Written from workers/wire/codecs/services/.\nsyntax = "proto3";\npackage netsplit;',
    ...parts,
    '',
  ]
    .join('\n\n')
    .trimEnd()
    .concat('\n');
}
