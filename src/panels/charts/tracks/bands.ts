/** The outages of a run, as bands behind its tracks. */
import type { Mark } from '../../../../workers/service/contract.ts';
import type { Track } from '../../../../workers/core/model/presentation/chart.ts';

export type TrackPeriod = {
  readonly from: number;
  readonly until: number | null;
  /** Whether an intervention began the outage. */
  readonly isByHand: boolean;
};

/** The tracks whose outages concern a track: all but those of another cluster. */
export const listRelated = (track: Track, tracks: readonly Track[]): readonly Track[] =>
  tracks.filter(({ cluster }) => !cluster || !track.cluster || cluster === track.cluster);

/** The outages of all tracks. An outage that several tracks share is drawn once. */
export function bandsOf(tracks: readonly Track[], marks: readonly Mark[]): readonly TrackPeriod[] {
  const actions = new Set(marks.filter(({ kind }) => kind === 'intervention').map(({ time }) => time));
  const bands = new Map<number, TrackPeriod>();
  for (const { from, until } of tracks.flatMap(({ outages = [] }) => outages)) {
    const before = bands.get(from);
    const later = before && (before.until === null || (until !== null && before.until >= until)) ? before.until : until;
    bands.set(from, { from, until: later, isByHand: actions.has(from) });
  }
  return [...bands.values()];
}
