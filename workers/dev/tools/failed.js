// A long log is read from its end, so the failed tests are named there once more.
import path from 'node:path';

/** @typedef {{ fullName: string, failureMessages: string[] }} Test */
/** @typedef {{ name: string, message: string, assertionResults: Test[] }} File */

/** @param {{ testResults: File[] } | undefined} unit Vitest's report */
export function failedLines(unit) {
  return (unit?.testResults ?? []).flatMap(({ name, message, assertionResults }) => {
    const ofTests = assertionResults.map(({ fullName, failureMessages: [first] }) => first && `${fullName}: ${first}`);
    return [message, ...ofTests].flatMap((text) => (text ? `${path.relative('.', name)}: ${text.split('\n')[0]}` : []));
  });
}
