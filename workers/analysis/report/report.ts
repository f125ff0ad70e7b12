/** The report: one HTML file that needs no network, runs no script, and prints on A4. */
import { version } from '../../../package.json';
import { assembleRecording } from '../../core/contract/assemble-recording.ts';
import type { ReportRequest } from '../../core/contract/weak-spots.ts';
import { behavioursOf } from '../../core/kernel/folds.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { writeLink } from '../../io/recordings/share.ts';
import { registryFor } from '../../io/scenarios/needs.ts';
import { shortened } from '../../io/scenarios/short/shorten.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { writeShort } from '../../io/scenarios/short/yaml.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { describeCapacity } from '../weak-spots/report/capacity.ts';
import { findWorst, severityOf } from '../weak-spots/report/ranking.ts';
import { translator } from '../../core/model/presentation/language.ts';
import { Sentences } from '../weak-spots/report/sentences.ts';
import { drawDiagram } from './diagram.ts';
import { markup, type Markup } from './markup.ts';
import { writeAssumed, writeMeasured } from './model.ts';
import { writeCapacity, writeExpectations, writeSpots } from './results.ts';
import { style } from './style.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

export type Text = ReturnType<typeof translator<keyof typeof en>>;

const MODEL_FILE = 'model.yaml';

async function writeRunAgain(
  scenario: Scenario,
  registry: Registry,
  catalog: Catalog,
  request: ReportRequest,
  text: Text,
): Promise<Markup> {
  const { page, options, language } = request;
  const { seed, interventions } = scenario;
  const recording = assembleRecording({ scenario, seed, interventions, behaviours: behavioursOf(scenario, registry) });
  const hash = await writeLink(recording, catalog);
  const isServed = new URL(page).hostname === 'localhost';
  const command = ['netsplit report', MODEL_FILE, ...options, '--language', language, '--out report.html'].join(' ');
  return markup`<section><h2>${text('report.again')}</h2>
<p>${text('report.again.command', { file: MODEL_FILE })}</p><pre>${command}</pre>
${hash !== null && markup`<p><a href="${page + hash}">${text('report.again.link')}</a> ${isServed && text('report.again.served')}</p>`}
<details><summary>${text('report.again.model')}</summary><pre>${writeShort(shortened(scenario, registry))}</pre></details></section>`;
}

export async function writeReport(scenario: Scenario, request: ReportRequest, catalog: Catalog): Promise<string> {
  const { language, weakSpots, capacity } = request;
  const { baseline, spots } = weakSpots;
  // The short form may leave out the lower layers, which are of any family.
  const registry = scenario.source ? await registryFor(scenario, catalog) : await catalog.registry();
  const [text, sentences] = [translator<keyof typeof en>({ en, zh }, language), new Sentences(baseline, language)];
  const { parts = [], instances = [] } = expansionOf(scenario, registry) ?? {};
  const title = text(capacity ? 'report.title.system' : 'report.title', { title: scenario.text[language].title });
  const worst = findWorst(spots);
  const isGrave = baseline.outage !== null || (worst !== undefined && severityOf(worst) > 1);
  const diagram = drawDiagram(
    scenario.topology,
    new Map(instances.map(({ id, part }) => [id, part])),
    spots,
    sentences,
  );
  const assumed = writeAssumed(scenario, registry, parts, capacity?.limit.beyond?.bottleneck ?? null, text);
  return markup`<!doctype html>
<html lang="${language === 'zh' ? 'zh-CN' : 'en'}"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title><style>${{ markup: style }}</style></head><body>
<header><b>${title}</b><span>${text('report.made', { version })}</span></header>
<h1>${capacity && markup`<span>${describeCapacity(capacity, language)}</span>`} <span${isGrave && markup` class="grave"`}>${sentences.verdict(spots)}</span></h1>
${diagram}${diagram && worst !== undefined && markup`<p>${text(baseline.unit === 'time' ? 'report.diagram.time' : 'report.diagram')}</p>`}
${writeSpots(weakSpots, sentences, text)}
${writeExpectations(scenario.expect ?? [], weakSpots, sentences, text)}
<div class="pair">${capacity && writeCapacity(capacity, text, language)}${assumed}</div>
${writeMeasured(scenario, text)}
${await writeRunAgain(scenario, registry, catalog, request, text)}
</body></html>
`.markup;
}
