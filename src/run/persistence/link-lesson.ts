/** The longest share link (in characters) that is decompressed here: a longer one could expand to gigabytes. */
const LENGTH_MAX = 8_000;

/**
 * Whether a share link may contain a lesson, in which case the learner's progress may be among the recent runs. This is
 * only a quick text search in the link's JSON; the worker parses and validates the link.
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
