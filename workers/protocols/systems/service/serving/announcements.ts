/** A publish announces the last write to a database that its request has waited for. Together they are a dual write. */
import { isAsync, isToDatabase, listSteps } from '../endpoints.ts';
import { isCallMade } from '../calling/routing.ts';
import type { Announcement, Config, Job, Process } from '../state.ts';
import { spanOf } from '../trace.ts';

/** Whether a call or one of its fallbacks writes to a database. */
function stores(config: Config, place: number, isWrite: boolean): boolean {
  const call = config.calls[place];
  if (!call) return false;
  const { write = isWrite, otherwise = place } = call;
  return (write && isToDatabase(call)) || (otherwise > place && stores(config, otherwise, write));
}

export const announcementId = (self: Process, job: Job, step: number): string => `${spanOf(self.id, job.id)} ${step}`;

/** The later publishes of a job that announce its call to `target`. */
export function listAnnouncements(self: Process, job: Job, target: number): Announcement[] {
  const { config } = self;
  const { key, trace, parent, write } = job.scope;
  const isWriter = (place: number): boolean =>
    stores(config, place, write) && !isAsync(config, config.calls[place]!) && isCallMade(self, job.id, place);
  const announcements: Announcement[] = [];
  let writer: number | undefined;
  for (const [step, { calls, publish: to, broker = config.broker }] of listSteps(config, job.endpoint).entries()) {
    writer = calls?.findLast(isWriter) ?? writer;
    if (to === undefined || writer !== target) continue;
    const id = announcementId(self, job, step);
    announcements.push({ id, job: spanOf(self.id, job.id), part: config.part, broker, to, key, trace, parent });
  }
  return announcements;
}
