/**
 * The one rule for "this queue grows". The number of random arrivals in a period varies by its square root, so chance
 * explains a growth of up to twice that.
 * @param growth how many more arrived in a period than were served. What a full queue turns away counts too
 */
export function isGrowing(growth: number, arrivals: number): boolean {
  return growth > 2 * Math.sqrt(arrivals);
}
