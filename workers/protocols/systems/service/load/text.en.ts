/** The limit of a system, for the page, the command line and the report. */
export const texts = {
  'service.failed.part': 'Failures in one run: {failed} at {name}',
  'service.failed.link': 'Failures in one run: {failed} on the link {name}',
  'service.limit.part.waiting': 'Limit: work queued up at <b>{part}</b>',
  'service.limit.part.pool': 'Limit: <b>{part}</b> kept requests waiting for its pool',
  'service.limit.part.refusing': 'Limit: <b>{part}</b> refused requests',
  'service.limit.part.connections': 'Limit: <b>{part}</b> had too few connections for its callers’ pools',
  'service.limit.part.busy': 'Limit: <b>{part}</b> is at {percent}% of its capacity',
  'service.limit.part.closest': 'Limit: <b>{part}</b> is closest to its capacity',
  'service.limit.link.closest': 'Limit: the link <b>{link}</b> is closest to its capacity',
  'service.limit.link.busy': 'Limit: the link <b>{link}</b> is {percent}% busy',
} as const;
