/** The floating-point error of a sum of shares. */
const TOLERANCE = 1e-8;

/** Adds decimals where a share would otherwise seem to be none or all. */
function writePercent(share: number, decimals: number, round: (value: number) => number): string {
  const steps = Number(`1e${decimals}`);
  const percent = round(100 * steps * share + TOLERANCE) / steps;
  const isMisleading = (percent === 0 || percent === 100) && Math.abs(share - percent / 100) > TOLERANCE;
  return isMisleading ? writePercent(share, decimals + 1, round) : `${percent}%`;
}

/** `25%`, `0.3%`, `99.9%`. */
export const formatShare = (share: number): string => writePercent(Math.min(1, share), 0, Math.round);

/** Rounded down, so that a target that is missed never seems to be met. */
export const formatReliability = (share: number, decimals = 1): string => writePercent(share, decimals, Math.floor);
