/** Detects the configuration files of real systems by content. Their readers are loaded only when one is opened. */

/** The output of `rabbitmqctl export_definitions` or the management plugin, for all vhosts or one. */
export function isDefinitions(document: object): boolean {
  const has = (...keys: readonly string[]): boolean => keys.some((key) => key in document);
  return has('rabbit_version', 'rabbitmq_version', 'queues', 'exchanges', 'vhosts') && !has('topology', 'parts', 'run');
}

/** Compose has none of these keys. */
const TYPED_SYSTEM =
  /[\s{,](is|kind|calls|rate|rps|qps|latency|work|threads|workers|instances|count|type(?!: *(bind|volume|tmpfs)))[:：]/m;

/** Comments, and the blocks of Compose that may hold any word. */
const FREE_TEXT =
  /#.*|^( *)(environment|labels|annotations|command|healthcheck|logging|devices|driver_opts|x-[\w-]+):.*(\r?\n\1[ -].*)*/gm;

/** People also type `services` for the parts of a system, which have no images. */
function isTypedSystem(whole: string): boolean {
  const text = whole.replace(FREE_TEXT, '');
  const hasOwnReplicas = /\breplicas:/.test(text) && !/\bdeploy:/.test(text);
  return !/\b(image|build|extends)["']?:/.test(whole) && (TYPED_SYSTEM.test(text) || hasOwnReplicas);
}

export function isCompose(text: string): boolean {
  if (isTypedSystem(text) || /^services:\s*[-[]/m.test(text)) return false;
  return /^["']?(services|include)["']?[ \t]*:/m.test(text) && !/^(parts|run)[ \t]*:/m.test(text);
}

export const isKubernetes = (text: string): boolean =>
  /^[ \t]{0,4}"?apiVersion"?[ \t]*:(?! netsplit)/m.test(text) && /^[ \t]{0,4}"?kind"?[ \t]*:/m.test(text);

/** The file from which `kustomize` makes manifests. Flux has a resource of that kind too. */
export const isKustomization = (text: string, path = ''): boolean =>
  /(^|\/)kustomization\.ya?ml$/i.test(path) || /^apiVersion: *["']?kustomize\.config\./m.test(text);

const KAFKA_KEY =
  /^[ \t]*(spring\.kafka\.|(bootstrap\.servers|acks|linger\.ms|group\.id|log\.dirs?|num\.partitions|process\.roles|broker\.id)[ \t]*[=:])/m;

export const isKafka = (text: string): boolean => KAFKA_KEY.test(text);

export const isNginx = (text: string): boolean => /^[ \t]*(upstream[ \t]+[^\s{]+|http|stream|server)\s*\{/m.test(text);

export const isHaproxy = (text: string): boolean => /^[ \t]*(backend|frontend|listen)[ \t]+[\w.:-]+/m.test(text);
