import { defineEntry } from '../../../core/model/protocol.ts';
import { captureBytes } from './bytes.ts';
import { captureHeadline } from './headline.ts';
import { capturePresenter } from './panels.ts';
import { capture } from './protocol.ts';
import { captureSettings } from './settings.ts';
import { traceWaterfalls } from './traces.ts';
import { captureWaterfall } from './waterfall.ts';

export const captureDefinition = defineEntry({
  protocol: capture,
  presenter: capturePresenter,
  settings: captureSettings,
  charts: [captureWaterfall, traceWaterfalls],
  headline: captureHeadline,
  bytes: captureBytes,
  limit: { nodes: 5_000 },
});
