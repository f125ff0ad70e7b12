/** Texts of the shell: routes, and error messages. */
export const texts = {
  'app.run': 'Run {run}',
  'app.file-missing':
    'This browser does not keep the file at this address. It was deleted, opened in another browser, or could not be stored. Open the file again.',
  'app.all-scenarios': 'All scenarios',
  'app.opening': 'Opening the run…',
  'app.task.run': 'Computing the run',
  'app.task.at': '{task}, now at step {step}',
  'app.task.stop': 'Stop',
  'app.task.stopping': 'Stopping',
  'app.again': 'Try again',
  'app.no-worker': 'The simulator did not start: {reason}.',
  'app.failed': 'The page cannot continue because of an error: {reason}.',
  'app.failed.reload': 'Reload',
  'open.file': 'Open a file',
  'open.pasted': 'Pasted text',
} as const;
