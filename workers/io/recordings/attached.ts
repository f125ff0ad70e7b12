/** Scenarios and recordings whose capture is an attachment: the index is not saved, so the capture is read again. */
import type { CaptureOptions, Recording } from '../../core/contract/types.ts';
import { ATTACHED_START, attachedHeader, attachmentOf, type Attachment } from '../../core/model/attachment.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { bytesFrom, type FileBytes } from '../file-bytes.ts';
import { InputError, shown } from '../text/input-error.ts';

/** Makes the scenario of a capture; null if the file is no capture. */
export type CaptureReader = (name: string, bytes: FileBytes, options: CaptureOptions) => Promise<Scenario | null>;

/** Reads the capture that an attachment names; null where it is not at hand. */
export type AttachmentReader = (attachment: Attachment) => Promise<Scenario | null>;

/**
 * The two parts of a saved file with an attachment; null for any other file.
 * @param head the first characters of the file
 */
export function attachedParts(head: string, file: FileBytes): { json: FileBytes; attached: FileBytes } | null {
  const digits = head.startsWith(ATTACHED_START) ? /"jsonBytes":([1-9]\d{0,9})\}\n/.exec(head)?.[1] : undefined;
  if (digits === undefined) return null;
  const rest = bytesFrom(file, attachedHeader(Number(digits)).length);
  const length = Math.min(rest.length, Number(digits));
  return {
    json: { length, subarray: (start, end) => rest.subarray(start, Math.min(end, length)) },
    attached: bytesFrom(rest, length),
  };
}

/** @throws InputError where the attachment is missing */
export async function withAttachment(scenario: Scenario, read: AttachmentReader): Promise<Scenario> {
  const attachment = attachmentOf(scenario);
  if (!attachment) return scenario;
  const again = await read(attachment);
  if (!again) throw new InputError('capture.not-attached', { name: shown(attachment.name), bytes: attachment.size });
  // Another version may find other hosts in the same packets. The remaining hosts keep their positions.
  const saved = new Map(scenario.topology.nodes.map((node) => [node.id, node]));
  const nodes = again.topology.nodes.map((node) => saved.get(node.id) ?? node);
  return { ...scenario, topology: { ...again.topology, nodes }, processes: again.processes, horizon: again.horizon };
}

/** @throws InputError where an attachment is missing */
export async function withAttachments(recording: Recording, read: AttachmentReader): Promise<Recording> {
  const { beside } = recording;
  return {
    ...recording,
    scenario: await withAttachment(recording.scenario, read),
    ...(beside && { beside: { ...beside, scenario: await withAttachment(beside.scenario, read) } }),
  };
}
