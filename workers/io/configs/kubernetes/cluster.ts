/** The resources of Kubernetes manifests, and how they refer to each other. A Secret is never read. */
import { objectIn, type Json } from '../../../core/util/json.ts';
import { splitIntoVariables, type Variable } from '../addresses.ts';
import type { Field } from '../field.ts';
import { isSidecar } from '../roles.ts';

const WORKLOADS = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController', 'Rollout', 'Pod'];

export type Resource = Readonly<{ kind: string; name: string; namespace: string; body: Field }>;

/** A manifest without a namespace is in whichever it is applied to. */
const isIn = ({ namespace }: Resource, other: string): boolean => namespace === other || !namespace || !other;

export const findPod = ({ kind, body }: Resource): Field => (kind === 'Pod' ? body : body.at('spec', 'template'));

/** The container that has the workload's name, or else the first that is no known helper. The others are sidecars. */
export function findContainer(workload: Resource): Field {
  const all = findPod(workload).list('spec', 'containers');
  const isHelper = (one: Field): boolean => {
    const [image, name] = [one.at('image').value, one.at('name').value];
    return typeof image === 'string' && isSidecar({ image, name: typeof name === 'string' ? name : '' });
  };
  const named = all.find((one) => one.at('name').value === workload.name);
  return named ?? all.find((one) => !isHelper(one)) ?? all[0] ?? workload.body.at('containers');
}

/** Without a selector, a Service leads to the workload of its name. */
function isSelected(workload: Resource, { name, namespace, body }: Resource): boolean {
  const [selector, labels] = [body.at('spec', 'selector').children, findPod(workload).at('metadata', 'labels')];
  const matches = selector.every((label) => objectIn(labels.value)[label.name] === label.value);
  return isIn(workload, namespace) && (selector.length === 0 ? workload.name === name : matches);
}

export class Cluster {
  readonly workloads: readonly Resource[];
  /** The workloads of each Service. */
  readonly selected: ReadonlyMap<Resource, readonly Resource[]>;
  /** The resources that have a part in the system. */
  readonly used = new Set<Resource>();
  readonly #resources: readonly Resource[];

  constructor(resources: readonly Resource[]) {
    this.#resources = resources;
    this.workloads = this.list(WORKLOADS);
    const select = (service: Resource) => this.workloads.filter((workload) => isSelected(workload, service));
    this.selected = new Map(this.list(['Service']).map((service) => [service, select(service)]));
  }

  list(kinds: readonly string[], namespace = ''): readonly Resource[] {
    return this.#resources.filter((other) => kinds.includes(other.kind) && isIn(other, namespace));
  }

  use(kind: string, name: Json | undefined, namespace: string): Resource | undefined {
    const found = this.#resources.find((one) => one.name === name && one.kind === kind && isIn(one, namespace));
    if (found) this.used.add(found);
    return found;
  }

  /** Resources of one name are told apart by their kind or their namespace. */
  name({ kind, name, namespace }: Resource): string {
    const namesakes = this.list(kind === 'Service' ? [kind] : WORKLOADS).filter((other) => other.name === name);
    const own = kind === 'Service' && this.workloads.some((other) => other.name === name) ? `${name}-service` : name;
    return namesakes.some((other) => other.namespace !== namespace) ? `${own}.${namespace}` : own;
  }

  /**
   * @param host `SERVICE`, `SERVICE.NAMESPACE`, either with `.svc.cluster.local`, or a StatefulSet's `POD-0.SERVICE`
   * @returns the name of the Service, or of its only workload
   */
  resolve(host: string, from: string): string | undefined {
    const [name = '', ...rest] = host.replace(/\.svc(\..*)?$/, '').split('.');
    const [namespace = from] = rest;
    const isOutside = rest.length > 1 || (/^(com|org|net|io)$/.test(namespace) && namespace !== from);
    const service = isOutside ? undefined : this.use('Service', name, namespace);
    if (!service) return /-\d+$/.test(name) && rest.length < 3 ? this.resolve(rest.join('.'), from) : undefined;
    const [first, second] = this.selected.get(service)!;
    return first && this.name(second ? service : first);
  }

  /** Includes the arguments, and the lines of mounted ConfigMaps. `$(NAME)` expands to an earlier variable. */
  listVariables(workload: Resource): readonly Variable[] {
    const container = findContainer(workload);
    const readMap = (reference: Field): readonly Variable[] => {
      const map = this.use('ConfigMap', reference.at('name').value, workload.namespace);
      if (map) reference.read();
      return (map?.body.at('data').read().children ?? []).map((entry) => [entry.name, entry.text()]);
    };
    const known = new Map(container.list('envFrom', 'configMapRef').flatMap(readMap));
    const expanded = (text: string): string =>
      text.replace(/\$\(([\w.-]+)\)/g, (whole, name: string) => known.get(name)?.slice(0, 200) ?? whole);
    for (const variable of container.at('env').read().children) {
      const reference = variable.at('valueFrom', 'configMapKeyRef');
      const referred = new Map(readMap(reference)).get(reference.at('key').text() ?? '');
      const isOwn = variable.at('valueFrom', 'fieldRef').value !== undefined;
      known.set(variable.at('name').text() ?? '', variable.at('value').parse(expanded) ?? (isOwn ? '' : referred));
    }
    const words = [...container.list('command'), ...container.list('args')].map((word) => word.parse(expanded));
    const files = findPod(workload).list('spec', 'volumes', 'configMap').flatMap(readMap);
    const lines = files.flatMap(([, text = '']) => splitIntoVariables(text));
    return [...known, ...words.map((word): Variable => ['', word]), ...lines];
  }
}
