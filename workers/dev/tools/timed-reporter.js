// Vitest's JSON report times a file from its first test to its last, but some files do most of their work as they load.
import { JsonReporter } from 'vitest/node';

/** The JSON report, with each file's whole `duration` in milliseconds. */
export default class TimedJsonReporter extends JsonReporter {
  /**
   * @override
   * @param {string} text
   */
  async writeReport(text) {
    const report = JSON.parse(text);
    for (const file of report.testResults) {
      const times = this.ctx.state.getTestModules([file.name])[0]?.diagnostic();
      file.duration = times ? times.collectDuration + times.duration : 0;
    }
    await super.writeReport(JSON.stringify(report));
  }
}
