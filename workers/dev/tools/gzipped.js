// Large data files are bundled in gzip, because the package holds most of them twice: for the page, and for Node.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';

/**
 * `import address from 'FILE?gzip'` gives the compressed file as a `data:` address. With `?gzip-asset` the built page has
 * the compressed file among its assets instead.
 * @returns {import('vite').Plugin}
 */
export function gzippedFiles() {
  return {
    name: 'netsplit:gzipped-files',
    enforce: 'pre',
    load: {
      filter: { id: /\?gzip(-asset)?$/ },
      handler(id) {
        const file = id.slice(0, id.lastIndexOf('?'));
        this.addWatchFile(file);
        const source = gzipSync(readFileSync(file), { level: 9 });
        if (id.endsWith('-asset') && this.environment.mode === 'build') {
          // Some servers would send a file that ends in `.gz` as content-encoded, and the browser would unpack it.
          const asset = this.emitFile({ type: 'asset', name: `${path.parse(file).name}.bin`, source });
          return { code: `export default import.meta.ROLLUP_FILE_URL_${asset};`, moduleType: 'js' };
        }
        return {
          code: `export default 'data:application/gzip;base64,${source.toString('base64')}';`,
          moduleType: 'js',
        };
      },
    },
  };
}
