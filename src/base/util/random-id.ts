/** 64 random bits as letters and digits. Not `randomUUID`, which pages from a plain http address do not have. */
export function randomId(): string {
  return crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36);
}
