/** The report: one HTML file that needs no network, runs no script, and prints on A4. */
import { version } from '../../../package.json';
import { assembleRecording } from '../../core/contract/assemble-recording.ts';
import type { ReportRequest, WeakSpots } from '../../core/contract/weak-spots.ts';
import { behavioursOf } from '../../core/kernel/protocols.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { writeLink } from '../../io/recordings/share.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { shortened } from '../../io/scenarios/short/shorten.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { writeShort } from '../../io/scenarios/short/yaml.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { UNTITLED } from '../../io/scenarios/short/expand.ts';
import type { Runnable } from '../runs/run.ts';
import { finish } from '../../core/util/finish.ts';
import { judgeScenario } from '../expectations/verdict.ts';
import { describeCapacity } from '../weak-spots/report/capacity.ts';
import { restsOnDefaults } from '../sweep/report/defaults.ts';
import { listRows } from '../weak-spots/report/rows.ts';
import { translator } from '../../core/model/presentation/language.ts';
import { Sentences } from '../weak-spots/report/sentences.ts';
import { writeAvailability } from './availability.ts';
import { drawDiagram } from './diagram.ts';
import { markup } from './markup.ts';
import { writeAssumed, writeGuessed, writeMeasured } from './model.ts';
import { writeCapacity, writeExpectations, writeHeadline, writeSpots } from './results.ts';
import { style } from './style.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

export type Text = ReturnType<typeof translator<keyof typeof en>>;

const MODEL_FILE = 'model.yaml';
/** The host names under which a page opens only on the sender's machine. A file has none. */
const LOCAL_HOST = /^(|(.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

async function writeRunAgain({ scenario, registry }: Runnable, catalog: Catalog, request: ReportRequest, text: Text) {
  const { page, options, language } = request;
  const { seed, interventions } = scenario;
  const recording = assembleRecording({ scenario, seed, interventions, behaviours: behavioursOf(scenario, registry) });
  const hash = page && !LOCAL_HOST.test(new URL(page).hostname) ? await writeLink(recording, catalog) : null;
  const command = ['netsplit report', MODEL_FILE, ...options, '--language', language, '--out report.html'].join(' ');
  return markup`<section><h2>${text('report.again')}</h2>
<p>${text('report.again.command', { file: MODEL_FILE })}</p><pre>${command}</pre>
${hash !== null && markup`<p><a href="${page!}${hash}">${text('report.again.link')}</a></p>`}
<details><summary>${text('report.again.model')}</summary><pre>${writeShort(shortened(scenario, registry))}</pre></details></section>`;
}

function describeDiagram({ baseline, spots }: WeakSpots, sentences: Sentences, text: Text): string {
  const worst = listRows(spots)[0]?.worst;
  const notes = [
    worst && text(baseline.unit === 'time' ? 'report.diagram.time' : 'report.diagram'),
    worst?.cause && text('report.diagram.path', { failure: sentences.failure(worst) }),
    spots.some(({ accepted }) => accepted) && text('report.diagram.accepted'),
  ];
  return notes.filter(Boolean).join(' ');
}

/** The capacity that a report may state, and its sentence about it. */
export function reportCapacity(scenario: Scenario, { capacity, language }: ReportRequest) {
  if (restsOnDefaults(scenario, capacity?.limit.beyond?.bottleneck)) {
    return { capacity: null, sentence: { en, zh }[language]['report.capacity.unknown'] };
  }
  return { capacity, sentence: capacity && describeCapacity(capacity, language) };
}

export async function writeReport(scenario: Scenario, request: ReportRequest, catalog: Catalog): Promise<string> {
  const { language, weakSpots, availability, fileName } = request;
  const { capacity, sentence } = reportCapacity(scenario, request);
  const { baseline, spots } = weakSpots;
  // The short form may leave out the lower layers, which are of any family.
  const registry = scenario.source ? await registryFor(scenario, catalog) : await catalog.registry();
  const [text, sentences] = [translator<keyof typeof en>({ en, zh }, language), new Sentences(baseline, language)];
  const expansion = expansionOf(scenario, registry);
  const parts = expansion?.parts ?? [];
  const name = (scenario.text.en.title === UNTITLED.en && fileName) || scenario.text[language].title;
  const title = text(availability ? 'report.title.availability' : capacity ? 'report.title.system' : 'report.title', {
    title: name,
  });
  const unaccepted = spots.filter(({ accepted }) => !accepted);
  const diagram = drawDiagram(scenario.topology, parts.length > 0 ? expansion : null, unaccepted, sentences);
  const subject = { scenario, registry };
  const asWritten = scenario.expect?.length ? finish(judgeScenario(subject, false)).expectations : [];
  const assumed = writeAssumed(subject, parts, capacity?.limit.beyond?.bottleneck ?? null, text);
  return markup`<!doctype html>
<html lang="${language === 'zh' ? 'zh-CN' : 'en'}"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title><style>${{ markup: style }}</style></head><body>
<header><b>${title}</b><span>${text('report.made', { version })}</span></header>
${writeGuessed(scenario, text)}
${availability ? writeAvailability(availability, scenario.source!.document, language) : null}
<h1>${writeHeadline(weakSpots, sentences, text)} ${sentence && markup`<small>${sentence}</small>`}</h1>
${writeSpots(weakSpots, sentences, text, language)}
${diagram && markup`<section>${diagram}<p>${describeDiagram(weakSpots, sentences, text)}</p></section>`}
${writeExpectations(asWritten, weakSpots, sentences, text)}
<div class="pair">${capacity && writeCapacity(capacity, text, language)}${assumed}</div>
${writeMeasured(scenario, text)}
${await writeRunAgain(subject, catalog, request, text)}
</body></html>
`.markup;
}
