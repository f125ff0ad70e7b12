import { attachmentOf } from '../../../workers/core/model/attachment.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';

/** The file attached to a scenario (a packet capture), if any. A saved file has it appended after the JSON. */
export function attachedFile(scenario: Scenario): Blob | undefined {
  const blob = attachmentOf(scenario)?.picked?.blob;
  return blob instanceof Blob ? blob : undefined;
}
