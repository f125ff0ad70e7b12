/** Opens scenarios, files, links and recordings as runs. */
import type { Recording, RunInfo, Simulator } from '../contract.ts';
import type { FileLoader } from '../file-loader.ts';
import { attachmentOf } from '../../core/model/attachment.ts';
import type { Track } from '../tasks.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { requestedScenario } from '../requested-scenario.ts';
import { resultOf, type Service } from './service.ts';

const loadFiles = () => import('../files.ts');
const loadRecordings = () => import('../recordings.ts');

type Method = 'open' | 'openFile' | 'openLink' | 'openRecording' | 'readRecording' | 'summarize' | 'readText';

export function openingMethods(service: Service): Pick<Simulator, Method> {
  const { jobs, tasks, runs } = service;
  let files: FileLoader | null = null;
  async function fileLoader(): Promise<FileLoader> {
    const { FileLoader: Loader } = await loadFiles();
    return (files ??= new Loader(jobs, tasks));
  }

  async function reopen(recording: Recording, track: Track): Promise<RunInfo> {
    return runs.reopen(recording, await registryFor(recording, service.catalog), track);
  }

  return {
    async open(request) {
      return resultOf(async () => {
        const { scenario: requested, registry } = await requestedScenario(request, service.catalog);
        const scenario = attachmentOf(requested) ? await (await fileLoader()).attach(requested) : requested;
        return runs.start(scenario, registry, request.keyframeBudget);
      });
    },

    async openFile(request) {
      // Create the stop tracker before the first `await`, so that a Stop that arrives during loading takes effect.
      const track = tasks.stoppable('run');
      return resultOf(async () => {
        const opened = await (await fileLoader()).open(request, service.catalog);
        if ('netsplit' in opened) return reopen(opened, track);
        return runs.start(opened, await registryFor(opened, service.catalog));
      });
    },

    async openLink(link) {
      const track = tasks.stoppable('run');
      const { readLink } = await loadRecordings();
      return resultOf(async () => reopen(await readLink(link, service.catalog), track));
    },

    async openRecording(recording) {
      const track = tasks.stoppable('run');
      const read = await this.readRecording(recording);
      if (!read.ok) return read;
      const { value } = read;
      return resultOf(async () =>
        reopen(attachmentOf(value.scenario) ? await (await fileLoader()).attachAll(value) : value, track),
      );
    },

    async readRecording(recording) {
      const { loadRecording } = await loadRecordings();
      return resultOf(() => loadRecording(recording, service.catalog, false));
    },

    async summarize(name, bytes) {
      return resultOf(async () => (await fileLoader()).summarize({ name, bytes }, service.catalog));
    },

    async readText(bytes) {
      const { decodeText, unpacked } = await loadFiles();
      return resultOf(() => decodeText(unpacked(bytes)));
    },
  };
}
