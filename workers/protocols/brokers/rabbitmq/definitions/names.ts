export const DEFAULT_VHOST = '/';

/** The name of a queue or an exchange among those of all vhosts: `work` in `/`, `work (prod)` in `prod`. */
export function qualified(vhost: string, name: string): string {
  return vhost === DEFAULT_VHOST ? name : `${name} (${vhost})`;
}

/** The name that the programs of the vhost use. */
export function unqualified(vhost: string, name: string): string {
  return name.slice(0, name.length - qualified(vhost, '').length);
}
