// What `npm test` says of where its time went.
import path from 'node:path';

/** @typedef {{ tests: { results: { duration: number }[] }[] }} Spec */
/** @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite */

const FILES_SHOWN = 20;

/**
 * @param {Suite} suite
 * @returns {number} milliseconds
 */
function durationOf({ specs, suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  return [...results.map(({ duration }) => duration), ...suites.map(durationOf)].reduce((a, b) => a + b, 0);
}

/**
 * A heading, and a line for each of the slowest files. A runner that did not start has left no report.
 * @param {{ testResults: { name: string, duration: number }[] } | undefined} unit Vitest's report
 * @param {{ suites: Suite[] } | undefined} browser Playwright's report
 */
export function slowestLines(unit, browser) {
  const unitFiles = (unit?.testResults ?? []).map(({ name, duration }) => ({
    file: path.relative('.', name),
    duration,
  }));
  const browserFiles = (browser?.suites ?? []).map((suite) => ({
    file: `e2e/${suite.file}`,
    duration: durationOf(suite),
  }));
  const slowest = [...unitFiles, ...browserFiles].toSorted((a, b) => b.duration - a.duration).slice(0, FILES_SHOWN);
  return [
    'Slowest files:',
    ...slowest.map(({ file, duration }) => `${(duration / 1000).toFixed(1).padStart(7)} s  ${file}`),
  ];
}
