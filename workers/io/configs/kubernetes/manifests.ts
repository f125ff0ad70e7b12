/** Kubernetes manifests: workloads become parts, and the Service addresses in their variables give the call graph. */
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { parseYamlDocuments } from '../../scenarios/short/yaml.ts';
import { fileError } from '../../text/file-error.ts';
import { balancerSettings } from '../backends.ts';
import { importContainers, type Container } from '../containers.ts';
import { isKustomization } from '../detect.ts';
import { Field } from '../field.ts';
import type { Imported, Omission } from '../imported.ts';
import { failoverSettings } from '../nginx.ts';
import { ROLE_LABEL } from '../roles.ts';
import { readAutoscaler } from './autoscalers.ts';
import { Cluster, findContainer, findPod, type Resource } from './cluster.ts';
import { readLifecycle } from './lifecycle.ts';

const RESOURCES_MAX = 2000;

/** Kinds without effect on a run: identities, permissions and storage. */
const HARMLESS_KINDS = /^(Namespace|ServiceAccount|(Cluster)?Role(Binding)?|PersistentVolume(Claim)?|StorageClass)$/;

/** Fields without effect: identities, permissions, storage, probe details, and the bookkeeping of Kubernetes. */
const HARMLESS =
  /^(apiVersion|kind|labels|selector|status|uid|generation|resourceVersion|creationTimestamp|managedFields|revisionHistoryLimit|serviceName|\w*[sS]erviceAccount\w*|clusterIPs?|ipFamil\w+|tls|hostnames|parentRefs|scaleTargetRef|dnsPolicy|schedulerName|(containers\.)?(name|ports|imagePull\w+|securityContext|volume\w+|terminationMessage\w+))$/;
const HARMLESS_INSIDE =
  /(rules\.host|paths\.path(Type)?|(service\.|backendRefs\.)port|servicePort|resource\.name|(metrics|target|triggers)\.type|Probe\.(httpGet|grpc|exec)|startupProbe\.(period|failure)\w+|livenessProbe\.initialDelaySeconds)$|^annotations\.(checksum|prometheus\.io|(meta\.)?helm\.sh|(kubectl|deployment|config|app)\.kubernetes\.io)/;
const harmless = new RegExp(`${HARMLESS.source}|${HARMLESS_INSIDE.source}`);

/** `kubectl get -o yaml` writes a List. */
function listResources(body: Field): readonly Resource[] {
  if (Array.isArray(body.at('items').value)) return body.list('items').flatMap(listResources);
  const [kind, metadata] = [body.at('kind').text(), body.at('metadata')];
  // A Pod or ReplicaSet that a Deployment owns is no workload of its own.
  const isOwned = metadata.at('ownerReferences').read().children.length > 0 && /^(Pod|ReplicaSet)$/.test(kind ?? '');
  const [name = '', namespace = ''] = [metadata.at('name').text(), metadata.at('namespace').text()];
  metadata.list('annotations');
  return kind && !isOwned ? [{ kind, name, namespace, body }] : [];
}

const isExposed = ({ body }: Resource): boolean => /LoadBalancer|NodePort/.test(body.at('spec', 'type').text() ?? '');

/** For each port, whether it is gRPC's, which keeps one connection. So does its default, `pick_first`, for a headless Service. */
function listGrpcPorts({ body }: Resource): readonly boolean[] {
  const isGrpc = (port: Field) => /grpc|h2c|http2/i.test(`${port.at('name').text()} ${port.at('appProtocol').text()}`);
  return body.list('spec', 'ports').map(isGrpc);
}

function readWorkload(workload: Resource, cluster: Cluster): Container {
  const { kind: is, name, namespace, body } = workload;
  const [pod, container, metadata] = [findPod(workload), findContainer(workload), body.at('metadata')];
  const services = [...cluster.selected].flatMap(([service, own]) => (own.includes(workload) ? service : []));
  const autoscalers = cluster.list(['ScaledObject', 'HorizontalPodAutoscaler'], namespace);
  const autoscaler = autoscalers.find((one) => one.body.at('spec', 'scaleTargetRef', 'name').value === name);
  const isOneOff = (pod.at('spec', 'restartPolicy').value ?? 'Always') !== 'Always';
  const isJob = is === 'Pod' && (isOneOff || metadata.at('annotations', 'helm.sh/hook').value !== undefined);
  const role = metadata.at('annotations', ROLE_LABEL).text() ?? metadata.at('labels', ROLE_LABEL).text();
  pod.list('metadata', 'annotations');
  return {
    name: cluster.name(workload),
    is,
    image: container.at('image').text(),
    command: [...container.list('command'), ...container.list('args')].map((word) => word.text()).join(' '),
    role: role ?? (isJob ? 'none' : undefined),
    replicas: Math.max(body.at('spec', 'replicas').count() ?? 1, autoscaler ? 1 : 0),
    ports: container.list('ports', 'containerPort').flatMap((port) => port.count() ?? []),
    isPublic: services.filter(isExposed).length > 0,
    dependsOn: [],
    variables: cluster.listVariables(workload),
    resolve: (host) => cluster.resolve(host, namespace),
    readSettings(outline, leftOut) {
      const { kind, count } = outline;
      const scaled = autoscaler && kind === 'service' ? readAutoscaler(autoscaler, outline) : undefined;
      for (const used of [workload, ...services, ...(scaled ? [autoscaler!] : [])]) cluster.used.add(used);
      const sidecars = pod.list('spec', 'containers').filter((other) => other !== container);
      leftOut.push(...sidecars.map((one) => ({ name: `sidecar ${one.read().at('name').text()}`, owner: name })));
      const grpc = kind === 'service' ? services.flatMap(listGrpcPorts) : [];
      if (grpc.indexOf(true) > 0) leftOut.push({ name: 'ports.grpc', owner: name });
      return {
        ...(scaled && { count: scaled }),
        ...(grpc[0] && { perConnection: true }),
        ...((kind === 'service' || kind === 'cache') && readLifecycle(workload, Math.max(count, scaled?.min ?? 0))),
      };
    },
  };
}

