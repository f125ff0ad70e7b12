/** The rules by which Compose makes one model of its files (compose-spec.io): `include`, `extends`, merging, profiles. */
import { isSameJson } from '../../core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { parseYaml, withPlainSpaces } from '../scenarios/short/yaml.ts';
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { interpolated, readEnvironment, type Environment } from './compose-variables.ts';
import { besideFile, type ReadFile } from './paths.ts';

/** The deepest chain of `include` or `extends`, and the most files that are read in all. */
const NESTING_MAX = 10;
const READS_MAX = 500;

/** These are a mapping or a list of `NAME=VALUE`, and are merged by name. */
const BY_NAME = ['environment', 'labels', 'depends_on', 'networks'];
/** Lists of which the later one replaces the earlier. All others are joined. */
const REPLACED = ['command', 'entrypoint', 'test'];

const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : value ? [value] : []);
const textsOf = (value: Json | undefined): readonly string[] => listOf(value).filter((one) => typeof one === 'string');

function asMapping(value: Json | undefined): JsonObject {
  if (!Array.isArray(value)) return objectIn(value);
  const pairs = textsOf(value).map((item) => /^([^=]*)(?:=(.*))?$/s.exec(item)!);
  return Object.fromEntries(pairs.map(([, name = '', text = null]) => [name, text]));
}

/**
 * `key: !reset` and `key: !override` discard what earlier files say of the key. JSON has no tags, so the tag moves
 * into the key, which keeps every column in its place.
 */
