// What `npm test` says of the tests that it skipped.
import path from 'node:path';

/** @typedef {{ name: string, assertionResults: { status: string, fullName: string }[] }} FileReport */

/**
 * For each reason a line, and below it the files with their counts. A test gives its reason in its title: `(needs …)`.
 * @param {{ testResults: FileReport[] }} report as Vitest writes it
 */
export function skippedLines({ testResults }) {
  const skipped = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      .map(({ fullName }) => ({
        file: path.relative('.', name),
        reason: /\((needs [^)]*)\)/.exec(fullName)?.[1] ?? 'no reason given',
      })),
  );
  return [...new Set(skipped.map(({ reason }) => reason))].flatMap((reason) => {
    const files = skipped.filter((test) => test.reason === reason).map(({ file }) => file);
    const counts = [...new Set(files)].map((file) => `  ${files.filter((other) => other === file).length} in ${file}`);
    return [`Skipped, ${reason}:`].concat(counts);
  });
}
