/** The first section of a report on a scenario with `failures`. */
import type { AvailabilityReport } from '../../core/contract/availability.ts';
import type { JsonObject } from '../../core/util/json.ts';
import {
  askQuestion,
  AvailabilitySentences,
  availabilityWords,
  formatMinutes,
} from '../availability/report/sentences.ts';
import type { Language } from '../weak-spots/report/sentences.ts';
import { markup, type Markup } from './markup.ts';
import { writeDiff } from './results.ts';

function writeFix({ result, fixes }: AvailabilityReport, document: JsonObject, language: Language): Markup | false {
  const [text, best] = [availabilityWords(language), fixes?.[0]];
  if (!best) return fixes !== undefined && markup`<p>${text('availability.fix.none')}</p>`;
  const after = new AvailabilitySentences(best.result, document, language);
  return markup`<h2>${text(after.isMet ? 'availability.fix.enough' : 'availability.fix.best')}</h2>
<p class="fix"><b>${best.title[language]} → ${after.sharesAfter(result)}</b> ${best.note[language]}</p>${writeDiff(best.diff)}`;
}

export function writeAvailability(report: AvailabilityReport, document: JsonObject, language: Language): Markup {
  const text = availabilityWords(language);
  const sentences = new AvailabilitySentences(report.result, document, language);
  const most = Math.max(1e-9, ...sentences.rows.map(({ minutes }) => minutes));
  const heading = (['failure', 'when', 'minutes'] as const).map(
    (name) => markup`<th>${text(`availability.column.${name}`)}</th>`,
  );
  const rows = sentences.rows.map(({ name, when, minutes }) => {
    const bar = markup`<i style="width: ${Math.round((100 * minutes) / most)}%"></i>`;
    return markup`<tr><th>${name}</th><td>${when}</td><td class="bar tint3">${formatMinutes(minutes)}${bar}</td></tr>`;
  });
  const notes = [...sentences.doubts, ...sentences.groups, sentences.method].map((note) => markup`<p>${note}</p>`);
  return markup`<h1><span${sentences.isMet === false && markup` class="grave"`}>${askQuestion(document, language)} ${sentences.share()}</span>
<small>${sentences.onTime} ${sentences.minutes}</small></h1>
<section class="availability"><table><thead><tr>${heading}</tr></thead>${rows}</table>
${sentences.isMet !== true && writeFix(report, document, language)}${notes}</section>`;
}
