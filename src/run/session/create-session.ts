/** Opens a run as a session. If a link or a stored run is unreadable, opens its scenario instead and reports why. */
import type { Result } from '../../../workers/service/contract.ts';
import { awaitedCode } from '../code/awaited-code.ts';
import { openRun, type Source } from '../state/source.ts';
import type { SimulatorClient } from '../worker/client.ts';
import { OpenSession, type SessionOptions } from './session.ts';

export async function createSession(
  client: SimulatorClient,
  source: Source,
  options: SessionOptions = {},
): Promise<Result<OpenSession>> {
  const opened = await openRun(client.simulator, source);
  if (opened.ok) return { ok: true, value: new OpenSession(client, source, opened.value, options) };
  if (awaitedCode(opened.problem) !== undefined) return opened;
  if (source.kind === 'recording' && source.instead) {
    const original = await createSession(client, source.instead, options);
    if (original.ok) {
      original.value.store.setState({ problem: { key: 'app.kept-unreadable', args: {}, because: opened.problem } });
    }
    return original;
  }
  if (source.kind !== 'link') return opened;
  const scenario = await createSession(client, { kind: 'scenario', request: { scenario: source.scenario } }, options);
  // If the fallback scenario is missing too, the link's own problem is the more useful one to report.
  if (!scenario.ok) return opened;
  scenario.value.store.setState({ problem: { key: 'share.unreadable', args: {}, because: opened.problem } });
  return scenario;
}
