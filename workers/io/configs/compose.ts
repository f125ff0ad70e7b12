/** A Compose file (compose-spec.io): its services become parts, and `depends_on` gives the call graph. */
import type { JsonObject } from '../../core/util/json.ts';
import { SECOND } from '../../core/model/time.ts';
import { fileError } from '../text/file-error.ts';
import { InputError } from '../text/input-error.ts';
import type { Variable } from './addresses.ts';
import { proxyTime } from './backends.ts';
import { loadCompose } from './compose-spec.ts';
import { importContainers, type Container } from './containers.ts';
import { Field } from './field.ts';
import { SECONDS_MAX, shortened, type Imported } from './imported.ts';
import { nameOf, type ReadFile } from './paths.ts';
import { ROLE_LABEL } from './roles.ts';

/** Fields without effect on a run: a container's build, names, network, storage and isolation. */
const HARMLESS =
  /^(version|name|profiles|x-.*|build|develop|platform|pull_policy|ports|networks|volumes|tmpfs|secrets|logging|user|working_dir|cap_(add|drop)|security_opt|read_only|privileged|init|stop_signal|tty|stdin_open|deploy\.labels)$/;

const listTexts = (service: Field, ...path: readonly string[]): readonly string[] =>
  service.list(...path).flatMap((item) => item.text() ?? []);

/** Variables, labels and dependencies are a mapping, or a list of `NAME=VALUE`. */
function listPairs(field: Field): readonly Variable[] {
  return field.read().children.map((item) => {
    const text = item.text();
    const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(text ?? '') ?? [];
    return item.name === '' ? [name, value] : [item.name, text];
  });
}

/** Docker's back-off between restarts begins at 100 ms. It acts only on an exit, so a hung container stays in service. */
function readLifecycle(service: Field): JsonObject {
  const policies = [...listTexts(service, 'restart'), ...listTexts(service, 'deploy', 'restart_policy', 'condition')];
  const seconds = (text?: string) => (proxyTime(text, 's') ?? Number.NaN) / SECOND || null;
  const grace = service.at('stop_grace_period').count(SECONDS_MAX, seconds);
  return {
    ...(/^(always|unless-stopped|on-failure|any)/.test(policies[0] ?? '') && {
      restartBackOff: '100ms',
      restartedBy: 'docker',
      deregisterAfter: '0s',
    }),
    ...(grace && { gracePeriod: `${grace}s` }),
  };
}

function readContainer(service: Field, hosts: ReadonlyMap<string, string>, isOff: boolean): Container {
  const { name } = service;
  const words = [...listTexts(service, 'entrypoint'), ...listTexts(service, 'command')];
  const links = listTexts(service, 'links').map((link) => link.split(':')[0]!);
  const published = [...listTexts(service, 'ports'), ...listTexts(service, 'ports', 'target')];
  return {
    name,
    is: 'service',
    image: listTexts(service, 'image')[0],
    build: service.at('build').value,
    command: words.join(' '),
    role: new Map(listPairs(service.at('labels'))).get(ROLE_LABEL) ?? (isOff ? 'none' : undefined),
    replicas: service.at('deploy', 'replicas').count() ?? service.at('scale').count() ?? 1,
    // Of `8080:80/tcp`, the port inside the container is 80.
    ports: [...published, ...listTexts(service, 'expose')].map((port) => Number.parseInt(port.split(':').at(-1)!, 10)),
    isPublic: published.length > 0,
    dependsOn: [...listPairs(service.at('depends_on')).map(([other]) => other), ...links],
    variables: [...listPairs(service.at('environment')), ...words.map((word) => ['', word] as const)],
    resolve: (host) => hosts.get(host),
    readSettings({ kind }, leftOut) {
      const settings = kind === 'service' || kind === 'cache' ? readLifecycle(service) : {};
      leftOut.push(...service.listUnread(HARMLESS, name));
      return settings;
    },
  };
}

/** The names under which the others reach a service. */
function listHostNames(service: Field): readonly string[] {
  const aliases = service.at('networks').children.flatMap((network) => listTexts(network, 'aliases'));
  return [service.name, ...listTexts(service, 'container_name'), ...listTexts(service, 'hostname'), ...aliases];
}

/**
 * @param paths files that are merged in this order
 * @throws InputError
 */
export function importCompose(paths: readonly string[], read: ReadFile): Imported {
  const { model, inactive, missing, masked } = loadCompose(paths, read);
  const file = new Field('', model);
  const services = file.at('services').read().children;
  if (services.length === 0 && missing.length > 0) throw fileError('config.include', { names: missing.map(shortened) });
  const hosts = new Map(services.flatMap((service) => listHostNames(service).map((host) => [host, service.name])));
  const needed = services.flatMap((service) => service.at('depends_on').children);
  const jobs = needed.filter((one) => one.at('condition').value === 'service_completed_successfully');
  const off = [...inactive, ...jobs.map(({ name }) => name)];
  const imported = importContainers(
    services.map((service) => readContainer(service, hosts, off.includes(service.name))),
  );
  const unread = missing.map((path) => ({ name: 'include', owner: nameOf(path) }));
  const leftOut = [...imported.leftOut, ...unread, ...file.listUnread(HARMLESS)];
  return { ...imported, leftOut: leftOut.map((each) => ({ ...each, name: masked(each.name) })) };
}

/** The other files that a file includes or extends. */
export function listReferred(path: string, read: ReadFile): readonly string[] {
  const referred = new Set<string>();
  try {
    loadCompose([path], (other) => {
      if (other !== path) referred.add(other);
      return read(other);
    });
  } catch (error) {
    // The import itself reports it, and names the file.
    if (!(error instanceof InputError)) throw error;
  }
  return [...referred];
}
