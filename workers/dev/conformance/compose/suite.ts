/** Netsplit's reading of Compose files, beside `docker compose config`, which needs no Docker. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { canonicalText } from '../../../core/util/canonical.ts';
import { objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';
import { loadCompose } from '../../../io/configs/compose-spec.ts';
import { installCondaPackages } from '../programs.ts';
import type { Suite } from '../suite.ts';
import { generate, type Case } from './cases.ts';

const VERSION = '5.5.1';

const findProgram = (): string => join(installCondaPackages(`docker-compose=${VERSION}`), 'docker-compose');

const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : value ? [value] : []);

/** What the import uses of a service, whether that is written in the short syntax or in the long one. */
function describe(service: Json): JsonObject {
  const {
    image = null,
    restart = null,
    deploy,
    environment = {},
    ports,
    command,
    depends_on: needs,
  } = objectIn(service);
  const targets = listOf(ports).map((port) =>
    Number(typeof port === 'string' ? port.split(':')[1] : objectIn(port)['target']),
  );
  return {
    image,
    restart,
    replicas: Number(objectIn(deploy)['replicas'] ?? 1),
    environment,
    ports: [...new Set(targets)].sort((a, b) => a - b),
    command: listOf(command),
    needs: (Array.isArray(needs) ? needs.map(String) : Object.keys(objectIn(needs))).sort(),
  };
}

function describeAll(model: JsonObject, inactive: readonly string[] = []): JsonObject {
  const services = Object.entries(objectIn(model['services'])).filter(([name]) => !inactive.includes(name));
  return Object.fromEntries(services.map(([name, service]) => [name, describe(service)]));
}

async function runReal({ files, given }: Case): Promise<JsonObject> {
  const folder = mkdtempSync(join(tmpdir(), 'compose-'));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const line = ['--project-name', 'case', ...given.flatMap((path) => ['--file', path]), 'config', '--format', 'json'];
    const { stdout } = await promisify(execFile)(findProgram(), line, { cwd: folder, env: {} });
    return describeAll(JSON.parse(stdout));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const composeSuite: Suite<Case, JsonObject> = {
  name: 'compose',
  compares:
    'projects with `include`, `extends`, an override, `!reset`, `!override`, profiles, `.env` and `env_file`: which services run, and their images, replicas, variables, ports, commands and dependencies, exactly',
  departures: {},
  parallel: 1,
  prepare() {
    findProgram();
    return Promise.resolve(`Docker Compose ${VERSION}`);
  },
  generate,
  runReal,
  simulate({ files, given }) {
    const { model, inactive } = loadCompose(given, (path) => lookUp(files, path));
    return { result: describeAll(model, inactive), warnings: [] };
  },
  differences: (_given, real, read) =>
    Object.keys({ ...real, ...read }).flatMap((name) => {
      const [theirs, ours] = [real, read].map((services) => canonicalText(services[name] ?? null));
      return theirs === ours ? [] : `${name} is ${ours} instead of ${theirs}`;
    }),
};
