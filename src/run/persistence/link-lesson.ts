/** The longest link that is unpacked here: a longer one could expand to gigabytes. */
const LENGTH_MAX = 8_000;

/**
 * Whether a link may hold a lesson, and so may have a learner's progress among the recent runs. This only searches the
 * link's JSON for a key: the worker parses and validates the link.
 */
export async function mayHoldLesson(link: string): Promise<boolean> {
  if (link.length > LENGTH_MAX) return true;
  try {
    const code = new URLSearchParams(link.split('?')[1]).get('r') ?? '';
    const base64 = code.replaceAll('-', '+').replaceAll('_', '/');
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const json = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).text();
    // Earlier releases called a lesson a story.
    return /"(lesson|story)"/.test(json);
  } catch {
    return true;
  }
}
