/** Warnings for cases in which a transfer is known to differ from Linux (docs/fidelity.md). */
import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../../../core/model/scenario.ts';
import { tcp } from '../protocol.ts';
import { tcpDefaults } from '../settings.ts';

/** The largest window that a SYN can advertise. */
const FIRST_WINDOW_MAX = 65_535;

function warningsOfTransfer({ config }: ProcessSpec, isLossy: boolean): ProtocolWarning[] {
  const { bytes, receiveBuffer, readAfter, lose, initialWindow, segmentBytes } = { ...tcpDefaults, ...config };
  const warnings: ProtocolWarning[] = [];
  const holdsData = readAfter > 0 || lose.length > 0 || isLossy;
  if (holdsData && bytes > receiveBuffer) warnings.push({ key: 'warning.tcp-buffer-memory', args: { receiveBuffer } });
  const firstWindow = FIRST_WINDOW_MAX - (FIRST_WINDOW_MAX % segmentBytes);
  if (segmentBytes > tcpDefaults.segmentBytes && Math.min(bytes, initialWindow * segmentBytes) > firstWindow) {
    warnings.push({ key: 'warning.tcp-large-segments', args: { segmentBytes } });
  }
  return warnings;
}

export function tcpWarnings({ processes, topology }: Scenario): readonly ProtocolWarning[] {
  const isLossy = topology.links.some(({ directions }) => directions.some(({ loss }) => loss > 0));
  return processes.filter(({ protocol }) => protocol === tcp.name).flatMap((spec) => warningsOfTransfer(spec, isLossy));
}