const balancer = { role: 'balancer', image: '', replicas: 1, ports: [], variables: [] } as const;

/** kube-proxy takes one of the ready pods at random, and has no checks, limits or retries of its own. */
function readSelector(service: Resource, workloads: readonly Resource[], cluster: Cluster): Container {
  const [name, dependsOn] = [cluster.name(service), workloads.map((workload) => cluster.name(workload))];
  const readSettings: Container['readSettings'] = (_outline, leftOut) => {
    if (listGrpcPorts(service).includes(true)) leftOut.push({ name: 'ports.grpc', owner: name });
    return { policy: 'random', healthInterval: '0s', connectionsMax: 0 };
  };
  return { ...balancer, name, is: 'Service', isPublic: isExposed(service), dependsOn, readSettings };
}

/** Where ingress-nginx differs from nginx (internal/ingress/controller/config/config.go). */
const ingressDefaults: { readonly [key: string]: string } = { connect_timeout: '5', next_upstream_tries: '3' };

function readNginxIngress(name: string, annotations: Field, leftOut: Omission[]): JsonObject {
  const annotated = (key: string) => annotations.at(`nginx.ingress.kubernetes.io/proxy-${key.replaceAll('_', '-')}`);
  const said = (key: string) => (annotated(key).text() ?? ingressDefaults[key])?.trim().split(/\s+/);
  const settings = failoverSettings(said, 'proxy_', leftOut);
  // Its balancer (rootfs/etc/nginx/lua/balancer.lua) remembers neither failures nor the pods that a request has tried.
  return { ...balancerSettings({ name, like: 'nginx', settings }, leftOut), maxFails: [0], retryAt: 'any' };
}

/** A balancer for each Service that an Ingress or an HTTPRoute leads to. An Ingress without a class is nginx's. */
function readIngress(ingress: Resource, cluster: Cluster): readonly Container[] {
  const { kind: is, name, namespace, body } = ingress;
  const [spec, annotations] = [body.at('spec'), body.at('metadata', 'annotations')];
  const backends = [spec.at('defaultBackend'), spec.at('backend'), ...spec.list('rules', 'http', 'paths', 'backend')];
  const references = backends.flatMap((backend) => [backend.at('service', 'name'), backend.at('serviceName')]);
  const stated = [spec.at('ingressClassName'), annotations.at('kubernetes.io/ingress.class')].find((one) => one.value);
  const isNginx = is === 'Ingress' && (!stated || stated.parse((text) => /nginx/.exec(text)) !== undefined);
  const readSettings: Container['readSettings'] = ({ kind }, leftOut) => {
    cluster.used.add(ingress);
    return isNginx && kind === 'balancer' ? readNginxIngress(name, annotations, leftOut) : {};
  };
  const common = { ...balancer, is, image: JSON.stringify(stated?.value ?? ''), isPublic: true, readSettings };
  const services = [...references, ...spec.list('rules', 'backendRefs', 'name')].flatMap((one) => one.text() ?? []);
  return services.map((service) => {
    const target = cluster.resolve(service, namespace);
    return { ...common, name: `${service}-ingress`, replicas: target ? 1 : 0, dependsOn: target ? [target] : [] };
  });
}

function parseManifests(text: string): readonly Json[] {
  try {
    return parseYamlDocuments(text);
  } catch (error) {
    throw /^\s*\{\{|[:-][ \t]+\{\{/m.test(text) ? fileError('config.template') : error;
  }
}

export function importKubernetes(text: string): Imported {
  if (isKustomization(text)) throw fileError('config.kustomize');
  const resources = parseManifests(text).flatMap((document) => listResources(new Field('', document)));
  if (resources.length > RESOURCES_MAX) {
    throw fileError('config.resources', { count: resources.length, maximum: RESOURCES_MAX });
  }
  const cluster = new Cluster(resources.filter(({ name }) => name));
  const ingresses = cluster.list(['Ingress', 'HTTPRoute']).flatMap((ingress) => readIngress(ingress, cluster));
  const imported = importContainers([
    ...ingresses.filter((one) => ingresses.find(({ name }) => name === one.name) === one),
    ...cluster.workloads.map((workload) => readWorkload(workload, cluster)),
    ...[...cluster.selected].flatMap(([service, own]) => (own.length > 1 ? readSelector(service, own, cluster) : [])),
  ]);
  const unread = resources.flatMap((resource) => {
    const { kind, name, body } = resource;
    if (cluster.used.has(resource)) return body.listUnread(harmless, name);
    return HARMLESS_KINDS.test(kind) ? [] : { name: kind, owner: name || 'metadata.name' };
  });
  return { ...imported, leftOut: [...imported.leftOut, ...unread] };
}
