import { defineEntry, type ProtocolEntry } from '../../../core/model/protocol.ts';
import { isObject } from '../../../core/util/json.ts';
import { maelstromBytes } from './bytes.ts';
import { headline, invariants, metrics } from './checks.ts';
import { examples } from './examples.ts';
import type { Programs } from './nodes.ts';
import { presenterOf } from './panels.ts';
import { protocolOf } from './protocol.ts';
import { configIn, MAELSTROM, maelstromRequests, maelstromSettings } from './settings.ts';
import { programNetwork } from './state.ts';
import { Transcripts } from './transcript.ts';

export function definitionWith(programs: Programs): ProtocolEntry {
  return defineEntry({
    protocol: protocolOf(programs),
    presenter: presenterOf(programs),
    settings: maelstromSettings,
    requests: maelstromRequests,
    invariants,
    metrics,
    headline,
    keyMetric: 'messagesPerOperation',
    isTest: true,
    faultScope(scenario) {
      const config = configIn(scenario);
      return { topology: programNetwork(scenario.topology, config), until: config.timeLimit };
    },
    bytes: maelstromBytes,
    limit: { nodes: 50 },
    family: MAELSTROM,
    isRecorded: ({ workload }) => workload.some(({ request }) => isObject(request) && request['kind'] === 'write'),
  });
}

const ofExamples = { none: null, flood: new Transcripts(examples.flood), retry: new Transcripts(examples.retry) };

/** For a scenario without code. */
export const maelstromDefinition = definitionWith((example) => ofExamples[example]);