const withTagsInKeys = (text: string): string =>
  text
    .replace(/(["']?):([ \t]{1,20})(!reset|!override)\b/g, '$3$1:$2')
    .replace(/(?<=\s)!(reset|override)\b/g, (tag) => ' '.repeat(tag.length));

const splitTag = (key: string): readonly string[] => key.split(/!(?=reset$|override$)/);

function withoutTags(value: Json): Json {
  if (!isObject(value)) return value;
  const entries = Object.entries(value).filter(([key]) => splitTag(key)[1] !== 'reset');
  return Object.fromEntries(entries.map(([key, inner]) => [splitTag(key)[0], withoutTags(inner)]));
}

/** The tags of `own` stay, since they also apply to the files before `base`. @param path the keys that lead here */
function merge(base: Json | undefined, own: Json, path: readonly string[] = []): Json {
  // A service or a variable may be called `command` too.
  const key = path.length === 3 || path.at(-2) === 'healthcheck' ? path.at(-1)! : '';
  if (base === undefined || REPLACED.includes(key)) return own;
  if (own === null && path.at(-2) !== 'environment') return base;
  const [earlier, later] = BY_NAME.includes(key) ? [asMapping(base), asMapping(own)] : [base, own];
  if (Array.isArray(earlier) || Array.isArray(later)) {
    const added = listOf(later).filter((item) => !listOf(earlier).some((other) => isSameJson(other, item)));
    return [...listOf(earlier), ...added];
  }
  if (!isObject(earlier) || !isObject(later)) return later;
  const merged = new Map(Object.entries(earlier).map(([name, value]) => [splitTag(name)[0]!, [name, value] as const]));
  for (const [name, value] of Object.entries(later)) {
    const [plain = '', tag] = splitTag(name);
    const [known = name, before] = tag ? [] : (merged.get(plain) ?? []);
    const isReset = known !== name && splitTag(known)[1] === 'reset';
    merged.set(plain, isReset ? [`${plain}!override`, value] : [known, merge(before, value, [...path, plain])]);
  }
  return Object.fromEntries(merged.values());
}

/** Where a file is read: `project` is the file beside which its paths begin. */
type Scope = { readonly project: string; readonly environment: Environment; readonly way: readonly string[] };

class Loader {
  /** The included files that are not among the given ones, or that include themselves. */
  readonly missing: string[] = [];
  readonly #readFile: ReadFile;
  #reads = 0;
  /** The texts of the Compose files, and the name of each value of `.env`. */
  readonly #texts: string[] = [];
  readonly #variables = new Map<string, string>();
  /** The paths of the included files, without the values of `.env`. */
  readonly #shownAs = new Map<string, string>();

  constructor(read: ReadFile) {
    this.#readFile = read;
  }

  /** The variables of an outer project win over those of an included one. */
  loadProject(
    paths: readonly string[],
    outer?: Scope,
    { project = paths[0]!, envFiles = [besideFile(project, '.env')] } = {},
  ) {
    const inherited = outer?.environment ?? new Map<string, string>();
    const own = readEnvironment(envFiles.map((path) => this.#read(path) ?? '').join('\n'), inherited);
    for (const [name, value] of own) this.#variables.set(value, name);
    const scope = { project, environment: new Map([...own, ...inherited]), way: [...(outer?.way ?? []), ...paths] };
    const model = paths.reduce<Json>((base, path) => withoutTags(this.#loadFile(base, path, scope)), {});
    return { model: objectIn(model), environment: scope.environment };
  }

  /** A name that is shown must not carry a value that only `.env` has, since that may be a secret. */
  masked = (name: string): string =>
    [...this.#variables]
      .filter(([value]) => name.includes(value) && !this.#texts.some((text) => text.includes(value)))
      .sort(([a], [b]) => b.length - a.length)
      .reduce((text, [value, variable]) => text.replaceAll(value, () => `\${${variable}}`), name);

  #show = (path: string): string => this.#shownAs.get(path) ?? this.masked(path);

  #read(path: string): string | undefined {
    if (++this.#reads > READS_MAX) throw fileError('config.many-files', { maximum: READS_MAX });
    return this.#readFile(path);
  }

  #parse(path: string, { environment, way }: Scope): JsonObject | undefined {
    const text = this.#read(path);
    if (text === undefined) return undefined;
    this.#texts.push(text);
    try {
      return objectIn(interpolated(parseYaml(withTagsInKeys(withPlainSpaces(text))).value, environment));
    } catch (error) {
      if (!(error instanceof InputError) || (way.length === 1 && way[0] === path)) throw error;
      throw fileError('config.broken-file', { file: shown(this.#show(path)) });
    }
  }

  #loadFile(base: Json, path: string, scope: Scope): Json {
    const parsed = this.#parse(path, scope);
    if (!parsed) this.missing.push(this.#show(path));
    const { include, ...document } = parsed ?? {};
    const included = listOf(include).map((entry) => this.#include(entry, scope));
    const services = objectIn(document['services']);
    const extended = Object.keys(services).map((name) => [name, this.#extend(services, name, scope, [])]);
    const own = { ...document, ...('services' in document && { services: Object.fromEntries(extended) }) };
    return [...included, own].reduce((merged, next) => merge(merged, next), base);
  }

  #include(entry: Json, scope: Scope): JsonObject {
    const { path = entry, project_directory: folder, env_file: envFile } = objectIn(entry);
    const resolve = (name: string): string => besideFile(scope.project, name);
    const paths = textsOf(path).map(resolve);
    for (const name of textsOf(path)) this.#shownAs.set(resolve(name), resolve(this.masked(name)));
    if (paths.length === 0 || scope.way.length > NESTING_MAX || paths.some((one) => scope.way.includes(one))) {
      this.missing.push(...paths.map(this.#show));
      return {};
    }
    const options = {
      ...(typeof folder === 'string' && { project: resolve(`${folder}/compose.yaml`) }),
      ...(envFile && { envFiles: textsOf(envFile).map(resolve) }),
    };
    return { services: objectIn(this.loadProject(paths, scope, options).model['services']) };
  }

  /** The service with what it takes from another. An `extends` that cannot be followed stays, and is named. */
  #extend(services: JsonObject, name: string, scope: Scope, way: readonly Json[]): Json {
    const written = services[name]!;
    if (!isObject(written)) return written;
    const { extends: from, ...own } = this.#withEnvFiles(written, scope);
    const { service = from, file } = objectIn(from);
    if (from === undefined) return own;
    const outer = typeof file === 'string' ? { ...scope, project: besideFile(scope.project, file) } : scope;
    const known = outer === scope ? services : objectIn(this.#parse(outer.project, scope)?.['services']);
    const isKnown = typeof service === 'string' && Object.hasOwn(known, service);
    if (!isKnown || way.includes(written) || known[service] === written || way.length > NESTING_MAX) return written;
    return merge(withoutTags(this.#extend(known, service, outer, [...way, written])), own, ['services', name]);
  }

  /** The paths in `env_file` count from the project, which is not known any more once the files are merged. */
  #withEnvFiles(service: JsonObject, { project }: Scope): JsonObject {
    const entries = Object.entries(service).map(([key, value]) => {
      if (splitTag(key)[0] !== 'env_file') return [key, value];
      const paths = listOf(value).flatMap((entry) => textsOf(objectIn(entry)['path'] ?? entry));
      return [key, paths.map((path) => besideFile(project, path))];
    });
    return Object.fromEntries(entries);
  }

  /** `environment` wins over the files. A file that is not there stays, and is named. */
  withVariables(service: JsonObject, environment: Environment): JsonObject {
    const { env_file: files, ...rest } = service;
    const texts = textsOf(files).map((path) => this.#readFile(path));
    const own = Object.entries(asMapping(service['environment'])).map(([name, value]) => [
      name,
      value ?? environment.get(name) ?? null,
    ]);
    const variables = [...readEnvironment(texts.join('\n'), environment), ...own];
    return { ...(texts.includes(undefined) ? service : rest), environment: Object.fromEntries(variables) };
  }
}

export type Project = {
  readonly model: JsonObject;
  /** The services whose profiles are not asked for. */
  readonly inactive: readonly string[];
  readonly missing: readonly string[];
  /** Puts the names of `.env` in the place of its values. */
  readonly masked: (name: string) => string;
};

/**
 * As `docker compose -f FIRST -f SECOND config`, without the variables of a shell.
 * @throws InputError
 */
export function loadCompose(paths: readonly string[], read: ReadFile): Project {
  const loader = new Loader(read);
  const { model, environment } = loader.loadProject(paths);
  const services = Object.entries(objectIn(model['services'])).map(
    ([name, service]) => [name, loader.withVariables(objectIn(service), environment)] as const,
  );
  // Where no profile is asked for, the empty one is.
  const asked = (environment.get('COMPOSE_PROFILES') ?? '').split(',').map((name) => name.trim());
  const isActive = (profiles: readonly Json[]): boolean =>
    profiles.length === 0 || asked.some((name) => name === '*' || profiles.includes(name));
  return {
    model: { ...model, services: Object.fromEntries(services) },
    inactive: services.flatMap(([name, { profiles }]) => (isActive(listOf(profiles)) ? [] : name)),
    missing: loader.missing,
    masked: loader.masked,
  };
}
