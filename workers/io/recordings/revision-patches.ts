/** Only old links need these patches, so they are a separate, lazily loaded module. */
import { gunzipSync, strFromU8 } from 'fflate';
import earlier from '../../protocols/revisions/earlier.json?gzip';
import { bytesOf } from '../code/data-address.ts';
import type { Patches } from './revisions.ts';

export { applyPatch } from 'rfc6902';

export const patches = JSON.parse(strFromU8(gunzipSync(bytesOf(earlier)))) as Patches;
