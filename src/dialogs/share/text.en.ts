/** Texts of the share dialog. */
export const texts = {
  'share.title': 'Share this run',
  'share.making': 'Making the link …',
  'share.stopped':
    'You stopped the digest. The whole run is shared without one, so whoever opens it is not told if it plays differently.',
  'share.draft': 'The text in the editor does not run. The link and the files have the last version that did.',
  'share.step': 'Step {step} of the lesson is not ready: {problem}',
  'share.link': 'Link',
  'share.copied': 'The link is on the clipboard.',
  'share.copy-by-hand': 'The browser does not let the page use the clipboard: copy the link from here.',
  'share.copy': 'Copy the link',
  'share.send': 'Send…',
  'share.own-machine':
    'This is a local address: whoever opens it must have started Netsplit on their own machine, on the same port. A file opens in any Netsplit.',
  'share.too-long':
    'This run does not fit into a link of {maximum} characters. Save it as a file instead: it opens the same way.',
  'share.what':
    'The link opens this branch at this step, with all other branches. The run is stored in the link itself, not on a server.',
  'share.what.lesson':
    'The link opens your lesson at its first step. The lesson is stored in the link itself, not on a server.',
  'share.captured':
    'This run was made from a capture, a trace or a log: the link and the file hold its addresses, names and paths, and of a packet capture or a ShiViz log also the payloads, with any passwords in them. A secret in a name or a path may have escaped the masking.',
  'share.both': 'Both runs are in it, side by side.',
  'share.one':
    'The two runs together are too long for one link. It holds run {run} alone, the one that you used last; a file holds both.',
  'share.comment': 'Comment',
  'share.comment.example': 'Press play and watch what happens next.',
  'share.said': 'From whoever shared this run: “{comment}”',
  'share.files':
    'A file holds the same as the link. A saved scenario holds no steps: it starts from the beginning, and can be edited as JSON.',
  'share.save.scenario': 'Save the scenario',
  'share.save': 'Save as a file',
  'share.saving': 'Writing the file …',
  'share.not-saved': 'Nothing was saved, because the file could not be opened again.',
  'share.late': 'A link or a file opens at step {step} at the latest, so this one opens there.',
  'share.unreadable': 'The recording in this link cannot be read, so the original scenario is shown.',
  'share.changed':
    'These protocols have changed since the recording: {protocols}. The run was recomputed from its interventions and may differ.',
  'share.checks-changed': 'The events are the same as in the recording, but a check has changed since.',
  'share.other': 'The run was computed again from its interventions, and it differs from the recording.',
  'app.task.digest': 'Computing the digest',
  'share.embed.copy': 'Copy embed code',
  'share.embed.metrics': 'With live metrics',
  'share.embed.code': 'Embed code',
  'share.embed.copied': 'The embed code is on the clipboard. Paste it into the HTML of your page.',
  'animation.title': 'Export animation',
  'animation.from': 'From (step or time)',
  'animation.to': 'To (step or time)',
  'animation.seconds': 'Length (s)',
  'animation.format': 'Format',
  'animation.video': 'Video',
  'animation.what':
    'The stage is drawn frame by frame as it looks now, with its captions. A video is MP4, or WebM where the browser cannot write MP4.',
  'animation.lesson': 'The animation goes through all steps of the lesson, with the answers of its questions.',
  'animation.save': 'Export',
  'animation.drawing': 'Drawing frames',
  'animation.empty': 'The range is empty: it begins at {from} and ends at {to}.',
  'animation.no-video': 'This browser cannot encode video. Choose GIF.',
  'animation.failed': 'The export failed: {reason}',
} as const;
