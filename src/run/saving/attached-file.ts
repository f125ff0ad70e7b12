import { attachmentOf } from '../../../workers/core/model/attachment.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';

/** The file of a scenario's attachment, which is saved behind the scenario's JSON. */
export function attachedFile(scenario: Scenario): Blob | undefined {
  const blob = attachmentOf(scenario)?.picked?.blob;
  return blob instanceof Blob ? blob : undefined;
}
