/** A Compose file (compose-spec.io): its services become parts, and `depends_on` gives the call graph. */
import type { JsonObject } from '../../core/util/json.ts';
import { SECOND } from '../../core/model/time.ts';
import { parseYaml, withPlainSpaces } from '../scenarios/short/yaml.ts';
import type { Variable } from './addresses.ts';
import { proxyTime } from './backends.ts';
import { withDefaults, withExtended } from './compose-spec.ts';
import { importContainers, type Container } from './containers.ts';
import { Field, wholeNumberOf } from './field.ts';
import { SECONDS_MAX, type Imported } from './imported.ts';
import { ROLE_LABEL } from './roles.ts';

/** Fields without effect on a run: a container's build, names, network, storage and isolation. */
const HARMLESS =
  /^(version|name|x-.*|build|develop|platform|pull_policy|ports|networks|volumes|tmpfs|secrets|logging|user|working_dir|cap_(add|drop)|security_opt|read_only|privileged|init|stop_signal|tty|stdin_open|deploy\.labels)$/;

/** Compose has its own YAML tags for merging files. They do not matter for a single file. */
const withoutTags = (text: string): string =>
  text.replace(/(?<=\s)!(reset|override)\b/g, (tag) => ' '.repeat(tag.length));

const listTexts = (service: Field, ...path: readonly string[]): readonly string[] =>
  service.list(...path).flatMap((item) => item.parse(withDefaults) ?? []);

/** Variables, labels and dependencies are a mapping, or a list of `NAME=VALUE`. */
function listPairs(field: Field): readonly Variable[] {
  return field.read().children.map((item) => {
    const text = item.parse(withDefaults);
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

function readContainer(service: Field, hosts: ReadonlyMap<string, string>, jobs: readonly Field[]): Container {
  const { name } = service;
  // A service with `profiles` runs only when one of them is asked for; without any, the empty one is.
  const profiles = listTexts(service, 'profiles');
  const isOff = (profiles.length > 0 && !profiles.includes('')) || jobs.some((job) => job.name === name);
  const readCount = (field: Field) => field.parse((text) => wholeNumberOf(withDefaults(text)));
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
    replicas: readCount(service.at('deploy', 'replicas')) ?? readCount(service.at('scale')) ?? 1,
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

export function importCompose(text: string): Imported {
  const file = new Field('', withExtended(parseYaml(withoutTags(withPlainSpaces(text))).value));
  const services = file.at('services').read().children;
  const hosts = new Map(services.flatMap((service) => listHostNames(service).map((host) => [host, service.name])));
  const needed = services.flatMap((service) => service.at('depends_on').children);
  const jobs = needed.filter((one) => one.at('condition').value === 'service_completed_successfully');
  const imported = importContainers(services.map((service) => readContainer(service, hosts, jobs)));
  return { ...imported, leftOut: [...imported.leftOut, ...file.listUnread(HARMLESS)] };
}
