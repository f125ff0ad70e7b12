import { END, TICK, type Answer, type Change, type Outcome, type ProxyCase } from './cases.ts';

/** Of the time of an answer, or of a server's change (ms). */
const TOLERANCE = TICK / 2;

function answerText({ status, server, tried }: Answer): string {
  return `${status} from ${server < 0 ? 'the proxy' : `server ${server}`}${tried.length > 0 ? ` after trying ${tried.join(', ')}` : ''}`;
}

function answerDifferences(real: readonly Answer[], simulated: readonly Answer[]): string[] {
  const at = real.findIndex(
    (one, request) =>
      answerText(one) !== answerText(simulated[request]!) || Math.abs(one.at - simulated[request]!.at) > TOLERANCE,
  );
  if (at < 0) return [];
  const [ours, theirs] = [simulated[at]!, real[at]!].map((one) => `${answerText(one)} at ${one.at} ms`);
  return [`request ${at} gets ${ours}, really ${theirs}`];
}

/** A change close to the end may be on either side of it. */
function changeDifferences(real: Outcome['changes'], simulated: Outcome['changes']): string[] {
  const unmatched = (some: Outcome['changes'], others: Outcome['changes'], where: string): string[] =>
    some
      .filter(({ at }) => at < END - TICK)
      .filter(
        ({ server, up, at }) =>
          !others.some((one) => one.server === server && one.up === up && Math.abs(one.at - at) <= TOLERANCE),
      )
      .map(({ server, up, at }) => `server ${server} ${up ? 'rejoins' : 'leaves'} at ${at} ms only ${where}`);
  return [...unmatched(real, simulated, 'really'), ...unmatched(simulated, real, 'in Netsplit')].slice(0, 1);
}

/** Counts may differ by so many standard deviations. Requests with the same key are not independent, and vary more. */
const DEVIATIONS = { shares: 3.5, keys: 6 };
/** A server that answers so many requests of a second on one side is in use, and must answer some on the other. */
const IN_USE = 15;

function shareDifferences(given: ProxyCase, real: readonly Answer[], simulated: readonly Answer[]): string[] {
  const deviations = given.comparison === 'keys' ? DEVIATIONS.keys : DEVIATIONS.shares;
  const nameOf = ({ status, server }: Answer): string => answerText({ status, server, at: 0, tried: [] });
  return [...new Set([...real, ...simulated].map(nameOf))].flatMap((name) => {
    const counts = (from: number, to: number) =>
      [real, simulated].map(
        (answers) =>
          given.requests.filter(({ at }, request) => at >= from && at < to && nameOf(answers[request]!) === name)
            .length,
      ) as [number, number];
    const [theirs, ours] = counts(0, END);
    if (Math.abs(theirs - ours) > deviations * Math.sqrt(theirs + ours)) {
      return [`${name}: ${ours} times, really ${theirs}`];
    }
    // In nginx the draws also decide when a server with a fault is taken out, and so when it comes back.
    if (given.program === 'nginx' && given.faults.some(({ server }) => name.endsWith(`server ${server}`))) return [];
    const seconds = Array.from({ length: END / 1000 }, (_, second) => counts(1000 * second, 1000 * (second + 1)));
    const second = seconds.findIndex((pair) => Math.min(...pair) === 0 && Math.max(...pair) >= IN_USE);
    return second < 0
      ? []
      : [`${name} in second ${second}: ${seconds[second]![1]} times, really ${seconds[second]![0]}`];
  });
}

/** Whether a key has been to two servers that never had a fault. */
function movesKeys({ requests, faults }: ProxyCase, answers: readonly Answer[]): boolean {
  const sound = answers.flatMap(({ server }, request) =>
    server < 0 || faults.some((fault) => fault.server === server) ? [] : [{ server, key: requests[request]!.key }],
  );
  return sound.some(({ key, server }) => sound.some((other) => other.key === key && other.server !== server));
}

export function differences(given: ProxyCase, real: Outcome, simulated: Outcome): readonly string[] {
  // Netsplit goes on checking a disabled server, which gets no requests either way.
  const isEnabled = ({ server }: Change): boolean => !new RegExp(`SERVER${server} .*disabled`).test(given.config);
  const changes = changeDifferences(real.changes, simulated.changes.filter(isEnabled));
  if (given.comparison === 'exact') return [...changes, ...answerDifferences(real.answers, simulated.answers)];
  // With several faulty servers, a key's second choice depends on which of them are out.
  const judgesKeys = given.comparison === 'keys' && new Set(given.faults.map(({ server }) => server)).size === 1;
  const moves = judgesKeys && movesKeys(given, real.answers) !== movesKeys(given, simulated.answers);
  return [
    ...changes,
    ...shareDifferences(given, real.answers, simulated.answers),
    ...(moves ? ['keys move between sound servers on one side only'] : []),
  ];
}
