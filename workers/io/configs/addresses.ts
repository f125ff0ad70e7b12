/** The hosts that a container's variables, arguments and files of settings name. */

/** An argument has no name. A value from a Secret or from the shell is unknown. */
export type Variable = readonly [name: string, value: string | undefined];

const ADDRESS_NAME = /(ADDR(ESS)?(ES)?|HOSTS?|HOSTNAME|URLS?|URI|DSN|ENDPOINT|SERVERS?|BROKERS?|SERVICE)$/i;
const OWN_HOST = /^(localhost|127\.0\.0\.1|0\.0\.0\.0|true|false|\d+)$/;

/** A bare word may be anything, so it counts only under a name such as `DB_HOST`. */
function findHosts([name, value = '']: Variable): readonly string[] {
  const pieces = value.slice(0, 2000).split(/(?=\/\/|@)|[,;=\s("']/);
  return pieces.flatMap((piece) => {
    const [, before, host, after] = /^(\/\/|@)?([\w.-]+)(:\d+(?=$|[/?)])|(?=$|\/))/.exec(piece) ?? [];
    return host && (ADDRESS_NAME.test(name) || before || after || host.includes('.svc')) ? host : [];
  });
}

/** With each host the scheme of its URL, such as `mongodb`, or an empty one. */
export function findAddresses(variable: Variable): readonly (readonly [host: string, scheme: string])[] {
  const urls = (variable[1] ?? '').slice(0, 2000).matchAll(/\b([a-z]+):\/\/(?:[^\s/@]*@)?([\w.-]+)/g);
  const schemes = new Map([...urls].map(([, scheme, host]) => [host, scheme]));
  return findHosts(variable).map((host) => [host, schemes.get(host) ?? '']);
}

/** Whether a variable names a host that is not in the file. */
export function leadsElsewhere(variable: Variable, isKnown: (host: string) => boolean): boolean {
  const [[name, value], hosts] = [variable, findHosts(variable)];
  if (!ADDRESS_NAME.test(name) || !/^[\w.-]+$/.test(name) || hosts.some(isKnown)) return false;
  return value === undefined || value.includes('$') || hosts.some((host) => !OWN_HOST.test(host));
}

/** Each line of a file of settings, such as `host: db`, counts as a variable. */
export function splitIntoVariables(text: string): readonly Variable[] {
  return text.split('\n').flatMap((line) => {
    const [, name, value] = /^[\s"-]{0,100}([\w.-]{1,100})"?[\s:=]+(.*)/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value?.replace(/;$/, '')] as const];
  });
}
