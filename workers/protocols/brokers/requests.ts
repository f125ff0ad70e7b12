import { isObject, type Json } from '../../core/util/json.ts';

/** What a person has asked of a program, as a command would say it: `seek 40`. */
export function requestText(request: Json): string {
  const parts = isObject(request)
    ? [
        request['kind'],
        ...Object.keys(request)
          .sort()
          .flatMap((name) => (name === 'kind' ? [] : [request[name]])),
      ]
    : [request];
  return parts
    .map((part) => (typeof part === 'string' ? part : JSON.stringify(part)))
    .join(' ')
    .trimEnd();
}
