import { translateOr } from './text.ts';

/** What a kind of message is called in plain words, where its protocol has some; otherwise as on the tape. */
export function plainName(process: string, kind: string): string {
  return translateOr(`${process}.message.${kind}`, kind);
}

/** The name of a message without payload, such as a heartbeat. */
export function smallName(process: string, kind: string): string {
  return translateOr(`${process}.message.${kind}.small`, plainName(process, kind));
}
