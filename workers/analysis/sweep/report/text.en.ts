/** Sentences on a capacity, and on the limits and the unknowns of a model that was fitted to a recording. */
export const texts = {
  'limit.cause': '{cause}.',
  'limit.defaults':
    'No limit is given, since it would rest on defaults. Set “work” of each part to the time that you measure.',
  'limit.incomplete': 'This is not certain: the runs have too few requests to check the expectations.',
  'limit.interval': 'The figure is fitted over all runs, and good to ±{percent}%.',
  'limit.warm': 'Each load was tried with autoscalers at their maximum, and caches full.',
  'limit.cold': 'It could not start cold at that load: raise the load gradually.',
  'limit.none': 'The recording shows no limit, so it does not say how much load the system takes.',
  'limit.first':
    'Of the known limits, {what} ({name}={value}) gives way first: by the recorded times, at about {rate} requests a second.',
  'limit.chance': ' Chance may move that by {percent}%, and another mix of requests or a busier machine by more.',
  'limit.threads': 'the number of threads of {part}',
  'limit.requests': 'the number of workers of {part}',
  'limit.cores': 'the processor of {part}',
  'limit.calls': 'the pool of {part} for calls to {callee}',
  'limit.pool': 'the connection pool of {part}',
  'limit.connections': 'the number of connections to {part}',
  'limit.queries': 'the number of queries that {part} runs at once',
  'limit.partitions': 'the number of partitions of {part}',
  'need.all':
    'These limits are not known, and the model has none. For {rate} request{s} a second, each instance needs this on average, and more for peaks:',
  'need.threads': '{part} must work on {needed} request{s} at once, with a thread or process for each.',
  'need.requests': '{part} must work on {needed} request{s} at once.',
  'need.cores': 'If its own time is all computing, {part} needs {needed} core{s}.',
  'need.calls': '{part} must make {needed} call{s} to {callee} at once.',
  'need.pool': '{part} needs a pool of {needed} connection{s}.',
  'need.connections': '{part} must take {needed} connection{s} at once.',
  'need.queries': '{part} must work for {needed} connection{s} at once.',
  'need.partitions': '{part} needs {needed} partition{s}.',
} as const;
